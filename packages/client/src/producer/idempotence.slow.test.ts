import { test } from "node:test";
import { runWithFaults } from "./faults-run.fixture.ts";

test("an idempotent producer writes each record once and in order, with 300 seeds", async () => {
  for (let seed = 1_000; seed < 1_300; seed += 1) await runWithFaults(seed);
});

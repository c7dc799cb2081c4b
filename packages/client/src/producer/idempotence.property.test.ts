import { test } from "node:test";
import { runWithFaults } from "./faults-run.fixture.ts";

test("an idempotent producer writes each record once and in order under random faults", async () => {
  for (let seed = 1; seed <= 12; seed += 1) await runWithFaults(seed);
});

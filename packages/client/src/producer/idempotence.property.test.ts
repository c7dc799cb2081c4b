import { test } from "node:test";
import { seedsOfTest } from "@naru/harness/seed";
import { bySize } from "@naru/harness/test-size";
import { runWithFaults } from "./faults-run.fixture.ts";

test("an idempotent producer writes each record once and in order under random faults", async () => {
  const count = bySize({ small: 4, medium: 40, large: 312 });
  for (const seed of seedsOfTest({ first: 1, count })) await runWithFaults(seed);
});

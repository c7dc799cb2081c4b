import assert from "node:assert/strict";
import { test } from "node:test";
import { copyUnderFaults, writeUnderFaults } from "./transaction-faults.ts";

// Goal: under any fault, records written in transactions appear exactly once and in order.
// Method: Naru's broker and the client processes run in one seeded simulation.
for (const level of [1, 2] as const) {
  test(`transactions write each record once under faults, with transaction.version ${level}`, async () => {
    for (let seed = 1; seed <= 10; seed += 1) {
      const { powerLosses, processCount } = await writeUnderFaults(seed, level);
      if (powerLosses > 0 && processCount > 1) return;
    }
    assert.fail("No seed had both a power cut and a killed process.");
  });
}

test("a group copies a topic exactly once under faults", async () => {
  await copyUnderFaults(4, 2);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { seedsOfTest, withSeed } from "@naru/harness/seed";
import { bySize, sample } from "@naru/harness/test-size";
import { copyUnderFaults, writeUnderFaults } from "./transaction-faults.ts";

// Goal: under any fault, records written in transactions appear exactly once and in order.
// Method: Naru's broker and the client processes run in one seeded simulation.
const seeds = seedsOfTest({ first: 1, count: bySize({ small: 1, medium: 7, large: 25 }) });

for (const level of sample([2, 1])) {
  test(`transactions write each record once under faults, with transaction.version ${level}`, async () => {
    let hadBothFaults = false;
    for (const seed of seeds) {
      const outcome = await withSeed(seed, () => writeUnderFaults(seed, level));
      hadBothFaults ||= outcome.powerLosses > 0 && outcome.processCount > 1;
    }

    if (seeds.length > 1)
      assert.ok(hadBothFaults, "No seed had both a power loss and a killed process.");
  });

  test(`a group copies a topic exactly once under faults, with transaction.version ${level}`, async () => {
    for (const seed of seeds) await withSeed(seed, () => copyUnderFaults(seed, level));
  });
}

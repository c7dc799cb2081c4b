import assert from "node:assert/strict";
import { test } from "node:test";
import { seedsOfTest, withSeed } from "@naru/harness/seed";
import { bySize, sample } from "@naru/harness/test-size";
import { copyByListeners } from "./transactional-copiers.ts";

// Goal: the output of transactional listeners appears exactly once and in order, under any fault.
// Method: Naru's broker and the listeners run in a seeded simulation.
const seeds = seedsOfTest({ first: 1, count: bySize({ small: 1, medium: 4, large: 20 }) });

for (const level of sample([2, 1])) {
  for (const batch of sample([false, true])) {
    const how = `transaction.version ${level}, ${batch ? "in batches" : "one by one"}`;
    test(`listeners copy a topic exactly once under faults, with ${how}`, async () => {
      let hadBothFaults = false;
      const copy = async (seed: number): Promise<boolean> => {
        const outcome = await withSeed(seed, () => copyByListeners(seed, { level, batch }));
        return outcome.powerLosses > 0 && outcome.processCount > 2;
      };
      for (const seed of seeds) if (await copy(seed)) hadBothFaults = true;
      if (seeds.length === 1) return;

      // Any change of timing changes the faults that a seed meets.
      for (let seed = 100; !hadBothFaults && seed < 130; seed += 1)
        hadBothFaults = await copy(seed);
      assert.ok(hadBothFaults, "No seed had both a power loss and a killed process.");
    });
  }
}

test("the check detects duplicates when the listeners are not transactional", async () => {
  await assert.rejects(
    copyByListeners(1, { level: 2, batch: false, transactional: false }),
    /expected each number once/,
  );
});

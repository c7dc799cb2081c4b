import assert from "node:assert/strict";
import { test } from "node:test";
import { copyByListeners } from "./transactional-copiers.ts";

// Goal: the output of transactional listeners appears exactly once and in order, under any fault.
// Method: Naru's broker and the listeners run in a seeded simulation.
for (const batch of [false, true]) {
  test(`listeners copy a topic exactly once under faults, ${batch ? "in batches" : "one by one"}`, async () => {
    for (let seed = 1; seed <= 30; seed += 1) {
      const { powerLosses, processCount } = await copyByListeners(seed, { level: 2, batch });
      if (powerLosses > 0 && processCount > 2) return;
    }
    assert.fail("No seed had both a power cut and a killed process.");
  });
}

test("the check detects duplicates when the listeners are not transactional", async () => {
  await assert.rejects(
    copyByListeners(1, { level: 2, batch: false, transactional: false }),
    /expected each number once/,
  );
});

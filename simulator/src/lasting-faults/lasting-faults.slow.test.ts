import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize } from "@naru/harness/test-size";
import { simulateLastingFaults } from "./lasting-faults-simulation.ts";

/** A seed that is known to show every violation. A code change can alter it, so more may run. */
const FIRST_FAILING_SEED = 6;
const SEED_COUNT_MAX = 40;

const seedCount = bySize({ small: 1, medium: 2, large: 24 });
for (let seed = 1; seed <= seedCount; seed += 1) {
  test(`clients stay correct and make progress during lasting faults, seed ${seed}`, async () => {
    assert.deepEqual((await simulateLastingFaults({ seed })).findings, []);
  });
}

test("without the cross-check, the simulator detects resets, early ends and stalls", async (context) => {
  const missing = new Set([/^offset reset: /, /^early end: /, /^stall: /]);

  for (let count = 0; count < SEED_COUNT_MAX && missing.size > 0; count += 1) {
    const seed = FIRST_FAILING_SEED + count;
    const { findings } = await simulateLastingFaults({ seed, metadataCrossCheck: false });

    for (const expected of missing) {
      const finding = findings.find((each) => expected.test(each));
      if (finding === undefined) continue;

      context.diagnostic(`seed ${seed}: ${finding}`);
      missing.delete(expected);
    }
  }

  assert.deepEqual([...missing], []);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize } from "@naru/harness/test-size";
import { simulateCluster } from "./cluster-simulation.ts";

/** Each seed once exposed a bug, but any change to the code alters what a seed does. */
const regressionSeeds = [
  18, 20, 115, 118, 10_154, 10_177, 10_184, 10_198, 10_667, 10_738, 8_000_062, 9_000_514,
  15_000_355, 3_242_871_546,
];

test("no invariant is violated in the regression seeds", async () => {
  const count = bySize({ small: 1, medium: 1, large: regressionSeeds.length });
  for (const seed of regressionSeeds.slice(-count)) {
    const { findings } = await simulateCluster({ seed });
    assert.deepEqual(findings, [], `npm run simulate -- --seed ${seed}`);
  }
});

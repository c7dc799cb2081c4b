import assert from "node:assert/strict";
import { test } from "node:test";
import { clusterLife } from "./cluster-life.ts";

/** Seeds that have failed once, each for a fault of its own. */
const mended = [
  18, 20, 115, 118, 10_154, 10_177, 10_184, 10_198, 10_667, 10_738, 8_000_062, 9_000_514,
  15_000_355, 3_242_871_546,
];

test("no promise is broken, whatever befalls a cluster", async () => {
  for (const seed of mended) {
    const { findings } = await clusterLife({ seed });
    assert.deepEqual(findings, [], `npm run simulate -- --seed ${seed}`);
  }
});

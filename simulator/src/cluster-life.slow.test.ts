import assert from "node:assert/strict";
import { test } from "node:test";
import { clusterLife } from "./cluster-life.ts";

/** Seeds that have failed once, each for a fault of its own. */
const mended = [18, 20, 115, 118];
const SEEDS = 4;

test("no promise is broken, whatever befalls a cluster", async () => {
  const seeds = [...mended, ...Array.from({ length: SEEDS }, (_, index) => 1_000 + index)];
  for (const seed of seeds) {
    const { findings } = await clusterLife({ seed });
    assert.deepEqual(findings, [], `npm run simulate -- --seed ${seed}`);
  }
});

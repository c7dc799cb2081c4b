import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import type { StateBatch } from "./share-state-persister.ts";
import { mergeStateBatches } from "./state-batches.ts";

const batches = fc.array(
  fc
    .tuple(fc.nat(30), fc.nat(10), fc.constantFrom(0, 2, 4), fc.nat(3))
    .map(([firstOffset, length, deliveryState, deliveryCount]) => ({
      firstOffset,
      lastOffset: firstOffset + length,
      deliveryState,
      deliveryCount,
    })),
);
const rankOf = (batch: StateBatch): number => batch.deliveryCount * 10 + batch.deliveryState;
const ranksAt = (all: readonly StateBatch[], offset: number): number[] =>
  all
    .filter(({ firstOffset, lastOffset }) => firstOffset <= offset && offset <= lastOffset)
    .map(rankOf);

test("mergeStateBatches keeps each offset's highest delivery count and state, in the fewest sorted batches", async () => {
  const property = fc.property(batches, batches, fc.nat(20), (first, second, startOffset) => {
    const merged = mergeStateBatches(mergeStateBatches([], first, -1), second, startOffset);
    for (let offset = 0; offset <= 41; offset += 1) {
      const ranks = offset < startOffset ? [] : ranksAt([...first, ...second], offset);
      assert.deepEqual(ranksAt(merged, offset), ranks.toSorted((a, b) => b - a).slice(0, 1));
    }
    for (const [at, next] of merged.slice(1).entries()) {
      const gapMin = rankOf(next) === rankOf(merged[at]!) ? 2 : 1;
      assert.ok(next.firstOffset - merged[at]!.lastOffset >= gapMin);
    }
  });
  await fc.assert(property, { numRuns: 300 });
});

import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { sortByKey } from "./sort-by-key.ts";

function sort(keys: readonly string[]): { sorted: string[]; stepCount: number } {
  const steps = sortByKey(keys.map((key) => ({ key, value: null, timestamp: 0 })));
  for (let stepCount = 1; ; stepCount += 1) {
    const step = steps.next();
    if (step.done === true) return { sorted: step.value.map(({ key }) => key), stepCount };
  }
}

test("keys are sorted by their bytes, also if they share prefixes or are prefixes of others", async () => {
  const key = fc.string({ unit: fc.constantFrom("\0", "\xff", "a", "shared"), maxLength: 6 });
  const property = fc.property(
    key,
    fc.uniqueArray(key, { maxLength: 300, size: "max" }),
    (prefix, ends) => {
      const keys = ends.map((end) => prefix + end);
      assert.deepEqual(sort(keys).sorted, keys.toSorted());
    },
  );
  await fc.assert(property, { numRuns: 40 });
});

test("a large sort is split into steps", () => {
  assert.ok(sort(Array.from({ length: 10_000 }, (_, index) => `${index}`)).stepCount > 10);
});

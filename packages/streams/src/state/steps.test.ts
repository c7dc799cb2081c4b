import assert from "node:assert/strict";
import { test } from "node:test";
import { sortIncrementally } from "./steps.ts";

test("a long list is sorted with a bounded number of comparisons in each step", () => {
  const items = Array.from({ length: 20_011 }, (_, index) => (index * 7_919) % 20_011);
  let count = 0;
  const steps = sortIncrementally(items, (a, b) => {
    count += 1;
    assert.ok(count < 10_000);
    return a - b;
  });
  let step = steps.next();
  for (; step.done !== true; step = steps.next()) count = 0;
  assert.deepEqual(step.value, [...items.keys()]);
});

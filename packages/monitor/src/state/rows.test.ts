import assert from "node:assert/strict";
import { test } from "node:test";
import { Rows } from "./rows.ts";

function after(values: readonly number[]): number[] {
  const rows = new Rows({ columns: 2, capacity: 3 });
  for (const value of values) rows.push(-1, value);
  return Array.from({ length: rows.length }, (_, row) => rows.at(row, 1));
}

test("values stay exact beyond 32 bits and up to 2^53", () => {
  assert.deepEqual(after([1, 1e9 + 1, 2e9 + 1, 3e9 + 1]), [1e9 + 1, 2e9 + 1, 3e9 + 1]);
  assert.deepEqual(after([2 ** 53 - 9, 2 ** 53 - 1]), [2 ** 53 - 9, 2 ** 53 - 1]);
});

test("an old row is dropped if its distance from the newest row would overflow", () => {
  assert.deepEqual(after([1, 2e9, 4e9]), [2e9, 4e9]);
  assert.deepEqual(after([9e9, 0]), [0]);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { setEntry } from "./set-entry.ts";

test("a map with one integer key does not allocate an array up to that key", () => {
  const maps = Array.from({ length: 10_000 }, () => ({}));
  const before = process.memoryUsage().heapUsed;
  for (const map of maps) setEntry(map, "1000", true);
  assert.ok(process.memoryUsage().heapUsed - before < 2_000 * maps.length);
  assert.deepEqual(maps[0], { 1000: true });
});

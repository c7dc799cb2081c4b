import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { SortedRuns } from "./sorted-runs.ts";
import type { Write } from "./storage.ts";

function runsInMemory(capacityBytes = Infinity): SortedRuns {
  let file = Buffer.alloc(0);
  return new SortedRuns({
    capacityBytes,
    append: (bytes) => (file = Buffer.concat([file, bytes])),
    read: ({ position, sizeBytes }) => file.subarray(position, position + sizeBytes),
    close() {},
  });
}

function lastOfEachKey(writes: readonly Write[]): Write[] {
  const byKey = new Map(writes.map((write) => [write.key, { ...write }]));
  return [...byKey.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
}

test("a merge returns the last write of each key in key order, including deletions", async () => {
  const write = fc.record({
    key: fc.string({ unit: fc.constantFrom("\0", "a", "\xff"), maxLength: 2 }),
    value: fc.constantFrom(null, "", "\0\xff", "x".repeat(15_000), "y".repeat(40_000)),
    timestamp: fc.maxSafeInteger(),
  });
  const property = fc.property(fc.array(fc.array(write), { minLength: 1 }), (batches) => {
    const runs = runsInMemory();
    for (const batch of batches) Array.from(runs.add(lastOfEachKey(batch)));

    assert.deepEqual([...runs.merge()], lastOfEachKey(batches.flat()));
  });
  await fc.assert(property, { numRuns: 50 });
});

test("runs are limited by the file's capacity and by the memory that their merge needs", () => {
  const counts = [100, Infinity].map((capacityBytes) => {
    const runs = runsInMemory(capacityBytes);
    let count = 0;
    for (; !runs.isFull; count += 1)
      Array.from(runs.add([{ key: "k", value: "abc", timestamp: 0 }]));
    return count;
  });

  assert.deepEqual(counts, [5, 1_024]);
});

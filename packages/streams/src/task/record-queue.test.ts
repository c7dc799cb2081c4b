import assert from "node:assert/strict";
import { test } from "node:test";
import type { InputRecord } from "../stream-record.ts";
import { RecordQueue } from "./record-queue.ts";
import type { SourceReader } from "./source-reader.ts";

function queueOf(timestamps: readonly number[], { extractsTimestamps = false } = {}): RecordQueue {
  const reader = { extractsTimestamps, read: (input: InputRecord) => input };
  const queue = new RecordQueue(reader as unknown as SourceReader, () => {}, -1);
  for (const [offset, timestamp] of timestamps.entries())
    queue.add([{ offset, timestamp } as InputRecord]);
  return queue;
}

const run = (length: number, timestamp: number): number[] =>
  Array.from({ length }, () => timestamp);

test("fewer than 16 consecutive wrong timestamps do not advance the reached time", () => {
  for (const extractsTimestamps of [false, true]) {
    const queue = queueOf([...run(16, 100), ...run(15, 9_000), ...run(20, 200)], {
      extractsTimestamps,
    });
    const times = new Set<number>();
    while (queue.advance()) {
      queue.take();
      times.add(queue.reachedTime({ hasMore: true }));
    }
    assert.deepEqual([...times].slice(-2), [100, 200]);
    assert.ok(!times.has(9_000));
  }
});

test("the last records of a sparse partition count before they are processed", () => {
  const queue = queueOf([700, 500]);
  assert.deepEqual(
    [true, false].map((hasMore) => queue.reachedTime({ hasMore })),
    [-1, 500],
  );
});

import assert from "node:assert/strict";
import { test } from "node:test";
import type { OutgoingRecord } from "./producer-batch.ts";
import { RecordAccumulator } from "./record-accumulator.ts";

const clock = { monotonicMs: () => 0 };

test("the buffer of a split batch is not reused while a socket may still read it", () => {
  const accumulator = new RecordAccumulator({
    batchSize: 1_000,
    grownBatchSize: 0,
    bufferMemory: 100_000,
    compressionType: "none",
    batch: { compression: "none" },
  });
  const call = { delivered() {}, failed() {} };
  const record = (value: string): OutgoingRecord => ({
    timestamp: 0,
    key: null,
    value,
    call,
    index: 0,
    partition: 0,
    isPlaced: false,
  });
  const queue = accumulator.queue("t", 0);
  accumulator.append(queue, record("a"), clock);
  accumulator.append(queue, record("b"), clock);
  const batch = accumulator.take(queue)!;
  const bytes = batch.bytes(false);
  const sent = bytes.slice();
  batch.hadNoResponse = true;
  accumulator.split(queue, batch);
  accumulator.append(accumulator.queue("t", 1), record("something else"), clock);
  assert.deepEqual(bytes, sent);
});

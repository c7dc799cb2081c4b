import assert from "node:assert/strict";
import { test } from "node:test";
import type { Ordering } from "../ordering-key.ts";
import { queuedBatchOf, takeFrom } from "./example-deliveries.fixture.ts";
import { PartitionWorker } from "./partition-worker.ts";

/** Returns a worker with one batch per string. Each letter is the key of a record. */
function workerWith(ordering: Ordering, ...batches: string[]): PartitionWorker {
  const worker = new PartitionWorker({ topic: "t", partition: 0 }, ordering);
  worker.offsets.startAt({ offset: 0, done: [] });
  for (const keys of batches) {
    const records = Array.from(keys, (key, index) => ({ offset: worker.position + index, key }));
    worker.enqueue(queuedBatchOf(records));
  }
  return worker;
}

test("with partition order, only the next record has a delivery", () => {
  const worker = workerWith("partition", "abc", "def");
  worker.finish(takeFrom(worker)!);

  assert.equal([...worker.offsets.unprocessed()].length, 1);
  assert.equal(worker.position, 6);
});

test("with key order, the worker reads past a busy key, and no further than it must", () => {
  const worker = workerWith("key", "aaa", "aab", "cdef");

  assert.deepEqual([takeFrom(worker)!.record.offset, takeFrom(worker)!.record.offset], [0, 5]);
  assert.equal([...worker.offsets.unprocessed()].length, 7);
});

test("the progress of a closed worker does not pass its queued records", () => {
  for (const ordering of ["partition", "key", "none"] as const) {
    const worker = workerWith(ordering, "a", "bc");
    const delivery = takeFrom(worker)!;
    void worker.close();
    worker.finish(delivery);

    assert.deepEqual([worker.offsets.progress(3).offset, worker.isDone], [1, false]);
  }
});

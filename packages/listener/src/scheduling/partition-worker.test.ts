import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeOffsetMetadata, METADATA_SPAN, type OffsetRange } from "@naru/client/parts";
import { splitByRecord, type Delivery } from "../delivery/delivery.ts";
import type { Ordering } from "../ordering-key.ts";
import { deliveriesOf, epochAt, takeFrom } from "./example-deliveries.fixture.ts";
import { PartitionWorker } from "./partition-worker.ts";
import { DELIVERY_BYTES } from "./record-memory.ts";

for (const [description, distance] of Object.entries({ adjacent: 1, "far apart": 1_000 })) {
  test(`a partition starts no new records when its offset metadata is full, with offsets ${description}`, () => {
    const worker = new PartitionWorker({ topic: "t", partition: 0 }, "none");
    worker.offsets.startAt({ offset: 0, done: [] });
    const log = Array.from({ length: 50_000 }, (_, index) => {
      return { offset: index * distance, key: null };
    });
    worker.add(deliveriesOf(log));
    // Worst case for the metadata: the first record hangs, and every second record fails.
    const first = takeFrom(worker)!;
    const failed: Delivery[] = [];
    const done: number[] = [];
    for (let each = takeFrom(worker); each !== undefined; each = takeFrom(worker)) {
      if (done.length > failed.length) {
        worker.park(each);
        failed.push(each);
      } else {
        worker.finish(each);
        done.push(each.record.offset);
      }
    }
    assert.ok(done.length > 100 && done.length < log.length / 2, `${done.length} are done`);
    const { offset, metadata } = worker.offsets.progress();
    assert.equal(offset, 0);
    const noted = decodeOffsetMetadata(0, metadata).map(({ from }) => from);
    assert.deepEqual(noted.length, done.length, "the metadata has every processed offset");
    for (const each of failed) worker.requeue(each);
    assert.equal(takeFrom(worker), failed[0], "a started record can still be retried");
    worker.finish(failed[0]!);
    worker.finish(first);
    assert.ok(takeFrom(worker) !== undefined);
  });
}

test("a record drops its copies while it waits for a retry, and a running record keeps them", () => {
  const worker = new PartitionWorker({ topic: "t", partition: 0 }, "none");
  worker.offsets.startAt({ offset: 0, done: [] });
  const deliveries = deliveriesOf([0, 1].map((offset) => ({ offset, key: "k" })));
  const dropped: number[] = [];
  for (const { record } of deliveries)
    Object.assign(record, { dropCopies: () => dropped.push(record.offset) });
  worker.add(deliveries);

  takeFrom(worker);
  worker.park(takeFrom(worker)!);

  assert.deepEqual(dropped, [1]);
});

test("a batch's bytes stay counted until its last record is done", () => {
  const worker = new PartitionWorker({ topic: "t", partition: 0 }, "none");
  worker.offsets.startAt({ offset: 0, done: [] });
  worker.add(deliveriesOf([0, 1].map((offset) => ({ offset, key: "k" }))));
  const [one, two] = [takeFrom(worker)!, takeFrom(worker)!];
  const { bytes } = worker;
  assert.ok(bytes > 0);
  worker.finish(one);
  assert.equal(worker.bytes, bytes);
  worker.finish(two);
  assert.equal(worker.bytes, 0);
});

function workerAt(offset: number, ordering: Ordering, done: OffsetRange[] = []): PartitionWorker {
  const worker = new PartitionWorker({ topic: "t", partition: 0 }, ordering);
  worker.offsets.startAt({ offset, done });
  return worker;
}

function withKeys(...keys: (string | null)[]): Delivery[] {
  return deliveriesOf(keys.map((key, offset) => ({ offset, key })));
}

/** Adds one consumer batch as a batch listener does, and returns its parts. */
function addBatch(worker: PartitionWorker, offsets: readonly number[]): Delivery[] {
  const [first] = deliveriesOf(offsets.map((offset) => ({ offset, key: null })));
  const parts = worker.offsets.batchDeliveries(first!.batch);
  worker.add(parts);
  return parts;
}

function takeOffsets(worker: PartitionWorker): number[] {
  const offsets: number[] = [];
  while (worker.hasReady) offsets.push(takeFrom(worker)!.record.offset);
  return offsets;
}

test("records start concurrently unless ordering by partition or by key makes them sequential", () => {
  const expected = { partition: [0], key: [0, 2, 3, 4, 5], none: [0, 1, 2, 3, 4, 5, 6] };
  for (const ordering of ["partition", "key", "none"] as const) {
    const worker = workerAt(0, ordering);
    worker.add(withKeys("a", "a", "b", null, null, "", ""));
    assert.deepEqual(takeOffsets(worker), expected[ordering]);
    assert.deepEqual([worker.inProgress, worker.isDone], [expected[ordering].length, false]);
  }
});

test("a partition begins at its start offset, and accepts records only in order", () => {
  const worker = new PartitionWorker({ topic: "t", partition: 0 }, "none");
  assert.deepEqual(
    [worker.offsets.hasPosition, worker.isQueued, worker.isClosed],
    [false, false, false],
  );
  worker.offsets.startAt({ offset: 0, done: [] });
  assert.equal(worker.offsets.hasPosition, true);
  worker.add(withKeys("a", "b"));
  assert.equal(worker.position, 2);
  assert.throws(() => worker.add(deliveriesOf([{ offset: 1, key: null }])), /arrive in order/);
});

test("a batch's bytes are its keys, values and overhead, or the sizes that its records report", () => {
  const worker = workerAt(0, "none", [{ from: 2, to: 3 }]);
  const deliveries = withKeys("key", "key");
  Object.assign(deliveries[0]!.record, { serializedValueSize: 10 });
  Object.assign(deliveries[1]!.record, { sizeBytes: 100 });
  worker.add(deliveries);
  worker.add(deliveriesOf([{ offset: 2, key: "processed before" }]));
  assert.equal(worker.bytes, 113 + 2 * DELIVERY_BYTES);
});

test("progress() has the leader epoch of the record before its offset, or -1 if none was read there", () => {
  const worker = workerAt(6, "none");
  const progress = (position?: number) => Object.values(worker.offsets.progress(position));
  assert.deepEqual(progress(), [6, -1, ""]);
  worker.add(deliveriesOf([6, 7].map((offset) => ({ offset, key: null }))));
  assert.deepEqual(progress(20), [6, -1, ""]);
  worker.finish(takeFrom(worker)!);
  assert.deepEqual(progress(20), [7, epochAt(6), ""]);
  worker.finish(takeFrom(worker)!);
  assert.deepEqual(progress(3), [8, epochAt(7), ""]);
  assert.deepEqual(progress(9), [9, -1, ""]);
});

test("processed ranges from the previous member stay in each commit until the position passes them", () => {
  const done = [
    { from: 1, to: 4 },
    { from: 100, to: 200 },
  ];
  const worker = workerAt(0, "none", done);
  const doneAt = (position?: number): OffsetRange[] => {
    const { offset, metadata } = worker.offsets.progress(position);
    return decodeOffsetMetadata(offset, metadata);
  };
  assert.deepEqual(doneAt(150), [{ from: 150, to: 200 }]);
  assert.equal(worker.offsets.progress(200).metadata, "");
  worker.add(withKeys("a", "b"));
  assert.deepEqual(doneAt(), done);
});

test("a batch is split around already processed records, and where it exceeds METADATA_SPAN", () => {
  const worker = workerAt(0, "partition", [{ from: 2, to: 4 }]);
  const parts = addBatch(worker, [0, 1, 2, 3, 4, 3 + METADATA_SPAN, 4 + METADATA_SPAN]);
  assert.deepEqual(
    parts.map(({ record, nextOffset }) => [record.offset, nextOffset]),
    [
      [0, 2],
      [2, 4],
      [4, 4 + METADATA_SPAN],
      [4 + METADATA_SPAN, 5 + METADATA_SPAN],
    ],
  );
  assert.deepEqual([...worker.offsets.unprocessed()], parts.toSpliced(1, 1));
});

test("the failed records of a batch run one at a time, before the next batch", () => {
  const worker = workerAt(0, "partition");
  addBatch(worker, [0, 1, 2]);
  addBatch(worker, [3, 4]);
  const batch = takeFrom(worker)!;
  const remaining = splitByRecord(batch).toSpliced(1, 1);
  worker.split(batch, remaining);
  assert.deepEqual([remaining[0]!.isInProgress, worker.inProgress], [true, 1]);
  for (const [index, next] of [2, 3].entries()) {
    assert.equal(worker.hasReady, false);
    worker.finish(remaining[index]!);
    assert.deepEqual(takeOffsets(worker), [next]);
  }
});

test("a paused partition starts no record", () => {
  const worker = workerAt(0, "none");
  worker.add(withKeys("a"));
  worker.isPaused = true;
  assert.equal(takeFrom(worker), undefined);
  worker.isPaused = false;
  assert.deepEqual(takeOffsets(worker), [0]);
});

test("close() cancels retries, stops dispatching, and resolves once no record is being processed", async () => {
  const worker = workerAt(0, "none");
  worker.add(withKeys("a", "b", "c", "d"));
  const [parked, finished, hanging] = [takeFrom(worker)!, takeFrom(worker)!, takeFrom(worker)!];
  const events: string[] = [];
  worker.park(parked);
  parked.retryTimer = { cancel: () => void events.push("cancelled") };
  void worker.close().then(() => events.push("closed"));
  worker.finish(finished);
  await Promise.resolve();
  assert.deepEqual([events, worker.isClosed, worker.hasReady], [["cancelled"], true, false]);
  assert.deepEqual(worker.abandon(), [hanging]);
  await Promise.resolve();
  assert.deepEqual([events, hanging.isAbandoned], [["cancelled", "closed"], true]);
  assert.deepEqual([worker.abandon(), worker.offsets.progress().offset], [[], 0]);
  assert.equal(await Promise.race([worker.close(), Promise.resolve("waits")]), undefined);
});

test("each part of a split batch is committed with the leader epoch of its own last record", () => {
  const worker = workerAt(5, "partition", [{ from: 7, to: 9 }]);
  addBatch(worker, [5, 6, 7, 8, 9, 14]);
  for (const expected of [
    [9, epochAt(8)],
    [15, epochAt(14)],
  ]) {
    worker.finish(takeFrom(worker)!);
    const { offset, leaderEpoch } = worker.offsets.progress();
    assert.deepEqual([offset, leaderEpoch], expected);
  }
});

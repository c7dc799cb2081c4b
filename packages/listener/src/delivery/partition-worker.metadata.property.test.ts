// Goal: a partition starts a record exactly as long as its offset metadata is certain to fit.
// Method: add records too far away for a bitmap, and count how many of them can start.
import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import { splitByRecord, type Delivery } from "./delivery.ts";
import { deliveriesOf } from "./example-deliveries.fixture.ts";
import {
  decodeOffsetMetadata,
  METADATA_RANGES_MIN,
  METADATA_SPAN_MIN,
  type OffsetRange,
} from "./offset-metadata.ts";
import { PartitionWorker } from "./partition-worker.ts";

const CAPACITY = METADATA_RANGES_MIN - 1;
const FAR = 1_000_000;

function keyless(from: number, count: number): Delivery[] {
  return deliveriesOf(Array.from({ length: count }, (_, at) => ({ offset: from + at, key: null })));
}

function workerAt(offset: number, done: OffsetRange[] = []): PartitionWorker {
  const worker = new PartitionWorker({ topic: "t", partition: 0 }, "key");
  worker.startAt({ offset, done });
  return worker;
}

function takeAll(worker: PartitionWorker): Delivery[] {
  const taken: Delivery[] = [];
  while (worker.hasReady) taken.push(worker.take()!);
  return taken;
}

function assertCapacity(worker: PartitionWorker, startedCount: number): void {
  const { offset, metadata } = worker.progress();
  const rangeCount = decodeOffsetMetadata(offset, metadata).length;
  worker.add(keyless(FAR, CAPACITY));
  assert.equal(takeAll(worker).length, CAPACITY - rangeCount - startedCount);
}

test("each processed range and each started record reserves one range in the offset metadata", () => {
  const stateLists = fc.array(fc.constantFrom("done before", "done", "running", "retried"));
  const property = fc.property(stateLists, fc.boolean(), (states, isReversed) => {
    const done = states.flatMap((state, from) =>
      state === "done before" ? { from, to: from + 1 } : [],
    );
    const worker = workerAt(0, done);
    worker.add(keyless(0, states.length));
    const taken = takeAll(worker);
    for (const delivery of isReversed ? taken.toReversed() : taken) {
      const state = states[delivery.record.offset];
      if (state === "done") worker.finish(delivery);
      if (state !== "retried") continue;
      worker.park(delivery);
      worker.requeue(delivery);
      worker.take();
    }
    assertCapacity(worker, worker.inProgress);
  });
  fc.assert(property, { numRuns: 40 });
});

test("the processed ranges between a batch's failed records also reserve offset metadata", () => {
  const property = fc.property(
    fc.subarray([2, 3, 4, 5], { minLength: 1 }),
    fc.subarray([0, 1, 6]),
    (failed, done) => {
      const worker = workerAt(0);
      const [first] = deliveriesOf([2, 3, 4, 5].map((offset) => ({ offset, key: "k" })));
      const [batch] = worker.batchDeliveries(first!.batch);
      for (const deliveries of [keyless(0, 2), [batch!], keyless(6, 1)]) worker.add(deliveries);
      for (const each of takeAll(worker))
        if (done.includes(each.record.offset)) worker.finish(each);
      const remaining = splitByRecord(batch!).filter(({ record }) =>
        failed.includes(record.offset),
      );
      worker.split(batch!, remaining);
      worker.park(remaining[0]!);
      worker.requeue(remaining[0]!);
      worker.take();
      assertCapacity(worker, 4 - done.length);
    },
  );
  fc.assert(property, { numRuns: 40 });
});

test("ranges inherited from the previous member reserve metadata, but never block the first record", () => {
  const ranges = (count: number) =>
    Array.from({ length: count }, (_, at) => ({ from: 2 * (FAR + at), to: 2 * (FAR + at) + 1 }));
  for (const [rangeCount, startedCount] of [
    [CAPACITY - 5, 5],
    [CAPACITY + 5, 1],
  ] as const) {
    const worker = workerAt(0, ranges(rangeCount));
    worker.add(keyless(0, 10));
    assert.equal(takeAll(worker).length, startedCount);
  }
});

test("records within METADATA_SPAN_MIN offsets of the position start without a range limit", () => {
  const worker = workerAt(100);
  worker.add(keyless(100, CAPACITY));
  worker.add(keyless(100 + METADATA_SPAN_MIN - 1, 2));
  assert.equal(takeAll(worker).at(-1)!.nextOffset, 100 + METADATA_SPAN_MIN);
});

test("once a record beyond the bitmap's span has started, nearer records also need metadata space", () => {
  const worker = workerAt(0);
  worker.add(deliveriesOf([null, "k", "k"].map((key, offset) => ({ offset, key }))));
  worker.add(keyless(FAR, CAPACITY));
  const [, second] = takeAll(worker);
  worker.finish(second!);
  assert.equal(worker.hasReady, false);
});

// Goal: the failed records of a batch are retried individually and in order, progress covers the
// other records, and the next member repeats none of them.
// Method: arbitrary offsets in batches of any size, with random failures. A second member starts
// from the first member's offset metadata.
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeOffsetMetadata } from "@naru/client/parts";
import * as fc from "fast-check";
import { splitByRecord, type Delivery } from "../delivery/delivery.ts";
import { deliveriesOf, takeFrom } from "./example-deliveries.fixture.ts";
import { PartitionWorker } from "./partition-worker.ts";

function workOn(
  batches: readonly (readonly number[])[],
  committed?: PartitionWorker,
): PartitionWorker {
  const worker = new PartitionWorker({ topic: "t", partition: 0 }, "partition");
  const { offset, metadata } = committed?.offsets.progress() ?? { offset: 0, metadata: "" };
  worker.offsets.startAt({ offset, done: decodeOffsetMetadata(offset, metadata) });
  for (const offsets of batches) {
    const remaining = offsets.filter((each) => each >= offset);
    if (remaining.length === 0) continue;
    const [first] = deliveriesOf(remaining.map((each) => ({ offset: each, key: null })));
    worker.add(worker.offsets.batchDeliveries(first!.batch));
  }
  return worker;
}

const batchesOf = fc
  .uniqueArray(fc.nat({ max: 60 }), { minLength: 1, maxLength: 30 })
  .chain((offsets) => {
    const sorted = offsets.toSorted((a, b) => a - b);
    return fc.nat({ max: 7 }).map((size) => {
      const batches: number[][] = [];
      for (let from = 0; from < sorted.length; from += size + 1) {
        batches.push(sorted.slice(from, from + size + 1));
      }
      return batches;
    });
  });

test("failed records of a batch are retried individually, and no record is processed twice", async () => {
  await fc.assert(
    fc.property(batchesOf, fc.iterator(fc.boolean()), fc.nat(40), (batches, fails, steps) => {
      const done: number[] = [];
      const step = (worker: PartitionWorker): boolean => {
        const delivery = takeFrom(worker);
        if (delivery === undefined) return false;
        const isFailed = (): boolean => fails.next().value === true;
        const remaining: Delivery[] = [];
        for (const single of splitByRecord(delivery)) {
          if (single !== delivery && isFailed()) remaining.push(single);
          else done.push(single.record.offset);
        }
        const expected = worker.offsets.progressAfter(delivery, remaining);
        if (remaining.length === 0) worker.finish(delivery);
        else {
          worker.split(delivery, remaining);
          worker.park(remaining[0]!);
          worker.requeue(remaining[0]!);
        }
        assert.deepEqual(worker.offsets.progress(), expected);
        return true;
      };
      const first = workOn(batches);
      for (let count = 0; count < steps && step(first); count += 1);
      const second = workOn(batches, first);
      while (step(second));
      assert.equal(second.bytes, 0);
      assert.deepEqual(
        done.toSorted((a, b) => a - b),
        batches.flat(),
      );
    }),
  );
});

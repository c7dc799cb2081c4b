import assert from "node:assert/strict";
import { test } from "node:test";
import type { Delivery } from "./delivery.ts";
import { decodeOffsetMetadata } from "./offset-metadata.ts";
import { PartitionWorker } from "./partition-worker.ts";
import { deliveriesOf } from "./example-deliveries.fixture.ts";

for (const [what, distance] of Object.entries({ adjacent: 1, "far apart": 1_000 })) {
  test(`a partition starts no new records when its offset metadata is full, with offsets ${what}`, () => {
    const worker = new PartitionWorker({ topic: "t", partition: 0 }, "none");
    worker.begin({ offset: 0, done: [] });
    const log = Array.from({ length: 50_000 }, (_, index) => {
      return { offset: index * distance, key: null };
    });
    worker.add(deliveriesOf(log));
    // Worst case for the metadata: the first record hangs, and every second record fails.
    const first = worker.take()!;
    const failed: Delivery[] = [];
    const done: number[] = [];
    for (let each = worker.take(); each !== undefined; each = worker.take()) {
      if (done.length > failed.length) {
        worker.park(each);
        failed.push(each);
      } else {
        worker.finish(each);
        done.push(each.record.offset);
      }
    }
    assert.ok(done.length > 100 && done.length < log.length / 2, `${done.length} are done`);
    const { offset, metadata } = worker.progress();
    assert.equal(offset, 0);
    const noted = decodeOffsetMetadata(0, metadata).map(({ from }) => from);
    assert.deepEqual(noted.length, done.length, "the metadata has every processed offset");
    for (const each of failed) worker.requeue(each);
    assert.equal(worker.take(), failed[0], "a started record can still be retried");
    worker.finish(failed[0]!);
    worker.finish(first);
    assert.ok(worker.take() !== undefined);
  });
}

test("a batch's bytes stay counted until its last record is done", () => {
  const worker = new PartitionWorker({ topic: "t", partition: 0 }, "none");
  worker.begin({ offset: 0, done: [] });
  worker.add(deliveriesOf([0, 1].map((offset) => ({ offset, key: "k" }))));
  const [one, two] = [worker.take()!, worker.take()!];
  const { bytes } = worker;
  assert.ok(bytes > 0);
  worker.finish(one);
  assert.equal(worker.bytes, bytes);
  worker.finish(two);
  assert.equal(worker.bytes, 0);
});

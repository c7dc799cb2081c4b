import assert from "node:assert/strict";
import { test } from "node:test";
import type { Delivery } from "./delivery.ts";
import { decodeOffsetMetadata } from "./offset-metadata.ts";
import { PartitionWorker } from "./partition-worker.ts";
import { deliveriesOf } from "./some-deliveries.test.ts";

for (const [what, distance] of Object.entries({ adjacent: 1, "far apart": 1_000 })) {
  test(`a partition starts no new records when its offset metadata is full, with offsets ${what}`, () => {
    const work = new PartitionWorker({ topic: "t", partition: 0 }, "none");
    work.begin({ offset: 0, done: [] });
    const log = Array.from({ length: 50_000 }, (_, index) => {
      return { offset: index * distance, key: null };
    });
    work.add(deliveriesOf(log));
    // Worst case for the metadata: the first record hangs, and every second record fails.
    const first = work.take()!;
    const failed: Delivery[] = [];
    const done: number[] = [];
    for (let each = work.take(); each !== undefined; each = work.take()) {
      if (done.length > failed.length) {
        work.setAside(each);
        failed.push(each);
      } else {
        work.finish(each);
        done.push(each.record.offset);
      }
    }
    assert.ok(done.length > 100 && done.length < log.length / 2, `${done.length} are done`);
    const { offset, metadata } = work.progress();
    assert.equal(offset, 0);
    const noted = decodeOffsetMetadata(0, metadata).map(({ from }) => from);
    assert.deepEqual(noted.length, done.length, "the metadata has every processed offset");
    for (const each of failed) work.tryAgain(each);
    assert.equal(work.take(), failed[0], "a started record can still be retried");
    work.finish(failed[0]!);
    work.finish(first);
    assert.ok(work.take() !== undefined);
  });
}

test("a batch's bytes stay counted until its last record is done", () => {
  const work = new PartitionWorker({ topic: "t", partition: 0 }, "none");
  work.begin({ offset: 0, done: [] });
  work.add(deliveriesOf([0, 1].map((offset) => ({ offset, key: "k" }))));
  const [one, two] = [work.take()!, work.take()!];
  const { bytes } = work;
  assert.ok(bytes > 0);
  work.finish(one);
  assert.equal(work.bytes, bytes);
  work.finish(two);
  assert.equal(work.bytes, 0);
});

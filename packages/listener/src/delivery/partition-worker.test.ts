import assert from "node:assert/strict";
import { test } from "node:test";
import type { Delivery } from "./delivery.ts";
import { decodeOffsetMetadata } from "./offset-metadata.ts";
import { PartitionWorker } from "./partition-worker.ts";
import { deliveriesOf } from "./some-deliveries.test.ts";

for (const [what, distance] of Object.entries({ "side by side": 1, "far apart": 1_000 })) {
  test(`a partition waits when its note is full, with records ${what}`, () => {
    const work = new PartitionWorker({ topic: "t", partition: 0 }, "none");
    work.begin({ offset: 0, done: [] });
    const log = Array.from({ length: 50_000 }, (_, index) => {
      return { offset: index * distance, key: null };
    });
    work.add(deliveriesOf(log));
    // The first hangs, and every other one fails for now: the worst that a note can meet.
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
    assert.deepEqual(noted.length, done.length, "each that is done is noted");
    for (const each of failed) work.tryAgain(each);
    assert.equal(work.take(), failed[0], "what was started may end");
    work.finish(failed[0]!);
    work.finish(first);
    assert.ok(work.take() !== undefined);
  });
}

test("the bytes of a batch count until the last of its records is done", () => {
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

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Delivery } from "../../src/delivery/delivery.ts";
import { queuedBatchOf } from "../../src/scheduling/example-deliveries.fixture.ts";
import { PartitionWorker } from "../../src/scheduling/partition-worker.ts";
import { brokenInvariants } from "./invariants.ts";

type Corruption = (worker: PartitionWorker, deliveries: Delivery[]) => unknown;

const corruptions: [RegExp, Corruption][] = [
  [/a lane holds/, (_, [first]) => first!.lane!.waiting.shift()],
  [/runs only after/, (_, [, second]) => (second!.isInProgress = true)],
  [/in progress is exact/, (_, [first]) => (first!.isInProgress = true)],
  [/either in the offsets/, (worker) => (worker.openIsolatedKeys().has = () => true)],
  [/uses no memory/, (worker, all) => all.map((each) => worker.offsets.remove(each))],
  [
    /every processed range/,
    ({ offsets }, all) => {
      offsets.remove(all.at(-1)!);
      offsets.progress = () => ({ offset: 0, leaderEpoch: 0, metadata: "" });
    },
  ],
];

for (const [expected, corrupt] of corruptions) {
  test(`a corrupted worker breaks the invariant ${expected}`, () => {
    const keyBatches = { recordCountMax: 10, concurrency: 1 };
    const worker = new PartitionWorker({ topic: "t", partition: 0 }, "key", { keyBatches });
    worker.offsets.startAt({ offset: 0, done: [] });
    worker.enqueue(queuedBatchOf(["a", "a", "b"].map((key, offset) => ({ key, offset }))));
    assert.deepEqual(brokenInvariants(worker), []);

    corrupt(worker, [...worker.unprocessed()]);
    assert.match(brokenInvariants(worker).join(), expected);
  });
}

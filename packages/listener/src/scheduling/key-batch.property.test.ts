// Goal: batches that overtake each other never use up the offset metadata, so one failing record
// does not stop the other keys.
// Method: the first record of a long backlog never completes, and batches complete in random order.
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeOffsetMetadata } from "@naru/client/parts";
import { bySize } from "@naru/harness/test-size";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { splitByRecord } from "../delivery/delivery.ts";
import { workOf, type Work } from "../delivery/running-batch.ts";
import { queuedBatchOf, takeFrom } from "./example-deliveries.fixture.ts";
import { KeyBatch } from "./key-batch.ts";
import { PartitionWorker } from "./partition-worker.ts";

for (let seed = 0; seed < bySize({ small: 1, medium: 6, large: 120 }); seed += 1) {
  const keyCount = [50, 400, 10, 5_000][seed % 4]!;
  const keyBatches = [
    { recordCountMax: 500, concurrency: 32 },
    { recordCountMax: 100, concurrency: 8 },
    { recordCountMax: 5_000, concurrency: 4 },
  ][seed % 3]!;

  test(`${keyCount} keys pass a failing record with ${JSON.stringify(keyBatches)}, seed ${seed}`, () => {
    const { random } = simulatedRuntime({ seed });
    const log = Array.from({ length: 40_000 }, (_, index) => ({
      offset: index === 0 ? 0 : 30_000 + index,
      key: index === 0 ? "failing" : String(random.integer(keyCount)),
    }));
    const worker = new PartitionWorker({ topic: "t", partition: 0 }, "key", { keyBatches });
    worker.offsets.startAt({ offset: 0, done: [] });
    worker.enqueue(queuedBatchOf(log.splice(0, 1)));
    worker.park(takeFrom(worker)!);
    worker.enqueue(queuedBatchOf(log));

    const running: Work[] = [];
    do {
      while (running.length < keyBatches.concurrency && worker.hasReady)
        running.push(workOf(worker, worker.startMembers(new KeyBatch(keyBatches.recordCountMax))));

      const [batch] = running.splice(random.integer(running.length), 1);
      for (const member of splitByRecord(batch!)) worker.finish(member);
    } while (running.length > 0 || worker.hasReady);

    const ranges = decodeOffsetMetadata(0, worker.offsets.progress().metadata);
    assert.deepEqual([[...worker.offsets.unprocessed()].length, ranges.length], [1, 1]);
  });
}

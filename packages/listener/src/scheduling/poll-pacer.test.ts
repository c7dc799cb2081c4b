import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { KafkaListeners } from "../index.ts";
import { queuedBatchOf } from "./example-deliveries.fixture.ts";
import { PartitionWorker } from "./partition-worker.ts";
import { WorkQueue } from "./work-queue.ts";

/**
 * Handles 1,000 records that take `cpuMs` each. Returns how many start between a poll of
 * `polledCount` records, at the end of the first time slice, and the next poll.
 */
async function startsBetweenPolls({ cpuMs = 1 / 8, polledCount = 100, hangingOffset = -1 }) {
  const { clock } = simulatedRuntime({ seed: 1 });
  let startCount = 0;
  test.mock.method(clock, "monotonicMs", () => startCount * cpuMs);
  const queue = new WorkQueue({
    clock,
    concurrency: 1,
    process({ record }) {
      startCount += 1;
      return record.offset === hangingOffset ? new Promise(() => {}) : "done";
    },
    onDone() {},
    onInternalError: (_, error) => assert.fail(error),
  });

  const worker = new PartitionWorker({ topic: "t", partition: 0 }, "partition");
  worker.offsets.startAt({ offset: 0, done: [] });
  worker.enqueue(
    queuedBatchOf(Array.from({ length: 1_000 }, (_, offset) => ({ offset, key: null }))),
  );
  queue.wake(worker);

  const firstSliceCount = startCount;
  let count: number | undefined;
  void Promise.resolve(queue.pace(polledCount)).then(() => (count = startCount - firstSliceCount));
  await clock.settle();
  return count;
}

test("the next poll waits until fast handlers have started twice as many records", async () => {
  assert.equal(await startsBetweenPolls({}), 200);
});

test("the next poll does not wait beyond the last queued record", async () => {
  assert.equal(await startsBetweenPolls({ polledCount: 500 }), 960);
});

test("a handler that waits ends the pacing", async () => {
  assert.equal(await startsBetweenPolls({ hangingOffset: 99 }), 60);
});

test("slow handlers do not delay the next poll", async () => {
  assert.equal(await startsBetweenPolls({ cpuMs: 1 }), 0);
});

for (const [title, partitionCount, concurrency, isPaced] of [
  ["one handler on a backlog may be paced", 1, 1, true],
  ["a listener with a caught-up partition is not paced", 2, 1, false],
  ["concurrent handlers are not paced", 1, 2, false],
] as const) {
  test(title, ({ mock }) =>
    withSimulatedBroker(partitionCount, async (sim, kafka) => {
      const producer = kafka.producer();
      for (const value of "abc") await producer.send({ topic: "t", partition: 0, value });

      const [pace, handler] = [mock.method(WorkQueue.prototype, "pace"), mock.fn()];
      const consumer = { autoOffsetReset: "earliest", maxPartitionFetchBytes: 1 } as const;
      await new KafkaListeners(kafka)
        .listen("t", { groupId: "g", concurrency, consumer }, handler)
        .start();
      await sim.clock.after(1_000);

      assert.deepEqual([handler.mock.callCount(), pace.mock.callCount() > 0], [3, isPaced]);
    }),
  );
}

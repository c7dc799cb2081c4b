// Goal: a partition starts records as long as its offset metadata is certain to fit, and no longer.
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeOffsetMetadata, type OffsetRange } from "@naru/client/parts";
import { bySize } from "@naru/harness/test-size";
import { simulatedRuntime } from "@naru/runtime/simulated";
import type { Delivery } from "../delivery/delivery.ts";
import { queuedBatchOf, type LogRecord, takeFrom } from "./example-deliveries.fixture.ts";
import { PartitionWorker } from "./partition-worker.ts";

function workerOf(log: LogRecord[], offset = 0, done: OffsetRange[] = [], options = {}) {
  const worker = new PartitionWorker({ topic: "t", partition: 0 }, "key", options);
  worker.offsets.startAt({ offset, done });
  worker.enqueue(queuedBatchOf(log.filter((each) => each.offset >= offset)));
  return worker;
}

/** Records at multiples of `distance`, each with a keyless record just before the next. */
function scattered(count: number, distance: number, key: (index: number) => string): LogRecord[] {
  return Array.from({ length: count }, (_, index) => [
    { offset: index * distance, key: key(index) },
    { offset: (index + 1) * distance - 1, key: null },
  ]).flat();
}

/** Completes every keyless record that can start. Returns the others, which have failed. */
function failKeyed(worker: PartitionWorker): Delivery[] {
  const failed: Delivery[] = [];
  for (let next = takeFrom(worker); next !== undefined; next = takeFrom(worker)) {
    if (next.record.key === null) worker.finish(next);
    else {
      worker.park(next);
      failed.push(next);
    }
  }
  return failed;
}

function rangesOf(worker: PartitionWorker): OffsetRange[] {
  const { offset, metadata } = worker.offsets.progress();
  return decodeOffsetMetadata(offset, metadata);
}

for (const [distance, rangeCount] of [
  [2, 12_216],
  [128, 1_503],
  [16_384, 1_002],
] as const) {
  test(`the metadata holds ${rangeCount} failing records that are ${distance} offsets apart`, () => {
    const worker = workerOf(scattered(rangeCount + 10, distance, String));

    assert.equal(failKeyed(worker).length, rangeCount);
    assert.equal(rangesOf(worker).length, rangeCount);
    assert.match(worker.offsets.progress().metadata, /^[^=]+=0=/);
  });
}

test("with full metadata, the next owner retries every record, and each success admits another", () => {
  const log = scattered(1_100, 500, String);
  const first = workerOf(log);
  failKeyed(first);

  const second = workerOf(log, 0, rangesOf(first));
  const failed = failKeyed(second);
  assert.equal(failed.length, 1_002);

  second.requeue(failed[500]!);
  second.finish(takeFrom(second)!);
  assert.equal(failKeyed(second).length, 1);
});

test("a hot key that has filled the metadata catches up behind a failing record", () => {
  const log = Array.from({ length: 4_000 }, (_, index) => ({
    offset: index * 200,
    key: index === 0 ? "failing" : index % 4 === 1 ? null : "hot",
  }));
  const worker = workerOf(log);
  const [, hot] = failKeyed(worker);
  assert.ok(rangesOf(worker).length < 1_000);

  worker.requeue(hot!);
  while (worker.hasReady) worker.finish(takeFrom(worker)!);
  assert.deepEqual(rangesOf(worker), [{ from: 1, to: worker.position }]);
});

test("a bitmap that 0.7.0 filled keeps its ranges, and the records between them start", () => {
  const done = Array.from({ length: 24_536 / 8 }, (_, at) => ({
    from: at * 8 + 7,
    to: at * 8 + 8,
  }));
  const worker = workerOf(
    [0, 1, 2].map((offset) => ({ offset, key: String(offset) })),
    0,
    done,
  );

  assert.equal(failKeyed(worker).length, 3);
  assert.deepEqual(rangesOf(worker), done);
});

test("the metadata does not hold back open records", () => {
  const worker = workerOf(scattered(2_000, 500, String), 0, [], { hasOpenRecords: true });

  assert.equal(failKeyed(worker).length, 2_000);
});

for (let seed = 1; seed <= bySize({ small: 1, medium: 6, large: 100 }); seed += 1) {
  test(`at the bound, no owner repeats or skips a record, seed ${seed}`, () => {
    const { random } = simulatedRuntime({ seed });
    const gapMax = [6, 300, 30, 30_000][seed % 4]!;
    let end = 2 ** 52;
    const log = Array.from({ length: gapMax < 10 ? 16_000 : 6_000 }, () => ({
      offset: (end += 1 + random.integer(gapMax)),
      key: ["a", "b", null, null][random.integer(4)] ?? null,
    }));

    const processed = new Set<number>();
    let worker = workerOf(log, 2 ** 52);
    let running: Delivery[] = [];
    let hasReachedBound = false;
    while (!worker.isDone) {
      while (running.length < 300 && worker.hasReady) running.push(takeFrom(worker)!);
      hasReachedBound ||= running.length < 300 && !worker.isDrained;

      const [delivery] = running.splice(random.integer(running.length), 1);
      assert.ok(!processed.has(delivery!.record.offset));
      processed.add(delivery!.record.offset);
      worker.finish(delivery!);
      if (random.integer(500) > 0 || worker.isDone) continue;

      const { offset, metadata } = worker.offsets.progress();
      assert.ok(metadata === "" || metadata.split("=")[1] === String(offset));
      [worker, running] = [workerOf(log, offset, rangesOf(worker)), []];
    }

    assert.deepEqual([processed.size, worker.bytes, hasReachedBound], [log.length, 0, true]);
  });
}

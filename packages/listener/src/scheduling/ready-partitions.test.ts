import assert from "node:assert/strict";
import { test } from "node:test";
import type { Clock } from "@naru/runtime";
import { splitByRecord } from "../delivery/delivery.ts";
import { queuedBatchOf } from "./example-deliveries.fixture.ts";
import { NO_SOURCE } from "./partition-source.ts";
import { PartitionWorker } from "./partition-worker.ts";
import { ReadyPartitions } from "./ready-partitions.ts";

function workerOf(partition: number, rotation: "off" | "live" | "backlog"): PartitionWorker {
  const worker = new PartitionWorker({ topic: "t", partition }, "key", {
    source: { ...NO_SOURCE, rotation: () => rotation },
    keyBatches: { recordCountMax: 1, concurrency: 1 },
  });
  worker.offsets.startAt({ offset: 0, done: [] });
  worker.enqueue(queuedBatchOf(Array.from({ length: 20 }, (_, offset) => ({ offset, key: "k" }))));
  return worker;
}

/** Runs one slot on a backlog and 20 busy live partitions. Returns "B" or "l" for each call. */
function turnsOf(
  callCount: number,
  durationsMs: Record<"B" | "l", number>,
  { liveFromCall = 0 } = {},
): string {
  let nowMs = 0;
  const ready = new ReadyPartitions({ monotonicMs: () => nowMs } as Clock);
  const live = Array.from({ length: 20 }, (_, at) => workerOf(at + 1, at % 2 ? "live" : "off"));
  ready.add(workerOf(0, "backlog"));

  return Array.from({ length: callCount }, (_, call) => {
    if (call === liveFromCall) for (const each of live) ready.add(each);

    const worker = ready.next()!;
    const side = worker.partition === 0 ? "B" : "l";
    const work = ready.take(worker);

    nowMs += durationsMs[side];
    ready.onCallEnded(work);
    for (const each of splitByRecord(work)) worker.finish(each);
    ready.add(worker);
    return side;
  }).join("");
}

test("a backlog gets every second call if live calls take as long or longer", () => {
  assert.equal(turnsOf(6, { B: 50, l: 50 }), "BlBlBl");
  assert.equal(turnsOf(6, { B: 5, l: 500 }), "BlBlBl");
  assert.equal(turnsOf(6, { B: 0, l: 0 }), "BlBlBl");
});

test("live partitions get as much time as a backlog's longer calls, up to 30 s", () => {
  assert.equal(turnsOf(10, { B: 100, l: 25 }), "BllllBllll");
  assert.equal(turnsOf(10, { B: 20_000, l: 5_000 }), "BllllBllll");
  assert.equal(turnsOf(6, { B: 600_000, l: 15_000 }), "BllBll");
});

test("live partitions keep at most a second of the time that they did not need", () => {
  assert.equal(turnsOf(10, { B: 1_000, l: 500 }, { liveFromCall: 4 }), "BBBBllllBl");
});

test("waiting live partitions are a backlog of the queue once the rotation has ended", () => {
  const ready = new ReadyPartitions({} as Clock);
  ready.add(workerOf(0, "live"));

  assert.equal(ready.hasBacklog(true), false);
  assert.equal(ready.hasBacklog(false), true);
});

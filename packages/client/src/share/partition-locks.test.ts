import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { acknowledgementBatches } from "./acknowledgements.ts";
import { AcquisitionLock } from "./acquisition-lock.ts";
import { PartitionLocks, type PartitionRequest } from "./partition-locks.ts";
import { outcomeOf } from "./scripted-share-leader.fixture.ts";
import { ShareMonitor } from "./share-monitor.ts";

const session = { nowMs: () => 0, isConnected: () => true, wake() {} };
const term = { renewAtMs: 100, expiresAtMs: 300 };
const gap = { firstOffset: 7, lastOffset: 9, type: "gap" } as const;
const error = new Error("lost");

/** Returns a partition with a gap, and locks 0, 1 and 2, which are sent, queued and acquired. */
function start() {
  const monitor = new ShareMonitor("g", silentLogger);
  const partition = new PartitionLocks({ topic: "t", topicId: "id", partition: 4 }, monitor);
  const locks = [0, 1, 2].map((offset) => new AcquisitionLock(session, offset, term, 10));
  for (const lock of locks) partition.add(lock);
  locks[0]!.acknowledge("accept");
  partition.takeAcknowledgements(0);
  locks[1]!.acknowledge("reject");
  partition.skip([gap]);
  return { partition, locks, monitor, outcomes: () => locks.map(outcomeOf) };
}

function rangesOf({ ranges }: PartitionRequest): string[] {
  return ranges.map(({ type, firstOffset, lastOffset }) => `${type} ${firstOffset}-${lastOffset}`);
}

test("takeAcknowledgements returns each queued acknowledgement and gap only once", () => {
  const { partition, locks, outcomes } = start();
  const request = partition.takeAcknowledgements(0);
  assert.deepEqual([rangesOf(request), request.locks], [["gap 7-9", "reject 1-1"], [locks[1]]]);
  assert.deepEqual(outcomes(), ["sent", "sent", "acquired"]);
  assert.deepEqual(rangesOf(partition.takeAcknowledgements(0)), []);
});

test("after a requeue, no acknowledgement is taken until the backoff ends", () => {
  const { partition, locks } = start();
  partition.requeue([locks[0]!], 50);
  assert.deepEqual(partition.takeAcknowledgements(49), { partition, locks: [], ranges: [] });
  const ranges = rangesOf(partition.takeAcknowledgements(50));
  assert.deepEqual(ranges, ["gap 7-9", "accept 0-0", "reject 1-1"]);
});

test("a partition is empty once its locks are settled and its gaps are sent", () => {
  const { partition, locks, monitor } = start();
  partition.settle(locks.slice(0, 1));
  partition.settle(locks.slice(1), error);
  assert.equal(partition.isEmpty, false);
  partition.takeAcknowledgements(0);
  assert.equal(partition.isEmpty, true);
  const metrics = monitor.metrics(1);
  assert.deepEqual([metrics["acknowledgements-send-total"], metrics["locks-lost-total"]], [2, 2]);
});

test("locks expire after the lock duration, unless their acknowledgement is in flight", async () => {
  const { partition, locks, outcomes } = start();
  partition.expire(299);
  assert.deepEqual(outcomes(), ["sent", "queued", "acquired"]);
  partition.expire(300);
  assert.deepEqual(outcomes(), ["sent", "INVALID_RECORD_STATE", "INVALID_RECORD_STATE"]);
  await assert.rejects(locks[1]!.result(), { topic: "t", partition: 4, message: /lock expired/ });
});

test("when a record is redelivered to the same member, its earlier lock is lost", () => {
  const { partition, locks, outcomes } = start();
  const again = new AcquisitionLock(session, 2, term, 20);
  partition.add(again);
  assert.deepEqual(outcomes(), ["sent", "queued", "INVALID_RECORD_STATE"]);
  assert.deepEqual(partition.all, [locks[0], locks[1], again]);
});

test("an unacknowledged lock is due for renewal from renewAtMs until maxLockRenewalMs", () => {
  const { partition } = start();
  const due = [99, 100, 159, 160].map((nowMs) => rangesOf(partition.dueRenewals(nowMs, 150)));
  assert.deepEqual(due, [[], ["renew 2-2"], ["renew 2-2"], []]);
});

test("releaseAll releases only the unacknowledged records, once", () => {
  const { partition, outcomes } = start();
  partition.releaseAll();
  partition.releaseAll();
  assert.deepEqual(outcomes(), ["sent", "queued", "CLOSED"]);
  assert.equal(partition.all.length, 2);
  const ranges = rangesOf(partition.takeAcknowledgements(0));
  assert.deepEqual(ranges, ["gap 7-9", "release 2-2", "reject 1-1"]);
});

test("loseAll keeps a lock whose acknowledgement is in flight, but onSessionEnded loses it", () => {
  const { partition, outcomes } = start();
  partition.loseAll(error);
  assert.deepEqual(outcomes(), ["sent", "lost", "lost"]);
  assert.deepEqual(rangesOf(partition.takeAcknowledgements(0)), []);
  partition.skip([gap]);
  partition.onSessionEnded(error);
  assert.deepEqual([outcomes(), partition.isEmpty], [["lost", "lost", "lost"], true]);
});

test("ranges are sorted, and merged only if they are adjacent and of the same type", () => {
  const batches = acknowledgementBatches([
    { firstOffset: 6, lastOffset: 6, type: "release" },
    { firstOffset: 3, lastOffset: 3, type: "accept" },
    { firstOffset: 0, lastOffset: 0, type: "gap" },
    { firstOffset: 5, lastOffset: 5, type: "accept" },
    { firstOffset: 1, lastOffset: 2, type: "accept" },
    { firstOffset: 7, lastOffset: 8, type: "release" },
  ]);
  assert.deepEqual(batches, [
    { firstOffset: 0, lastOffset: 0, acknowledgeTypes: [0] },
    { firstOffset: 1, lastOffset: 3, acknowledgeTypes: [1] },
    { firstOffset: 5, lastOffset: 5, acknowledgeTypes: [1] },
    { firstOffset: 6, lastOffset: 8, acknowledgeTypes: [2] },
  ]);
});

import assert from "node:assert/strict";
import { test } from "node:test";

import { SimulatedClock, SimulatedDisk, SimulatedRandom } from "@naru/runtime/simulated";

import { LogRig, batch } from "./log.fixture.ts";
import type { RigOptions } from "./log.fixture.ts";
import { SYNC_MS, StubLog, recordCalls } from "./segment.fixture.ts";

/** Opens a log on a disk with latency, and records the names of the synced files. */
async function slowDisk(
  config: RigOptions["config"] = {},
): Promise<{ rig: LogRig; syncs: string[] }> {
  const clock = new SimulatedClock();
  const disk = new SimulatedDisk({ clock, latencyMsMax: 10, random: new SimulatedRandom("slow") });
  const rig = await clock.run(LogRig.open({ clock, disk, config }));
  const syncs: string[] = [];
  disk.failAt(({ kind, path }) => {
    if (kind === "sync" && !path.endsWith(".tmp")) syncs.push(path.split("/").at(-1)!);
    return false;
  }, "EIO");
  return { rig, syncs };
}

const LOG_FILE = "00000000000000000000.log";

test("a callback runs after its sync, with the offset that the sync covered", async () => {
  const { rig } = await slowDisk();
  const syncedOffsets: number[] = [];
  rig.stage(batch());
  await rig.turn();
  rig.log.requestSync((offset) => syncedOffsets.push(offset));
  rig.stage(batch());
  await rig.turn();
  assert.deepEqual([syncedOffsets, rig.log.syncedEndOffset], [[], 0]);
  await rig.clock.advance(20);
  assert.deepEqual([syncedOffsets, rig.log.syncedEndOffset], [[1], 1]);
});

test("only one sync is in flight, and the next one covers all writes made in the meantime", async () => {
  const { rig, syncs } = await slowDisk();
  const syncedOffsets: number[] = [];
  for (let count = 0; count < 50; count += 1) {
    rig.stage(batch());
    await rig.turn();
    rig.log.requestSync((offset) => syncedOffsets.push(offset));
  }
  await rig.clock.advance(100);
  assert.deepEqual(syncs, [LOG_FILE, LOG_FILE]);
  assert.deepEqual(syncedOffsets, [1, ...Array.from({ length: 49 }, () => 50)]);
});

test("requests that the in-flight sync already covers do not start another sync", async () => {
  const { rig, syncs } = await slowDisk();
  rig.stage(batch());
  await rig.turn();
  let callbackCount = 0;
  for (let count = 0; count < 5; count += 1) rig.log.requestSync(() => void (callbackCount += 1));
  await rig.clock.advance(100);
  assert.deepEqual([callbackCount, syncs.length], [5, 1]);
});

test("a sealed segment and its indexes are synced before the segments after it", async () => {
  const { rig, syncs } = await slowDisk({ segmentBytes: 200 });
  for (let count = 0; count < 4; count += 1) {
    rig.stage(batch({ valueBytes: 50 }));
    await rig.turn();
  }
  assert.equal(await rig.clock.run(rig.log.sync()), 4);
  const logs = syncs.filter((name) => name.endsWith(".log"));
  assert.deepEqual(logs, logs.toSorted());
  assert.ok(logs.length > 2);
  assert.ok(syncs.includes("00000000000000000000.timeindex"));
  assert.equal(rig.log.recoveryPoint, 4);
});

test("the recovery point does not advance until the leader epoch checkpoint is written", async () => {
  const { rig } = await slowDisk();
  const stop = rig.disk.failAt(
    ({ kind, path }) => kind === "append" && path.includes("epoch"),
    "ENOSPC",
  );
  rig.stage(batch(), { leaderEpoch: 7 });
  await rig.turn();
  await rig.clock.run(rig.log.sync());
  assert.deepEqual([rig.log.syncedEndOffset, rig.log.recoveryPoint], [1, 0]);
  stop();
  await rig.clock.run(rig.log.sync());
  await rig.clock.advance(100);
  assert.equal(rig.log.recoveryPoint, 1);
});

test("the log is synced once flush.ms has elapsed", async () => {
  const { rig } = await slowDisk({ flushMs: 1000 });
  rig.stage(batch());
  await rig.clock.advance(900);
  rig.log.maintain();
  await rig.clock.advance(50);
  assert.equal(rig.log.syncedEndOffset, 0);
  await rig.clock.advance(100);
  rig.log.maintain();
  await rig.clock.advance(50);
  assert.equal(rig.log.syncedEndOffset, 1);
});

test("a truncation during a sync caps the synced offset at the new log end offset", async () => {
  const { rig } = await slowDisk();
  for (let count = 0; count < 6; count += 1) rig.stage(batch());
  await rig.turn();
  let syncedOffset = -1;
  rig.log.requestSync((offset) => {
    syncedOffset = offset;
  });
  const truncated = rig.log.truncateTo(2);
  await rig.clock.run(truncated);
  await rig.clock.advance(100);
  assert.equal(syncedOffset, 2);
  assert.deepEqual([rig.log.syncedEndOffset, rig.log.recoveryPoint], [2, 2]);
});

test("deleting a log during a sync and an epoch checkpoint write is not a disk failure", async () => {
  const { rig } = await slowDisk({ segmentBytes: 200 });
  for (let count = 0; count < 4; count += 1) rig.stage(batch({ valueBytes: 50 }));
  await rig.turn();
  rig.log.assignEpochStart(5, 4);
  rig.log.requestSync(() => {});
  rig.log.requestSync(() => {});
  const waiting = assert.rejects(rig.log.sync(), { code: "CLOSED" });
  await rig.clock.run(rig.log.delete());
  await waiting;
  await rig.clock.advance(100_000);
  assert.deepEqual(rig.failures, []);
  assert.deepEqual(rig.disk.list("/data"), []);
});

test("deleting segments that are waiting to be synced is not a disk failure", async () => {
  const { rig } = await slowDisk({ segmentBytes: 200, retentionMs: 1, fileDeleteDelayMs: 0 });
  for (let count = 0; count < 8; count += 1) rig.stage(batch({ valueBytes: 50 }));
  await rig.turn();
  rig.log.updateHighWatermark(8);
  await rig.clock.advance(1000);
  const synced = rig.log.sync();
  const retained = rig.log.applyRetention(rig.clock.nowMs());
  await rig.clock.run(Promise.all([synced, retained]));
  await rig.clock.advance(100_000);
  assert.equal(rig.log.segmentCount, 1);
  assert.deepEqual(rig.failures, []);
});

test("a log can be closed in the same event-loop iteration as an append", async () => {
  for (const clean of [true, false]) {
    const { rig } = await slowDisk();
    const outcomes: string[] = [];
    rig.stage(batch(), {}, (outcome) => {
      outcomes.push(outcome);
      rig.log.requestSync(() => outcomes.push("synced"));
    });
    await rig.clock.run(rig.log.close({ clean }));
    await rig.clock.advance(1000);
    rig.log.maintain();
    rig.log.roll();
    assert.equal(await rig.log.applyRetention(rig.clock.nowMs()), 0);
    await assert.rejects(rig.log.sync(), { code: "CLOSED" });
    assert.equal(outcomes[0], "NONE");
    assert.deepEqual(rig.failures, []);
  }
});

test("a sync callback that throws fails the log, and the other callbacks still run", async () => {
  const { rig } = await slowDisk();
  const syncedOffsets: number[] = [];
  rig.stage(batch());
  await rig.turn();
  rig.log.requestSync(() => {
    throw new Error("a bug");
  });
  rig.log.requestSync((offset) => syncedOffsets.push(offset));
  await rig.clock.advance(100);
  assert.deepEqual(syncedOffsets, [1]);
  assert.equal(rig.failures.length, 1);
  assert.match(rig.failures[0]!.message, /a bug/);
  // Later syncs still complete.
  rig.log.requestSync((offset) => syncedOffsets.push(offset));
  await rig.clock.advance(100);
  assert.deepEqual(syncedOffsets, [1, 1]);
});

test("a failed sync fails its waiters and all later ones, and is not retried", async () => {
  const log = new StubLog();
  const { clock, disk, flusher } = log;
  const calls = recordCalls(disk, "sync");
  disk.failAt(({ kind }) => kind === "sync", "EIO");
  log.append();
  flusher.requestSync(() => assert.fail("the sync has failed"));
  await assert.rejects(clock.run(flusher.sync()), { code: "EIO" });
  flusher.requestSync(() => assert.fail("the sync has failed"));
  await assert.rejects(flusher.sync(), { code: "EIO" });
  assert.deepEqual([calls.length, log.failures.length, flusher.syncedEndOffset], [1, 1, 0]);
  flusher.stop(new Error("closed"));
  await assert.rejects(flusher.sync(), { code: "EIO" });
});

test("a stopped flusher reports neither the failure nor the success of its last sync", async () => {
  for (const fails of [true, false]) {
    const log = new StubLog();
    log.disk.failAt(({ kind }) => fails && kind === "sync", "EIO");
    log.append();
    log.roll();
    log.flusher.requestSync(() => assert.fail("the log is closed"));
    log.flusher.stop("closed");
    await log.clock.runUntilIdle();
    assert.deepEqual([log.failures, log.segmentSyncedCount], [[], 0]);
  }
});

test("a sync covers the directory and the nonempty indexes only after a roll", async () => {
  const log = new StubLog();
  log.append();
  log.roll();
  const calls = recordCalls(log.disk, "sync", "syncFolder");
  for (let count = 0; count < 2; count += 1) await log.clock.run(log.flusher.sync());
  const names = calls.map((call) => call.replace(/^\w+ (0{19})?/, ""));
  assert.deepEqual(names, ["0.log", "0.timeindex", "orders-0", "1.log", "1.log"]);
  assert.deepEqual([log.segmentSyncedCount, log.flusher.hasRolledSegments], [1, false]);
});

test("syncedSegment has the segment's size at the start of the sync, and a truncation clears it", async () => {
  const log = new StubLog();
  const { clock, flusher } = log;
  log.append(100);
  const first = flusher.sync();
  log.append(70);
  await clock.run(first);
  assert.equal(flusher.syncedSegment?.sizeBytes, 100);
  const second = flusher.sync();
  flusher.onTruncated(1);
  await clock.run(second);
  assert.equal(flusher.syncedSegment, undefined);
});

test("truncated() never raises the synced offset, and restarted() sets it to the new start offset", async () => {
  const log = new StubLog();
  const { clock, flusher } = log;
  const offsets = (): number[] => [flusher.syncedEndOffset, flusher.recoveryPoint];
  for (let count = 0; count < 3; count += 1) log.append();
  const sync = flusher.sync();
  flusher.onTruncated(5);
  assert.deepEqual(offsets(), [0, 0]);
  await clock.run(sync);
  assert.deepEqual(offsets(), [3, 3]);
  flusher.onTruncated(2);
  assert.deepEqual([...offsets(), flusher.isIdle], [2, 2, true]);
  log.roll();
  flusher.resetTo(50);
  assert.deepEqual([...offsets(), flusher.hasRolledSegments], [50, 50, false]);
});

test("a sync that is in flight when the log restarts at a new offset does not mark the new log as synced", async () => {
  const log = new StubLog();
  for (let count = 0; count < 3; count += 1) log.append();
  const sync = log.flusher.sync();
  log.flusher.resetTo(1);
  assert.deepEqual([await log.clock.run(sync), log.flusher.syncedSegment], [1, undefined]);
});

test("stalledMs measures a sync from the first call that sees it, and resets when the sync ends", async () => {
  const log = new StubLog();
  const { clock, flusher } = log;
  assert.deepEqual([flusher.stalledMs(100), flusher.stalledMs(150)], [0, 0]);
  flusher.requestSync(() => {});
  log.append();
  flusher.requestSync(() => {});
  assert.deepEqual([flusher.stalledMs(200), flusher.stalledMs(230)], [0, 30]);
  await clock.advance(SYNC_MS);
  assert.deepEqual([flusher.isIdle, flusher.stalledMs(300)], [false, 0]);
});

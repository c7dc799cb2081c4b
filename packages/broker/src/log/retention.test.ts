import assert from "node:assert/strict";
import { test } from "node:test";

import { silentLogger } from "@naru/runtime";
import { SimulatedClock } from "@naru/runtime/simulated";

import { DIRECTORY, LogRig, batch } from "./log.fixture.ts";
import type { RigOptions } from "./log.fixture.ts";

const HOUR_MS = 3_600_000;

/** Creates ten segments, one hour apart, with one batch each. All are below the high watermark. */
async function tenHours(config: RigOptions["config"] = {}): Promise<LogRig> {
  const clock = new SimulatedClock();
  const rig = await LogRig.open({
    clock,
    config: { segmentBytes: 150, retentionMs: -1, ...config },
  });
  for (let hour = 0; hour < 10; hour += 1) {
    await rig.append(batch({ timestamp: clock.nowMs(), valueBytes: 60 }));
    await clock.advance(HOUR_MS);
  }
  rig.log.updateHighWatermark(10);
  assert.equal(rig.log.segmentCount, 10);
  return rig;
}

const retain = (rig: LogRig): Promise<number> => rig.log.applyRetention(rig.clock.nowMs());
const names = (rig: LogRig): string[] => rig.disk.list(DIRECTORY).map(({ name }) => name);

test("segments whose newest record is too old are deleted", async () => {
  const rig = await tenHours({ retentionMs: 4.5 * HOUR_MS });
  assert.equal(await retain(rig), 6);
  assert.equal(rig.log.logStartOffset, 6);
  assert.deepEqual(
    (await rig.batches()).map(({ baseOffset }) => baseOffset),
    [6, 7, 8, 9],
  );
  const read = await rig.log.read({
    startOffset: 5,
    maxOffset: 10,
    maxBytes: 100,
    minOneBatch: true,
  });
  assert.equal(read.error, "OFFSET_OUT_OF_RANGE");
});

test("when all segments expire, an empty segment remains at the log end offset", async () => {
  const rig = await tenHours({ retentionMs: HOUR_MS });
  await rig.clock.advance(HOUR_MS * 10);
  assert.equal(await retain(rig), 10);
  const { logStartOffset, logEndOffset, segmentCount } = rig.log;
  assert.deepEqual([logStartOffset, logEndOffset, segmentCount], [10, 10, 1]);
  assert.equal(await retain(rig), 0);
  assert.equal((await rig.append(batch())).firstOffset, 10);
});

test("the oldest segments are deleted while the log exceeds retention.bytes", async () => {
  const rig = await tenHours();
  const one = rig.log.sizeBytes / 10;
  rig.log.updateConfig({ ...rig.log.config, retentionBytes: one * 6 + 1 });
  assert.equal(await retain(rig), 3);
  assert.equal(rig.log.sizeBytes, one * 7);
});

test("time and size retention do not apply unless cleanup.policy includes delete", async () => {
  const rig = await tenHours({ cleanupDelete: false, retentionMs: 1, retentionBytes: 1 });
  await rig.clock.advance(HOUR_MS * 24 * 365);
  assert.equal(await retain(rig), 0);
  rig.log.raiseLogStartOffset(3);
  assert.equal(await retain(rig), 3, "segments below the log start offset are still deleted");
});

for (const limit of [{ retentionMs: 4.5 * HOUR_MS }, { retentionBytes: 450 }]) {
  test(`${Object.keys(limit).join()} raises the log start offset only if cleanup.policy includes delete`, async () => {
    const { log, clock } = await tenHours({ ...limit, cleanupDelete: false });
    assert.deepEqual([log.prepareRetention(clock.nowMs()), log.logStartOffset], [false, 0]);

    log.updateConfig({ ...log.config, cleanupDelete: true });
    assert.deepEqual([log.prepareRetention(clock.nowMs()), log.logStartOffset], [true, 6]);
  });
}

test("nothing above the high watermark is deleted", async () => {
  const clock = new SimulatedClock();
  const rig = await LogRig.open({ clock, config: { segmentBytes: 150, retentionMs: 1 } });
  for (let count = 0; count < 5; count += 1) await rig.append(batch({ valueBytes: 60 }));
  await clock.advance(HOUR_MS);
  rig.log.updateHighWatermark(2);
  assert.equal(await retain(rig), 2);
});

test("a record with a future timestamp prevents deletion of its segment and all later ones", async () => {
  const rig = await LogRig.open({
    config: { segmentBytes: 150, retentionMs: 1, messageTimestampAfterMaxMs: HOUR_MS * 1000 },
  });
  const future = rig.clock.nowMs() + HOUR_MS * 500;
  await rig.append(batch({ timestamp: future, valueBytes: 60 }));
  await rig.append(batch({ valueBytes: 60 }));
  await rig.clock.advance(HOUR_MS);
  rig.log.updateHighWatermark(2);
  assert.equal(await retain(rig), 0);
});

test("a segment without timestamps expires by its file's modification time", async () => {
  const clock = new SimulatedClock();
  const { SimulatedDisk } = await import("@naru/runtime/simulated");
  const rig = await LogRig.open({
    clock,
    disk: new SimulatedDisk({ clock }),
    config: { retentionMs: HOUR_MS },
  });
  await rig.append(batch({ timestamp: -1 }));
  rig.log.updateHighWatermark(1);
  assert.equal(await retain(rig), 0);
  await clock.advance(HOUR_MS * 2);
  assert.equal(await retain(rig), 1);
});

test("deleted segments are renamed immediately and removed after file.delete.delay.ms", async () => {
  const rig = await tenHours({ retentionMs: 4.5 * HOUR_MS, fileDeleteDelayMs: 60_000 });
  await retain(rig);
  const isDeleted = (name: string): boolean => name.endsWith(".deleted");
  assert.equal(names(rig).filter(isDeleted).length, 18);
  assert.ok(!names(rig).includes("00000000000000000005.log"));
  await rig.clock.advance(59_000);
  assert.equal(names(rig).filter(isDeleted).length, 18);
  await rig.clock.advance(2000);
  assert.equal(names(rig).filter(isDeleted).length, 0);
});

test("the result of a read stays valid after its segment is deleted", async () => {
  const rig = await tenHours({ retentionMs: HOUR_MS, fileDeleteDelayMs: 0 });
  const read = await rig.log.read({
    startOffset: 0,
    maxOffset: 10,
    maxBytes: 1000,
    minOneBatch: true,
  });
  const before = Buffer.concat(read.chunks);
  await retain(rig);
  await rig.clock.advance(1);
  assert.deepEqual(Buffer.concat(read.chunks), before);
  read.release();
});

test("producer snapshots are deleted with their segments", async () => {
  const rig = await tenHours({ retentionMs: 4.5 * HOUR_MS });
  await retain(rig);
  const snapshots = names(rig).filter((name) => name.endsWith(".snapshot"));
  assert.deepEqual(
    snapshots.map((name) => Number.parseInt(name, 10)),
    [6, 7, 8, 9],
  );
});

test("raising the log start offset truncates the leader epoch cache from the start", async () => {
  const rig = await LogRig.open();
  for (let epoch = 0; epoch < 5; epoch += 1)
    await rig.append(batch({ records: 4 }), { leaderEpoch: epoch });
  rig.log.updateHighWatermark(20);
  rig.log.raiseLogStartOffset(10);
  assert.deepEqual(rig.log.endOffsetForEpoch(1), { epoch: 1, endOffset: 10 });
  assert.deepEqual(rig.log.endOffsetForEpoch(2), { epoch: 2, endOffset: 12 });
});

for (const [retentionMs, leadHours, warningCount] of [
  [1, 500, 2],
  [1, 1, 0],
  [-1, 500, 0],
] as const) {
  test(`a timestamp ${leadHours} h ahead logs ${warningCount} warnings in two days with retention.ms=${retentionMs}`, async () => {
    const lines: string[] = [];
    const rig = await LogRig.open({
      logger: { ...silentLogger, warn: (line) => void lines.push(line) },
      config: { retentionMs, messageTimestampAfterMaxMs: HOUR_MS * 1000 },
    });
    const nowMs = rig.clock.nowMs();
    await rig.append(batch({ timestamp: nowMs + leadHours * HOUR_MS }));

    for (let hour = 0; hour < 48; hour += 1) rig.log.prepareRetention(nowMs + hour * HOUR_MS);

    assert.equal(lines.filter((line) => line.includes("future timestamp")).length, warningCount);
  });
}

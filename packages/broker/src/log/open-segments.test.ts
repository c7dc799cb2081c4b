import assert from "node:assert/strict";
import { test } from "node:test";

import { LogRig, batch } from "./log.fixture.ts";

const SEGMENT_COUNT = 40;
const OPEN_SEGMENTS_MAX = 3;
/** A log file, an offset index and a time index. */
const FILES_PER_SEGMENT = 3;

/** A log with one batch in each segment. */
async function manySegments(): Promise<LogRig> {
  const rig = await LogRig.open({
    config: { segmentBytes: 200 },
    openSegmentsMax: OPEN_SEGMENTS_MAX,
    tailBytes: 0,
  });
  for (let count = 0; count < SEGMENT_COUNT; count += 1) {
    rig.stage(batch({ valueBytes: 50, timestamp: 1_000 + count }));
    await rig.turn();
  }
  assert.equal(rig.log.segmentCount, SEGMENT_COUNT);
  return rig;
}

function assertFewAreOpen({ disk }: LogRig): void {
  const max = FILES_PER_SEGMENT * (OPEN_SEGMENTS_MAX + 1);
  assert.ok(disk.openFileCount <= max, `${disk.openFileCount} files are open, expected ${max}`);
}

test("rolled segments close their files once they are synced", async () => {
  const rig = await manySegments();
  await rig.log.sync();
  assertFewAreOpen(rig);
});

test("maintain syncs and closes rolled segments even if no producer requested a sync", async () => {
  const rig = await manySegments();
  rig.log.maintain();
  await rig.clock.advance(1_000);
  assertFewAreOpen(rig);
});

test("few files stay open after startup has loaded the indexes of all segments", async () => {
  const rig = await manySegments();
  await rig.log.close({ clean: true });
  const { disk, clock } = rig;
  const openSegmentsMax = OPEN_SEGMENTS_MAX;
  const started = await LogRig.open({ disk, clock, openSegmentsMax, cleanShutdown: true });
  assert.equal(started.log.segmentCount, SEGMENT_COUNT);
  assertFewAreOpen(started);
});

test("few files are open at a time while recovery verifies many segments", async () => {
  const { log, disk, clock } = await manySegments();
  await log.close({ clean: false });
  let openMax = 0;
  disk.failAt(() => {
    openMax = Math.max(openMax, disk.openFileCount);
    return false;
  }, "EIO");
  const started = await LogRig.open({ disk, clock, openSegmentsMax: OPEN_SEGMENTS_MAX });
  assert.equal(started.log.recovery.segmentsVerified, SEGMENT_COUNT);
  const max = FILES_PER_SEGMENT * (OPEN_SEGMENTS_MAX + 2);
  assert.ok(openMax <= max, `${openMax} files were open, expected ${max}`);
});

test("after startup, the active segment has only its log file open", async () => {
  const config = { indexIntervalBytes: 0 };
  const rig = await LogRig.open({ config });
  for (let count = 0; count < 3; count += 1) await rig.append(batch());
  await rig.log.close({ clean: true });
  const { disk, clock } = rig;
  await LogRig.open({ disk, clock, config, cleanShutdown: true });
  assert.equal(disk.openFileCount, 1);
});

test("a segment whose files were closed can still be read and searched by timestamp", async () => {
  const rig = await manySegments();
  await rig.log.sync();
  rig.log.updateHighWatermark(SEGMENT_COUNT);
  assert.equal((await rig.batches()).length, SEGMENT_COUNT);
  for (let offset = 0; offset < SEGMENT_COUNT; offset += 1) {
    const found = await rig.log.offsetForTimestamp(1_000 + offset);
    assert.equal(found?.offset, offset);
  }
  assertFewAreOpen(rig);
});

test("a rolled segment that becomes active again after a truncation keeps its records", async () => {
  const rig = await manySegments();
  await rig.log.sync();
  await rig.log.truncateTo(5);
  rig.stage(batch());
  await rig.turn();
  await rig.log.sync();
  assert.equal((await rig.batches()).length, 6);
  assertFewAreOpen(rig);
});

import assert from "node:assert/strict";
import { test } from "node:test";

import { readRecords } from "@naru/protocol";
import * as fc from "fast-check";

import { LogRig, batch } from "./log.fixture.ts";

const START = 1_767_225_600_000;

// Goal: a timestamp lookup agrees with a full scan.
// Method: query random timestamps in several segments of compressed and uncompressed batches whose
// timestamps are out of order.
test("offsetForTimestamp finds the first record at or after any timestamp", async () => {
  const rig = await LogRig.open({ config: { segmentBytes: 900, indexIntervalBytes: 200 } });
  for (let count = 0; count < 80; count += 1) {
    const timestamp = START + ((count * 37) % 50) * 10;
    const compression = count % 3 === 0 ? "gzip" : "none";
    await rig.append(batch({ records: 1 + (count % 3), timestamp, compression }), {
      leaderEpoch: count,
    });
  }
  assert.ok(rig.log.segmentCount > 5);
  const all = (await rig.batches()).flatMap((each) =>
    readRecords(each).map(({ offset, timestamp }) => ({
      offset,
      timestamp,
      leaderEpoch: each.partitionLeaderEpoch,
    })),
  );
  const times = fc.integer({ min: START - 5, max: START + 600 });
  await fc.assert(
    fc.property(times, async (time) => {
      assert.deepEqual(
        await rig.log.offsetForTimestamp(time),
        all.find(({ timestamp }) => timestamp >= time),
      );
    }),
  );
  const largest = Math.max(...all.map(({ timestamp }) => timestamp));
  assert.deepEqual(
    await rig.log.maxTimestampOffset(),
    all.find(({ timestamp }) => timestamp === largest),
  );
});

test("a timestamp lookup skips records below the log start offset", async () => {
  const rig = await LogRig.open();
  for (let count = 0; count < 5; count += 1)
    await rig.append(batch({ records: 2, timestamp: START + count * 10 }));
  rig.log.updateHighWatermark(10);
  rig.log.raiseLogStartOffset(5);
  assert.equal((await rig.log.offsetForTimestamp(START))?.offset, 5);
});

test("a log that is empty or has no timestamps has no max timestamp offset", async () => {
  const rig = await LogRig.open();
  assert.equal(await rig.log.maxTimestampOffset(), undefined);
  await rig.append(batch({ timestamp: -1 }));
  assert.equal(await rig.log.maxTimestampOffset(), undefined);
  assert.equal(await rig.log.offsetForTimestamp(0), undefined);
});

for (const timestamp of [0, -1]) {
  test(`a log whose only timestamp is ${timestamp} reopens without an index rebuild`, async () => {
    const rig = await LogRig.open();
    await rig.append(batch({ timestamp }));
    await rig.log.close({ clean: true });
    const again = await LogRig.open({ disk: rig.disk, cleanShutdown: true, recoveryPoint: 1 });
    assert.equal(again.log.recovery.indexesRebuilt, 0);
  });
}

for (const [why, config, shape, count] of [
  ["it reaches segment.bytes", { segmentBytes: 300 }, {}, 3],
  ["it reaches segment.ms", { segmentMs: 1000 }, {}, 2],
  ["its index is full", { segmentIndexBytes: 24, indexIntervalBytes: 1 }, { valueBytes: 30 }, 3],
] as const) {
  test(`a segment rolls when ${why}`, async () => {
    const rig = await LogRig.open({ config });
    for (let at = 0; at < count * 3; at += 1)
      await rig.append(batch({ ...shape, timestamp: START + at * 250 }));
    assert.equal(rig.log.segmentCount, count);
  });
}

test("a timestamp lookup fails on a batch that exceeds the decompression limit", async () => {
  const bomb = batch({ timestamp: START, compression: "gzip", valueBytes: 5000 });
  const narrow = await LogRig.open({ decompressedBatchBytesMax: 1024 });
  await narrow.append(bomb.slice());
  await assert.rejects(narrow.log.offsetForTimestamp(START), { code: "MESSAGE_TOO_LARGE" });
  const wide = await LogRig.open();
  await wide.append(bomb);
  assert.equal((await wide.log.offsetForTimestamp(START))?.offset, 0);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { batchesIn } from "@naru/protocol";
import { silentLogger } from "@naru/runtime";
import { batch } from "../log/log.fixture.ts";
import { SavedRecords } from "../log/saved-records.ts";
import { leaderBatches, PartitionRig } from "../partition/partition.fixture.ts";
import { FollowerTruncation } from "./follower-truncation.ts";

const BATCH_BYTES = batch().length;

/** A follower of broker 2 with offsets 0 to 9, of which 0 to 5 are committed. */
async function follower({ savedBatchesMax = 100, isLossAllowed = false, logStartOffset = 0 } = {}) {
  const rig = await PartitionRig.open();
  const { partition, clock, disk } = rig;
  rig.applyMetadata({ leader: 2 });
  const offsets = { highWatermark: 6, logStartOffset };
  await clock.run(partition.appendAsFollower(leaderBatches(0, 10), offsets));
  const lines: string[] = [];
  const checkpoints: number[] = [];
  const bytesMax = savedBatchesMax * BATCH_BYTES;
  const truncation = new FollowerTruncation({
    logger: {
      ...silentLogger,
      info: (line) => lines.push(`info ${line}`),
      error: (line) => lines.push(`error ${line}`),
    },
    savedRecords: new SavedRecords({
      runtime: { disk, clock },
      path: "/data",
      bytesMax,
      retentionMs: 0,
    }),
    shorten: (_, offset, work) => {
      checkpoints.push(offset);
      return work();
    },
    isLossAllowed: () => isLossAllowed,
  });
  const truncate = (offset: number) => clock.run(truncation.truncate(partition, offset));
  const savedOffsets = (): number[] =>
    disk
      .syncedFiles("/data", /\.log$/)
      .flatMap((bytes) => Array.from(batchesIn(bytes), ({ baseOffset }) => baseOffset));
  return { rig, log: partition.log, truncation, truncate, lines, checkpoints, savedOffsets };
}

test("truncating to the log end offset removes only a leader epoch that has no records", async () => {
  const { log, truncate, lines, checkpoints } = await follower();
  log.assignEpochStart(5, 10);
  assert.equal(await truncate(10), undefined);
  assert.deepEqual([log.logEndOffset, log.latestEpoch, lines, checkpoints], [10, 1, [], []]);
});

test("truncated uncommitted records are saved, and the truncation is logged at info level", async () => {
  const { log, truncate, lines, checkpoints, savedOffsets } = await follower();
  assert.equal(await truncate(6), undefined);
  assert.deepEqual([log.logEndOffset, checkpoints, savedOffsets()], [6, [6], [6, 7, 8, 9]]);
  assert.match(lines.join(), /^info orders-0: truncating from offset 10 to 6 .* 6 to 9 are saved/);
});

test("uncommitted records are truncated even if none can be saved", async () => {
  const { log, truncate, lines } = await follower({ savedBatchesMax: 0 });
  assert.deepEqual([await truncate(6), log.logEndOffset], [undefined, 6]);
  assert.match(lines.join(), /No records were saved/);
});

test("committed records that just fit naru.saved.records.max.bytes are saved, and an error is logged", async () => {
  const { log, truncate, lines, savedOffsets } = await follower({ savedBatchesMax: 2 });
  assert.deepEqual([await truncate(4), log.logEndOffset, savedOffsets()], [undefined, 4, [4, 5]]);
  assert.match(lines.join(), /^error .* Offsets 4 to 5 were committed.* 4 to 5 are saved/);
});

test("the log is not truncated if its committed records exceed naru.saved.records.max.bytes", async () => {
  const { log, truncate, checkpoints, savedOffsets } = await follower({ savedBatchesMax: 2 });
  assert.match((await truncate(3))!, /broker 2, lacks the committed offsets 3 to 5, /);
  assert.deepEqual([log.logEndOffset, checkpoints, savedOffsets()], [10, [], []]);
});

test("committed records that are too large to save are truncated if unclean election is allowed", async () => {
  const { log, truncate } = await follower({ savedBatchesMax: 2, isLossAllowed: true });
  assert.deepEqual([await truncate(3), log.logEndOffset], [undefined, 3]);
});

test("records below the log start offset are not saved", async () => {
  const { truncate, savedOffsets } = await follower({ savedBatchesMax: 2, logStartOffset: 4 });
  assert.deepEqual([await truncate(1), savedOffsets()], [undefined, [4, 5]]);
});

test("two concurrent truncations cannot together exceed naru.saved.records.max.bytes", async () => {
  const [first, second] = [await follower({ savedBatchesMax: 2 }), await follower()];
  const results = [first, second].map(({ rig }) => first.truncation.truncate(rig.partition, 4));
  const [, refusal] = await first.rig.clock.run(Promise.all(results));
  assert.match(refusal!, /replication is stopped/);
  assert.deepEqual([first.log.logEndOffset, second.log.logEndOffset], [4, 10]);
});

test("the log is not truncated if saving its records fails with a disk error", async () => {
  const { rig, log, truncate } = await follower();
  const freeSpace = rig.disk.failAt(({ kind }) => kind === "append", "ENOSPC");
  assert.match((await truncate(4))!, /the disk is full/);
  freeSpace();
  rig.disk.failAt(({ kind }) => kind === "append", "EIO");
  await assert.rejects(truncate(4), { code: "EIO" });
  assert.equal(log.logEndOffset, 10);
});

test("restarting the log at a new offset empties it, and lowers its checkpoints to 0", async () => {
  const { rig, log, truncation, checkpoints } = await follower();
  assert.equal(await rig.clock.run(truncation.restart(rig.partition, 50)), undefined);
  assert.deepEqual([log.logStartOffset, log.logEndOffset, checkpoints], [50, 50, [0]]);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { codeOf } from "@naru/protocol";
import { leaderBatches } from "../partition/partition.fixture.ts";
import { FetcherRig } from "./replica-fetcher.fixture.ts";
import type { PartitionResponse } from "./scripted-leader.fixture.ts";

/** Starts a follower that has replicated `endOffset` records of partition 0. */
async function following(endOffset = 3) {
  const rig = await FetcherRig.start();
  rig.leader.endOffset = endOffset;

  const partition = await rig.follow(0);
  await rig.advance(100);
  return { rig, leader: rig.leader, partition, log: partition.log };
}

test("a follower copies the records and the high watermark, and then long polls", async () => {
  const { rig, leader, log } = await following();

  assert.deepEqual([log.logEndOffset, log.highWatermark, leader.session.get(0)], [3, 3, 3]);
  assert.equal(await rig.attemptsPerSecond(), 2);
  assert.deepEqual(rig.lines, []);
});

test("a former leader syncs its log before its first fetch acknowledges the records", async () => {
  const { rig, leader, partition, log } = await following();
  await rig.fetcher.unfollow(partition);
  log.appendAsFollower(leaderBatches(3, 1), { onWritten: () => {} });
  leader.endOffset = 4;
  const syncedOffsets: number[] = [];
  leader.onFetch = () => syncedOffsets.push(log.syncedEndOffset);

  rig.fetcher.follow(partition);
  await rig.advance(100);

  assert.equal(syncedOffsets[0], 4);
});

test("a new partition interrupts the long poll without a warning", async () => {
  const { rig } = await following();

  const { log } = await rig.follow(1);
  await rig.advance(100);

  assert.deepEqual([log.logEndOffset, rig.lines], [3, []]);
});

test("a deleted partition leaves the fetch session, and the last one ends the requests", async () => {
  const { rig, leader, partition } = await following();
  const deleted = await rig.follow(1);
  await rig.advance(100);

  await rig.fetcher.unfollow(deleted);
  leader.overrides.set(1, { errorCode: codeOf("UNKNOWN_TOPIC_ID") });
  assert.equal(await rig.attemptsPerSecond(), 2);
  assert.deepEqual([...leader.session.keys()], [0]);

  await rig.fetcher.unfollow(partition);
  assert.equal(await rig.attemptsPerSecond(), 0);
});

test("a diverged log is truncated", async () => {
  const { rig, leader, log } = await following();

  leader.endOffset = 1;
  await rig.advance(600);

  assert.deepEqual([log.logEndOffset, leader.session.get(0)], [1, 1]);
});

test("a truncation that would discard too many committed records is retried with backoff", async () => {
  const { rig, leader, log } = await following(100);

  leader.endOffset = 1;

  assert.equal(await rig.attemptsPerSecond(), 1);
  assert.equal(log.logEndOffset, 100);
});

test("a follower behind the leader's log start offset restarts its log there", async () => {
  const { rig, leader, log } = await following();

  leader.startOffset = 10;
  leader.endOffset = 12;
  await rig.advance(600);

  assert.deepEqual([log.logStartOffset, log.logEndOffset], [10, 12]);
});

const lastingProblems: Record<string, PartitionResponse> = {
  "stale metadata": { errorCode: codeOf("NOT_LEADER_OR_FOLLOWER") },
  "a missing ACL": { errorCode: codeOf("TOPIC_AUTHORIZATION_FAILED") },
  "an offset that stays out of range": { errorCode: codeOf("OFFSET_OUT_OF_RANGE") },
  "records below the log end offset": { records: leaderBatches(0, 1) },
  "records of a newer leader epoch": { records: leaderBatches(3, 1, 2) },
  "a divergence that truncates nothing": { divergingEpoch: { epoch: 1, endOffset: 3 } },
};

for (const [problem, response] of Object.entries(lastingProblems)) {
  test(`a partition backs off after ${problem}, and recovers`, async () => {
    const { rig, leader, log } = await following();

    leader.overrides.set(0, response);
    assert.equal(await rig.attemptsPerSecond(), 1);
    assert.equal(log.logEndOffset, 3);
    assert.ok(rig.lines.length <= 1);

    leader.overrides.clear();
    leader.endOffset = 5;
    await rig.advance(1_100);
    assert.equal(log.logEndOffset, 5);
    assert.deepEqual(
      Array.from(rig.fetcher.progress, (each) => each.problem),
      [undefined],
    );
  });
}

test("stale metadata is retried within milliseconds, and logged only if it lasts", async () => {
  const rig = await FetcherRig.start();
  rig.leader.overrides.set(0, { errorCode: codeOf("UNKNOWN_LEADER_EPOCH") });
  await rig.follow(0);

  assert.ok((await rig.advance(100)) > 4);
  await rig.advance(29_000);
  assert.equal(rig.lines.length, 0);

  await rig.advance(3_000);
  assert.match(rig.lines.join(), /keeps returning UNKNOWN_LEADER_EPOCH/);
});

test("partitions that fail at different times share their retries, while others replicate", async () => {
  const { rig, leader, log } = await following();
  for (let index = 1; index <= 10; index += 1) {
    leader.overrides.set(index, { errorCode: codeOf("KAFKA_STORAGE_ERROR") });
    await rig.follow(index);
    await rig.advance(70);
  }

  leader.endOffset = 5;

  assert.equal(await rig.attemptsPerSecond(), 3);
  assert.equal(log.logEndOffset, 5);
});

test("a follower with a full disk backs off, and catches up when space returns", async () => {
  const { rig, leader, log } = await following();

  const free = rig.sim.disk.failAt(({ kind }) => kind === "append", "ENOSPC");
  leader.endOffset = 5;
  assert.equal(await rig.attemptsPerSecond(), 1);
  assert.match(rig.lines.join(), /Check this broker's disk/);

  free();
  await rig.advance(2_000);
  assert.equal(log.logEndOffset, 5);
});

test("a replica outside the ISR sends no requests while it exceeds the throttle", async () => {
  const rig = await FetcherRig.start();
  rig.throttledRate = 10;
  rig.leader.overrides.set(0, { records: leaderBatches(0, 3), highWatermark: 100 });

  const { log } = await rig.follow(0, [2]);

  assert.equal(await rig.attemptsPerSecond(), 0);
  assert.equal(log.logEndOffset, 3);
});

test("an evicted fetch session is replaced without a backoff", async () => {
  const { rig, leader, log } = await following();

  leader.endOffset = 5;
  leader.onFetch = ({ sessionId }) => {
    leader.error = sessionId === 0 ? "NONE" : "FETCH_SESSION_ID_NOT_FOUND";
  };
  await rig.advance(600);

  assert.deepEqual([log.logEndOffset, rig.lines], [5, []]);
});

for (const error of ["UNKNOWN_SERVER_ERROR", "FETCH_SESSION_TOPIC_ID_ERROR"] as const) {
  test(`after each ${error}, the fetcher backs off and reconnects`, async () => {
    const { rig, leader } = await following();

    leader.error = error;

    assert.equal(await rig.attemptsPerSecond(), 2);
    assert.equal(rig.lines.length, 1);
  });
}

test("a stopped leader gets one connection attempt per backoff, until the fetcher closes", async () => {
  const { rig } = await following();

  rig.leaderMachine.kill();
  assert.equal(await rig.attemptsPerSecond(), 1);

  await rig.fetcher.close();
  assert.equal(await rig.advance(5_000), 0);
});

test("an in-sync follower replaces a silent connection within replica.lag.time.max.ms", async () => {
  const { rig, leader, log } = await following();
  leader.isSilent = true;
  await rig.advance(1_000);

  leader.isSilent = false;
  leader.endOffset = 5;
  await rig.advance(20_000);

  assert.equal(log.logEndOffset, 5);
});

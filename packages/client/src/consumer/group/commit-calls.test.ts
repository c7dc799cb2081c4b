// Goal: each OffsetCommit error is retried or thrown as in Java's ConsumerCoordinator and
// CommitRequestManager. Comments name the differences.
// Method: a scripted coordinator returns each error once.
import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeOffsetCommitRequest,
  encodeOffsetCommitResponse,
} from "@naru/protocol/messages/offset-commit";
import { intervalsOf, script } from "../../scripted-broker.fixture.ts";
import { startMember } from "./scripted-coordinator.fixture.ts";

const offsets = [{ topic: "t", partition: 0, offset: 5 }];

const retried = [
  "COORDINATOR_LOAD_IN_PROGRESS",
  "COORDINATOR_NOT_AVAILABLE",
  "NOT_COORDINATOR",
  "REQUEST_TIMED_OUT",
  "UNKNOWN_TOPIC_OR_PARTITION",
] as const;

const thrown = [
  "GROUP_AUTHORIZATION_FAILED",
  "TOPIC_AUTHORIZATION_FAILED",
  "OFFSET_METADATA_TOO_LARGE",
  "INVALID_COMMIT_OFFSET_SIZE",
  "UNKNOWN_SERVER_ERROR",
] as const;

for (const [groupProtocol, rebalancing] of [
  // Java throws these errors from commitSync. Naru retries while the member owns the partition.
  ["classic", "REBALANCE_IN_PROGRESS"],
  ["consumer", "STALE_MEMBER_EPOCH"],
] as const) {
  test(`a commit is retried after a transient error, and rejects after any other: ${groupProtocol}`, async () => {
    const { brokers, coordinator, member, owner } = await startMember({ groupProtocol });
    for (const error of [...retried, rebalancing]) {
      coordinator.fail(apis.OffsetCommit, error);
      await brokers.run(member.commit(offsets));
      assert.deepEqual(coordinator.commits.splice(0), ["t-0: 5"], error);
    }
    for (const code of thrown) {
      coordinator.fail(apis.OffsetCommit, code);
      await assert.rejects(brokers.run(member.commit(offsets)), { code, topic: "t", partition: 0 });
    }
    assert.deepEqual([coordinator.commits, owner.events], [[], []]);
  });
}

for (const code of ["UNKNOWN_MEMBER_ID", "ILLEGAL_GENERATION", "FENCED_INSTANCE_ID"] as const) {
  test(`a classic member loses its partitions if its commit fails with ${code}`, async () => {
    const { brokers, coordinator, member, owner, pass } = await startMember();
    coordinator.fail(apis.OffsetCommit, code);
    await assert.rejects(brokers.run(member.commit(offsets)), { code });
    await pass(100);
    assert.equal(owner.events[0], "lost t-0 t-1");
    assert.equal(owner.events[1]!.startsWith("failed"), code === "FENCED_INSTANCE_ID");
  });
}

for (const code of ["UNKNOWN_MEMBER_ID", "FENCED_MEMBER_EPOCH"] as const) {
  test(`a member of the consumer protocol heartbeats at once if its commit fails with ${code}`, async () => {
    const { brokers, coordinator, member, pass } = await startMember({ groupProtocol: "consumer" });
    coordinator.fail(apis.OffsetCommit, code);
    coordinator.heartbeats.length = 0;
    await assert.rejects(brokers.run(member.commit(offsets)), { code });
    await pass(100);
    assert.equal(coordinator.heartbeats.length, 1);
  });
}

/** Starts a member whose commits, by topic id, always fail with this error. */
async function startFailing(error: ErrorName) {
  const rig = await startMember({ defaultApiTimeoutMs: 1_000, retryBackoffMs: 300 });
  const arrivalsMs: number[] = [];
  const partitions = [{ partitionIndex: 0, errorCode: codeOf(error) }];
  rig.brokers.versions.delete(apis.OffsetCommit.key);
  rig.brokers.on(
    apis.OffsetCommit,
    script(decodeOffsetCommitRequest, encodeOffsetCommitResponse, ({ topics }) => {
      arrivalsMs.push(rig.brokers.nowMs);
      return { topics: topics.map(({ name, topicId }) => ({ name, topicId, partitions })) };
    }),
  );
  return { ...rig, arrivalsMs };
}

for (const error of ["REBALANCE_IN_PROGRESS", "UNKNOWN_TOPIC_ID"] as const) {
  test(`${error} is retried after retry.backoff.ms, until default.api.timeout.ms`, async () => {
    const { brokers, member, arrivalsMs } = await startFailing(error);
    const expected = { code: "TIMED_OUT", message: new RegExp(`1000 ms.* t-0 .*${error}`) };
    await assert.rejects(brokers.run(member.commit(offsets)), expected);
    // Rounding down removes the network latency.
    assert.deepEqual(
      intervalsOf(arrivalsMs).map((ms) => ms - (ms % 50)),
      [300, 300, 300],
    );
  });
}

test("UNKNOWN_TOPIC_ID is not retried if the topic was recreated", async () => {
  const { brokers, member, arrivalsMs } = await startFailing("UNKNOWN_TOPIC_ID");
  brokers.topics.set("t", { leaders: [1, 1], topicId: "AAAAAAAAAAAAAAAAAAAAAw" });
  await assert.rejects(brokers.run(member.commit(offsets)), { code: "UNKNOWN_TOPIC_ID" });
  assert.equal(arrivalsMs.length, 1);
});

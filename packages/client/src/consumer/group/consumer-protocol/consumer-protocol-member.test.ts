import assert from "node:assert/strict";
import { test } from "node:test";
import { apis } from "@naru/protocol";
import { startMember } from "../scripted-coordinator.fixture.ts";

const consumer = { groupProtocol: "consumer" } as const;

test("a member acknowledges its assignment immediately, and leaves with epoch -1, or -2 if static", async () => {
  for (const [options, epoch] of [
    [{}, -1],
    [{ groupInstanceId: "one" }, -2],
  ] as const) {
    const { brokers, coordinator, owner, member } = await startMember({ ...consumer, ...options });
    const [join, acknowledgement] = coordinator.heartbeats;
    assert.equal(join?.memberEpoch, 0);
    assert.deepEqual(acknowledgement?.topicPartitions?.[0]?.partitions, [0, 1]);
    await brokers.run(member.leave({ timeoutMs: 10_000, reason: "a test" }));
    assert.deepEqual(owner.events, ["revoked t-0 t-1"]);
    assert.equal(coordinator.heartbeats.at(-1)?.memberEpoch, epoch);
  }
});

test("a fenced member loses its partitions and joins again", async () => {
  const { coordinator, owner, pass } = await startMember(consumer);
  coordinator.fail(apis.ConsumerGroupHeartbeat, "FENCED_MEMBER_EPOCH");
  await pass(6_000);
  assert.deepEqual(owner.events, ["lost t-0 t-1", "assigned t-0 t-1"]);
});

test("a static member retries while another member still holds its instance id", async () => {
  const { brokers, coordinator, owner, member, pass } = await startMember(consumer);
  await brokers.run(member.leave({ timeoutMs: 10_000, reason: "a test" }));
  const held = Array.from({ length: 5 }, () => "UNRELEASED_INSTANCE_ID" as const);
  coordinator.fail(apis.ConsumerGroupHeartbeat, ...held);
  member.start();
  await pass(3_000);
  assert.deepEqual(owner.events, ["revoked t-0 t-1"]);
  await pass(3_000);
  assert.deepEqual(owner.events, ["revoked t-0 t-1", "assigned t-0 t-1"]);
});

test("a commit with a stale epoch triggers a heartbeat and is retried", async () => {
  const { brokers, coordinator, member } = await startMember(consumer);
  coordinator.fail(apis.OffsetCommit, "STALE_MEMBER_EPOCH");
  const heartbeatCount = coordinator.heartbeats.length;
  await brokers.run(member.commit([{ topic: "t", partition: 0, offset: 5 }]));
  assert.deepEqual(coordinator.commits, ["t-0: 5"]);
  assert.equal(coordinator.heartbeats.length, heartbeatCount + 1);
});

test("a heartbeat that is lost in a disconnect is retried without losing partitions", async () => {
  const { coordinator, owner, pass } = await startMember(consumer);
  coordinator.fail(apis.ConsumerGroupHeartbeat, "hang-up");
  await pass(6_000);
  assert.deepEqual(owner.events, []);
  assert.equal(coordinator.heartbeats.at(-1)?.memberEpoch, 1);
});

test("a member that leaves before its first heartbeat response still sends a leave heartbeat", async () => {
  const { brokers, coordinator, member, pass } = await startMember(consumer);
  await brokers.run(member.leave({ timeoutMs: 10_000, reason: "a test" }));
  coordinator.fail(apis.ConsumerGroupHeartbeat, "silent");
  member.start();
  await pass(100);
  assert.equal(coordinator.heartbeats.at(-1)?.memberEpoch, 0);
  await brokers.run(member.leave({ timeoutMs: 10_000, reason: "a test" }));
  assert.equal(coordinator.heartbeats.at(-1)?.memberEpoch, -1);
});

test("a heartbeat response that arrives after the member has left is ignored", async () => {
  const { brokers, coordinator, member, pass } = await startMember(consumer);
  await pass(3_990);
  const heartbeatCount = coordinator.heartbeats.length;
  while (coordinator.heartbeats.length === heartbeatCount) await pass(0.01);
  await brokers.run(member.leave({ timeoutMs: 10_000, reason: "a test" }));
  await pass(100);
  assert.equal(member.metadata.generationId, -1);
});

test("a member fails if its owner cannot take an assignment", async () => {
  const { coordinator, owner, pass } = await startMember(consumer);
  owner.partitionsAssigned = () => Promise.reject(new Error("no memory"));
  coordinator.fail(apis.ConsumerGroupHeartbeat, "FENCED_MEMBER_EPOCH");
  await pass(6_000);
  assert.equal(owner.events.at(-1), "failed: no memory");
});

test("enforceRebalance has no effect, because only the coordinator starts a rebalance", async () => {
  const { coordinator, owner, member, pass } = await startMember(consumer);
  coordinator.heartbeats.length = 0;
  member.enforceRebalance("a test");
  await pass(100);
  assert.deepEqual([coordinator.heartbeats, owner.events], [[], []]);
});

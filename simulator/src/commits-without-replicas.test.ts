import assert from "node:assert/strict";
import { test } from "node:test";
import { openConnection } from "@naru/connection";
import { errorByCode } from "@naru/protocol";
import { consumerGroupHeartbeatCall } from "@naru/protocol/messages/consumer-group-heartbeat";
import * as heartbeats from "@naru/protocol/messages/consumer-group-heartbeat";
import { joinGroupCall } from "@naru/protocol/messages/join-group";
import { offsetCommitCall } from "@naru/protocol/messages/offset-commit";
import { BROKERS, SimulatedCluster } from "./simulated-cluster.ts";

test("with the coordinator's followers down, a commit times out but persists, the next fails, and heartbeats succeed", async () => {
  const cluster = new SimulatedCluster(1, {
    config: { "offsets.topic.num.partitions": 1, "offsets.commit.timeout.ms": 1_000 },
  });
  await cluster.run(async () => {
    await cluster.startAll();
    const { admin, connection, host } = await connectToCoordinator(cluster);
    const join = {
      memberId: "m",
      memberEpoch: 0,
      rebalanceTimeoutMs: 60_000,
      subscribedTopicNames: ["t"],
      topicPartitions: [],
    };
    const { memberEpoch } = await connection.request(consumerGroupHeartbeatCall, {
      ...join,
      groupId: "readers",
    });
    const member = { groupId: "readers", memberId: "m", memberEpoch };
    const beat = async (request: heartbeats.ConsumerGroupHeartbeatRequestDraft): Promise<string> =>
      errorByCode((await connection.request(consumerGroupHeartbeatCall, request)).errorCode);
    const commit = async (committedOffset: number): Promise<string> => {
      const topics = [
        { name: "t", partitions: [{ partitionIndex: 0, committedOffset, committedMetadata: "" }] },
      ];
      const response = await connection.request(
        offsetCommitCall,
        { ...member, generationIdOrMemberEpoch: memberEpoch, topics },
        { version: 9 },
      );
      return errorByCode(response.topics[0]!.partitions[0]!.errorCode);
    };

    for (const name of BROKERS) if (name !== host) cluster.losePower(name);
    assert.equal(await commit(1), "COORDINATOR_NOT_AVAILABLE");
    assert.equal(await beat(member), "NONE");
    // The followers are fenced during this wait.
    await cluster.sim.clock.after(12_000);
    assert.equal(await commit(2), "COORDINATOR_NOT_AVAILABLE");
    assert.equal(await beat({ ...join, groupId: "others" }), "COORDINATOR_NOT_AVAILABLE");
    assert.equal(await beat(member), "NONE");
    await cluster.startAll();
    assert.equal((await admin.listConsumerGroupOffsets("readers"))[0]?.offset, 1);
  });
});

test("a new classic member gets its member ID while another group's record awaits replication", async () => {
  const cluster = new SimulatedCluster(1, {
    config: { "offsets.topic.num.partitions": 1, "offsets.commit.timeout.ms": 1_000 },
  });
  await cluster.run(async () => {
    await cluster.startAll();
    const { connection, host } = await connectToCoordinator(cluster);
    const join = async (groupId: string): Promise<string> => {
      const response = await connection.request(joinGroupCall, {
        groupId,
        memberId: "",
        sessionTimeoutMs: 45_000,
        rebalanceTimeoutMs: 60_000,
        protocolType: "consumer",
        protocols: [{ name: "range", metadata: new Uint8Array() }],
      });
      return errorByCode(response.errorCode);
    };
    assert.equal(await join("readers"), "MEMBER_ID_REQUIRED");

    for (const name of BROKERS) if (name !== host) cluster.losePower(name);
    // Creating a group writes a record, which cannot become durable now.
    assert.equal(await join("others"), "COORDINATOR_NOT_AVAILABLE");

    assert.equal(await join("readers"), "MEMBER_ID_REQUIRED");
  });
});

/** Creates the topic `t` and the offsets topic, and connects to the leader of the latter. */
async function connectToCoordinator(cluster: SimulatedCluster) {
  const admin = cluster.kafka("app").admin();
  await admin.createTopic({ name: "t", replicationFactor: 3 });
  await admin.listConsumerGroupOffsets("readers");
  const { partitions } = await admin.describeTopic("__consumer_offsets");

  const host = `b${partitions[0]?.leader}`;
  const options = {
    runtime: cluster.machine("app"),
    clientId: "app",
    connectTimeoutMs: 2_000,
    requestTimeoutMs: 2_000,
  };
  return { admin, host, connection: await openConnection({ host, port: 9092 }, options) };
}

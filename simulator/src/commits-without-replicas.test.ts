import assert from "node:assert/strict";
import { test } from "node:test";
import { openConnection } from "@naru/connection";
import { errorByCode } from "@naru/protocol";
import { consumerGroupHeartbeatCall } from "@naru/protocol/messages/consumer-group-heartbeat";
import * as heartbeats from "@naru/protocol/messages/consumer-group-heartbeat";
import { offsetCommitCall } from "@naru/protocol/messages/offset-commit";
import { BROKERS, SimulatedCluster } from "./simulated-cluster.ts";

test("with the coordinator's followers down, a commit times out but persists, the next fails, and heartbeats succeed", async () => {
  const cluster = new SimulatedCluster(1, {
    config: { "offsets.topic.num.partitions": 1, "offsets.commit.timeout.ms": 1_000 },
  });
  await cluster.run(async () => {
    await cluster.startAll();
    const kafka = cluster.kafka("app");
    await kafka.admin().createTopic({ name: "t", replicationFactor: 3 });
    await kafka.admin().listConsumerGroupOffsets("readers");
    const { partitions } = await kafka.admin().describeTopic("__consumer_offsets");
    const host = `b${partitions[0]?.leader}`;
    const options = {
      runtime: cluster.machine("app"),
      clientId: "app",
      connectTimeoutMs: 2_000,
      requestTimeoutMs: 2_000,
    };
    const connection = await openConnection({ host, port: 9092 }, options);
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
    assert.equal((await kafka.admin().listConsumerGroupOffsets("readers"))[0]?.offset, 1);
  });
});

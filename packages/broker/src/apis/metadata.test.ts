import assert from "node:assert/strict";
import { test } from "node:test";

import { ZERO_UUID } from "@naru/protocol";
import { metadataCall, type MetadataRequestDraft } from "@naru/protocol/messages/metadata";

import {
  call,
  testBroker,
  topicId,
  withBroker,
  withTopic,
  type TestBroker,
} from "./api.fixture.ts";
import { metadataApi } from "./metadata.ts";

const versions = Array.from({ length: 14 }, (_, version) => version);

function brokerWithTopics(
  responses: Parameters<typeof testBroker>[0] = { CreateTopics: () => ({ topics: [] }) },
): TestBroker {
  const broker = testBroker(responses);
  broker.metadata = withTopic(broker.metadata, "orders", [{}, {}]);
  broker.metadata = withTopic(broker.metadata, "__consumer_offsets", [{}]);
  return broker;
}

function named(...names: string[]) {
  return names.map((name) => ({ topicId: ZERO_UUID, name }));
}

async function send(broker: TestBroker, version: number, request: MetadataRequestDraft) {
  // allowAutoTopicCreation defaults to true in versions below 4, which lack the field.
  return call(metadataApi(broker), metadataCall, { version, request });
}

for (const version of versions) {
  test(`version ${version} returns brokers, topics and leaders`, async () => {
    const response = await send(brokerWithTopics(), version, { topics: named("orders") });
    assert.deepEqual(
      response.brokers.map(({ nodeId, host, port }) => [nodeId, host, port]),
      [[1, "host1", 9_091]],
    );
    if (version >= 1) assert.equal(response.controllerId, 1);
    if (version >= 2) assert.equal(response.clusterId, "test-cluster");
    const [topic] = response.topics;
    assert.equal(topic?.name, "orders");
    assert.equal(topic.topicId, version >= 10 ? topicId("o") : ZERO_UUID);
    assert.deepEqual(
      topic.partitions.map((partition) => [
        partition.partitionIndex,
        partition.errorCode,
        partition.leaderId,
        partition.leaderEpoch,
        partition.replicaNodes,
        partition.isrNodes,
      ]),
      [0, 1].map((index) => [index, 0, 1, version >= 7 ? 3 : -1, [1], [1]]),
    );
  });
}

test("all topics are selected by an empty topic list in version 0, and by null in later versions", async () => {
  const broker = brokerWithTopics();
  const all = ["__consumer_offsets", "orders"];
  const names = async (version: number, topics: [] | null) =>
    (await send(broker, version, { topics })).topics.map(({ name }) => name);
  assert.deepEqual(await names(0, []), all);
  assert.deepEqual(await names(1, []), []);
  assert.deepEqual(await names(1, null), all);
  assert.deepEqual(await names(13, null), all);
});

test("internal topics are marked", async () => {
  const response = await send(brokerWithTopics(), 12, { topics: null });
  assert.deepEqual(
    response.topics.map(({ isInternal }) => isInternal),
    [true, false],
  );
});

test("topics can be requested by id", async () => {
  const topics = [topicId("o"), topicId("u")].map((id) => ({ topicId: id, name: null }));
  const response = await send(brokerWithTopics(), 12, { topics });
  assert.deepEqual(
    response.topics.map(({ name, errorCode }) => [name, errorCode]),
    [
      ["orders", 0],
      [null, 100],
    ],
  );
});

test("a topic id in the request is rejected before version 12", async () => {
  const topics = [{ topicId: topicId("o"), name: "orders" }];
  const response = await send(brokerWithTopics(), 10, { topics });
  assert.deepEqual(
    response.topics.map(({ errorCode }) => errorCode),
    [42],
  );
});

for (const name of ["", ".", "..", "a/b", "a b", "ü", "x".repeat(250)]) {
  test(`a topic cannot be named ${JSON.stringify(name.slice(0, 9))}`, async () => {
    const broker = brokerWithTopics();
    const response = await send(broker, 9, { topics: named(name), allowAutoTopicCreation: true });
    assert.equal(response.topics[0]?.errorCode, 17);
    assert.deepEqual(broker.calls, []);
  });
}

test("an unknown topic is reported as unknown, and repeated requests create it only once", async () => {
  let created: (response: unknown) => void = () => {};
  const broker = brokerWithTopics({
    CreateTopics: () =>
      new Promise((resolve) => {
        created = resolve;
      }),
  });
  broker.settings.set("num.partitions", "3");
  const api = metadataApi(broker);
  const request = { topics: named("new"), allowAutoTopicCreation: true };
  for (let times = 0; times < 2; times += 1) {
    const response = await call(api, metadataCall, { version: 12, request });
    assert.equal(response.topics[0]?.errorCode, 3);
  }
  assert.equal(broker.calls.length, 1);
  assert.match(broker.calls[0]!, /"name":"new","numPartitions":3,"replicationFactor":-1/);

  created({ topics: [{ errorCode: 0, errorMessage: null }] });
  for (let turns = 0; turns < 5; turns += 1) await Promise.resolve();
  await call(api, metadataCall, { version: 12, request });
  assert.equal(broker.calls.length, 2, "creation is retried if the topic is still missing");
});

test("the offsets and transaction state topics are auto-created with their own settings", async () => {
  const broker = testBroker({ createTopics: () => ({ topics: [{}] }) });
  broker.settings.set("offsets.topic.num.partitions", "7");
  const topics = [...named("__consumer_offsets"), ...named("__transaction_state")];
  await send(broker, 12, { topics, allowAutoTopicCreation: true });
  const [offsets = "", transactions = ""] = broker.calls;
  assert.match(
    offsets,
    /"__consumer_offsets","numPartitions":7,.*"cleanup.policy","value":"compact"/,
  );
  assert.match(transactions, /"__transaction_state","numPartitions":50,.*"min.insync.replicas"/);
});

test("auto-creation is skipped if the client or the config disables it, and for __share_group_state", async () => {
  const broker = brokerWithTopics();
  await send(broker, 12, { topics: named("new"), allowAutoTopicCreation: false });
  await send(broker, 12, { topics: named("__share_group_state"), allowAutoTopicCreation: true });
  broker.settings.set("auto.create.topics.enable", "false");
  const response = await send(broker, 12, { topics: named("new"), allowAutoTopicCreation: true });
  assert.equal(response.topics[0]?.errorCode, 3);
  assert.deepEqual(broker.calls, []);
});

test("a fenced broker is omitted, and its replicas are offline", async () => {
  const broker = testBroker();
  broker.metadata = withBroker(broker.metadata, { id: 2, fenced: true });
  broker.metadata = withTopic(broker.metadata, "orders", [{ replicas: [1, 2], isr: [1] }]);
  const response = await send(broker, 9, { topics: null });
  assert.equal(response.brokers.length, 1);
  const [partition] = response.topics[0]!.partitions;
  assert.deepEqual(partition?.replicaNodes, [1, 2]);
  assert.deepEqual(partition.offlineReplicas, [2]);
  assert.equal(partition.errorCode, 0);

  const old = await send(broker, 0, { topics: [] });
  assert.deepEqual(old.topics[0]!.partitions[0]?.replicaNodes, [1]);
  assert.equal(old.topics[0]!.partitions[0]?.errorCode, 9, "REPLICA_NOT_AVAILABLE");
});

test("a partition without a leader has the error LEADER_NOT_AVAILABLE", async () => {
  const broker = testBroker();
  broker.metadata = withTopic(broker.metadata, "orders", [{ leader: -1 }]);
  const response = await send(broker, 9, { topics: null });
  assert.equal(response.topics[0]!.partitions[0]?.errorCode, 5);
  assert.equal(response.topics[0]!.partitions[0]?.leaderId, -1);
});

test("authorized operations are returned on request", async () => {
  const broker = brokerWithTopics();
  const response = await send(broker, 9, {
    topics: named("orders"),
    includeClusterAuthorizedOperations: true,
    includeTopicAuthorizedOperations: true,
  });
  assert.equal(response.clusterAuthorizedOperations, 8_096);
  assert.equal(response.topics[0]?.topicAuthorizedOperations, 3_576);
  const plain = await send(broker, 9, { topics: named("orders") });
  assert.equal(plain.clusterAuthorizedOperations, -2_147_483_648);
  assert.equal(plain.topics[0]?.topicAuthorizedOperations, -2_147_483_648);
});

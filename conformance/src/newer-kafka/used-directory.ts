import assert from "node:assert/strict";
import { Kafka } from "@naru/client";
import { newerKafkaVersion } from "@naru/harness/apache-kafka/installation";
import { startKafka } from "@naru/harness/apache-kafka/server";
import { startNaru } from "@naru/harness/brokers/naru";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { WireConnection } from "@naru/harness/wire/connection";
import { streamsGroupHeartbeatCall } from "@naru/protocol/messages/streams-group-heartbeat";
import { silentLogger } from "@naru/runtime";

const topic = "orders";
const settings = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "allow.everyone.if.no.acl.found": "true",
  // Every node writes snapshots, which the next node must read.
  "metadata.log.max.record.bytes.between.snapshots": "1000",
};

/** Runs Kafka, Naru and Kafka again on a directory with Kafka's default format. */
export async function moveUsedDirectory(directory: string): Promise<void> {
  const options = { directory, settings, version: newerKafkaVersion, format: [] };
  for (const [round, start] of [startKafka, startNaru, startKafka].entries()) {
    await using broker = await start(options);
    {
      await using kafka = new Kafka({ bootstrapServers: broker.bootstrap, logger: silentLogger });
      if (round === 0) await createResources(kafka);
      await writeTransactions(kafka, round);
      if (round === 0) await joinStreamsGroup(broker);
      await checkContents(kafka, round);
      if (start === startKafka) {
        const groups = await kafka.admin().listGroups();
        assert.equal(groups.find(({ groupId }) => groupId === "app")?.type, "streams");
      }
    }
    await (round < 2 ? broker.stop() : broker.kill());
  }
}

async function createResources(kafka: Kafka): Promise<void> {
  const admin = kafka.admin();
  await admin.createTopics([{ name: topic }, { name: "secret" }]);
  const acl = {
    resourceType: "topic",
    patternType: "literal",
    principal: "User:*",
    operation: "all",
  } as const;
  await admin.createAcls([
    { ...acl, resourceName: topic, host: "127.0.0.0/8", permissionType: "allow" },
    { ...acl, resourceName: topic, host: "10.0.0.0/8", permissionType: "deny" },
    { ...acl, resourceName: "secret", host: "*", permissionType: "allow" },
    { ...acl, resourceName: "secret", host: "127.0.0.0/8", permissionType: "deny" },
  ]);
}

async function writeTransactions(kafka: Kafka, round: number): Promise<void> {
  const producer = kafka.producer({ transactionalId: "writer" });
  await assert.rejects(
    producer.transaction(async (transaction) => {
      await transaction.send({ topic, value: "aborted" });
      throw new Error("abort");
    }),
    /abort/,
  );
  await producer.transaction((transaction) => transaction.send({ topic, value: `turn ${round}` }));
  await kafka
    .admin()
    .alterConsumerGroupOffsets(`group ${round}`, [{ topic, partition: 0, offset: round + 1 }]);
}

async function joinStreamsGroup(broker: RunningBroker): Promise<void> {
  using wire = await WireConnection.open(broker);
  const subtopology = {
    subtopologyId: "0",
    sourceTopics: [topic],
    sourceTopicRegex: [],
    stateChangelogTopics: [],
    repartitionSinkTopics: [],
    repartitionSourceTopics: [],
    copartitionGroups: [],
  };
  const { errorCode, errorMessage } = await wire.response(streamsGroupHeartbeatCall, 0, {
    groupId: "app",
    memberId: "m",
    memberEpoch: 0,
    endpointInformationEpoch: 0,
    rebalanceTimeoutMs: 30_000,
    processId: "p",
    topology: { epoch: 0, subtopologies: [subtopology] },
    activeTasks: [],
    standbyTasks: [],
    warmupTasks: [],
  });
  assert.equal(errorCode, 0, errorMessage ?? undefined);
}

async function checkContents(kafka: Kafka, round: number): Promise<void> {
  const rounds = Array.from({ length: round + 1 }, (_, each) => each);
  await using consumer = kafka.consumer({
    topics: [topic],
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
  });
  const values = [];
  for await (const { value } of consumer.records()) {
    if (values.push(String(value)) === rounds.length) break;
  }
  assert.deepEqual(
    values,
    rounds.map((each) => `turn ${each}`),
  );
  for (const each of rounds) {
    const offsets = await kafka.admin().listConsumerGroupOffsets(`group ${each}`);
    assert.deepEqual(
      offsets.map(({ offset }) => offset),
      [each + 1],
    );
  }
  await assert.rejects(kafka.admin().describeTopic("secret"), {
    code: "TOPIC_AUTHORIZATION_FAILED",
  });
}

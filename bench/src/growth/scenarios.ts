import * as fs from "node:fs";
import { until } from "@naru/harness/waiting";
import { calls } from "@naru/harness/wire/calls";
import { WireConnection } from "@naru/harness/wire/connection";
import { batchOf, errorName, readAll, textRecord } from "@naru/harness/wire/topic";
import { STEP_LIMIT_MS, type GrowingBroker } from "./growing-broker.ts";

/** A workload on `size` resources of one kind, such as partitions, divided into measured steps. */
export interface Scenario {
  readonly name: string;
  /** The base size N. The scenario also runs at 10 N. */
  readonly size: number;
  run(broker: GrowingBroker, size: number): Promise<void>;
}

const CONNECTION_COUNT = 50;
/**
 * Exceeds the default `segment.ms`, so a current record rolls a segment whose records are this old.
 */
const OLD_MS = 8 * 86_400_000;
const configs = { "retention.ms": "-1" };
const frequentRetention = { "log.retention.check.interval.ms": "1000" };

export const scenarios: readonly Scenario[] = [
  { name: "partitions", size: 1_000, run: partitions },
  { name: "topics", size: 270, run: topics },
  { name: "groups", size: 10_000, run: groups },
  { name: "producer entries", size: 100_000, run: producers },
  { name: "segments", size: 500, run: segments },
  { name: "share groups", size: 100, run: shareGroups },
];

async function partitions(broker: GrowingBroker, size: number): Promise<void> {
  const numPartitions = 500;
  const names = range(size / numPartitions).map((index) => `topic-${index}`);
  const admin = broker.kafka.admin();
  const sendToAll = async (timestamp: number): Promise<void> => {
    using connection = await WireConnection.open(broker.process);
    for (const name of names) await send(connection, { name, numPartitions }, batchAt(timestamp));
  };
  await broker.step("create", async () => {
    for (const name of names) await admin.createTopic({ name, numPartitions, configs });
  });
  await broker.step("produce", () => sendToAll(Date.now() - OLD_MS));
  await broker.step("roll", () => sendToAll(Date.now()));
  await broker.restart(frequentRetention);
  await broker.step("retention", () => expire(broker, names, { numPartitions, baseOffset: 1 }));
  await broker.step("delete", () => admin.deleteTopics(names));
}

async function topics(broker: GrowingBroker, size: number): Promise<void> {
  const names = range(size).map((index) => `tenant.${index}.orders`);
  const admin = broker.kafka.admin();
  await broker.step("create", () => admin.createTopics(names.map((name) => ({ name }))));
  await broker.step("list", () => admin.listTopics());
  await broker.step("delete", () => admin.deleteTopics(names));
}

async function groups(broker: GrowingBroker, size: number): Promise<void> {
  const admin = broker.kafka.admin();
  await admin.createTopics(["kept", "read", "unread"].map((name) => ({ name })));
  await admin.listConsumerGroupOffsets("creates-the-offsets-topic");
  /** Waits until the last 200 groups, which cover all offsets partitions, have `count` offsets. */
  const untilOffsetCount = async (count: number): Promise<void> => {
    for (const index of range(size).slice(-200)) {
      await until(`${count} offsets`, STEP_LIMIT_MS, async () => {
        const offsets = await admin.listConsumerGroupOffsets(`group-${index}`);
        return offsets.length === count || undefined;
      });
    }
  };
  const offsets = [{ partitionIndex: 0, committedOffset: 0, committedMetadata: "" }];
  await broker.step("commit", () =>
    onConnections(broker, size, async (connection, index) => {
      const response = await connection.response(calls.offsetCommit, 2, {
        groupId: `group-${index}`,
        memberId: "",
        retentionTimeMs: 1,
        topics: ["kept", "read"].map((name) => ({ name, partitions: offsets })),
      });
      check(response.topics[0]!.partitions);
    }),
  );
  await broker.step("delete another topic", () => admin.deleteTopic("unread"));
  await broker.step("delete their topic", async () => {
    await admin.deleteTopic("read");
    await untilOffsetCount(1);
  });
  const expiry = { "offsets.retention.check.interval.ms": "10000" };
  await broker.restart(expiry, () => untilOffsetCount(1));
  await broker.step("expire", () => untilOffsetCount(0));
}

async function producers(broker: GrowingBroker, size: number): Promise<void> {
  const topic = { name: "orders", numPartitions: 5, configs };
  await broker.kafka.admin().createTopic(topic);
  const records = [textRecord(null, "1", Date.now() - OLD_MS)];
  await broker.step("produce", () =>
    onConnections(broker, size / topic.numPartitions, (connection, producerId) =>
      send(connection, topic, batchOf(records, { producerId, producerEpoch: 0, baseSequence: 0 })),
    ),
  );
  using connection = await WireConnection.open(broker.process);
  const first = { ...topic, numPartitions: 1 };
  await broker.step("roll 1 of 5 partitions", () => send(connection, first, batchAt(Date.now())));
  await broker.restart();
}

async function segments(broker: GrowingBroker, size: number): Promise<void> {
  const topic = { name: "orders", numPartitions: 1, configs: { ...configs, "segment.ms": "1" } };
  await broker.kafka.admin().createTopic(topic);
  await broker.step("roll", async () => {
    using connection = await WireConnection.open(broker.process);
    for (const index of range(size)) await send(connection, topic, batchAt(1 + 10 * index));
  });
  await broker.restart(frequentRetention);
  using connection = await WireConnection.open(broker.process);
  await broker.step("read", () => readAll(connection, { topic: topic.name, partition: 0 }));
  const last = { numPartitions: 1, baseOffset: size - 1 };
  await broker.step("retention", () => expire(broker, [topic.name], last));
}

async function shareGroups(broker: GrowingBroker, size: number): Promise<void> {
  const { kafka } = broker;
  const admin = kafka.admin();
  await admin.createTopic({ name: "jobs" });
  await kafka.producer().send({ topic: "jobs", value: "1" });
  const ids = range(size).map((index) => `group-${index}`);
  const set = { "share.auto.offset.reset": "earliest" };
  await admin.incrementalAlterConfigs(ids.map((name) => ({ type: "group", name, set })));
  await broker.step("join and consume", () =>
    onConnections(broker, size, async (_, index) => {
      await using consumer = kafka.shareConsumer({
        groupId: ids[index]!,
        topics: ["jobs"],
        shareAcknowledgementMode: "implicit",
      });
      const records = consumer[Symbol.asyncIterator]();
      await records.next();
      await records.return?.(undefined);
    }),
  );
  await broker.restart();
  await broker.step("delete", () => admin.deleteShareGroups(ids));
}

/** Expires all records, and waits until each partition has deleted the segment at `baseOffset`. */
async function expire(
  { kafka, process }: GrowingBroker,
  names: readonly string[],
  { numPartitions, baseOffset }: { numPartitions: number; baseOffset: number },
): Promise<void> {
  const set = { "retention.ms": "1" };
  await kafka.admin().incrementalAlterConfigs(names.map((name) => ({ type: "topic", name, set })));
  const file = `${String(baseOffset).padStart(20, "0")}.log`;
  for (const name of names) {
    for (const index of range(numPartitions)) {
      const path = `${process.directory}/${name}-${index}/${file}`;
      await until("retention", STEP_LIMIT_MS, () => !fs.existsSync(path) || undefined);
    }
  }
}

/** Runs `work` for each index below `count`, with one call in progress on each connection. */
async function onConnections(
  broker: GrowingBroker,
  count: number,
  work: (connection: WireConnection, index: number) => Promise<void>,
): Promise<void> {
  const indexes = range(count).values();
  const workers = range(CONNECTION_COUNT).map(async () => {
    using connection = await WireConnection.open(broker.process);
    for (const index of indexes) await work(connection, index);
  });
  await Promise.all(workers);
}

/** Sends a batch to each partition of a topic, in one request. */
async function send(
  connection: WireConnection,
  { name, numPartitions }: { name: string; numPartitions: number },
  records: Uint8Array,
): Promise<void> {
  const partitionData = range(numPartitions).map((index) => ({ index, records }));
  const request = { acks: -1, timeoutMs: STEP_LIMIT_MS, topicData: [{ name, partitionData }] };
  const { responses } = await connection.response(calls.produce, 9, request);
  check(responses[0]!.partitionResponses);
}

function check(results: readonly { errorCode: number }[]): void {
  const failed = results.find(({ errorCode }) => errorCode !== 0);
  if (failed !== undefined)
    throw new Error(`A request failed with ${errorName(failed.errorCode)}.`);
}

function batchAt(timestamp: number): Uint8Array {
  return batchOf([textRecord(null, "1", timestamp)]);
}

function range(length: number): number[] {
  return Array.from({ length }, (_, index) => index);
}

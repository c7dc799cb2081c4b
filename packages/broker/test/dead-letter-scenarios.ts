// Scenarios for the dead-letter topics of share groups. They run on Naru in virtual time, and in
// the conformance suite "share-dead-letters" on both Naru and Apache Kafka.
import assert from "node:assert/strict";
import type { Kafka, NewTopic } from "@naru/client";
import { growTopic } from "@naru/harness/grow-topic";
import { take, type ShareQueue, type ShareScenario } from "@naru/harness/share-queue";

export const DLQ_TOPIC_KEY = "errors.deadletterqueue.topic.name";
const DLQ_COPY_KEY = "errors.deadletterqueue.copy.record.enable";
export const DLQ_ENABLE_KEY = "errors.deadletterqueue.group.enable";
const REJECTED = "Offset rejected by client.";
const EXHAUSTED = "Offset delivery count exceeded the threshold.";

/** Creates the dead-letter topic `dlq.<name>`, and then the queue, whose group copies records. */
export async function createQueue(
  queue: ShareQueue,
  values: readonly string[],
  options: { topic?: Partial<NewTopic>; group?: Record<string, string> } = {},
): Promise<void> {
  const topic = {
    name: `dlq.${queue.name}`,
    configs: { [DLQ_ENABLE_KEY]: "true" },
    ...options.topic,
  };
  await queue.kafka.admin().createTopic(topic);
  await queue.create(values, {
    [DLQ_TOPIC_KEY]: topic.name,
    [DLQ_COPY_KEY]: "true",
    ...options.group,
  });
}

/** Rejects the next records, and leaves the group. */
export async function reject(queue: ShareQueue, count: number): Promise<void> {
  await using consumer = queue.explicitConsumer({ shareAcquireMode: "batch_optimized" });
  await consumer.reject(await take(consumer, count));
}

/** Returns all records of a topic as `partition key=value header|header|...`. */
export async function deadLetters(
  { name, kafka }: ShareQueue,
  topic = `dlq.${name}`,
): Promise<string[]> {
  const [described] = await kafka.admin().describeTopics([topic]);
  const partitions = described!.partitions.map(({ partition }) => ({ topic, partition }));
  const endOffsets = await kafka.admin().listOffsets(partitions);
  const count = endOffsets.reduce((sum, { offset }) => sum + offset, 0);
  await using consumer = kafka.consumer({ autoOffsetReset: "earliest" });
  await consumer.assign(partitions);
  const lines: string[] = [];
  while (lines.length < count) {
    for (const { partition, key, value, headers } of await consumer.poll()) {
      const texts = Array.from(
        headers,
        ([header, bytes]) => `${header}=${Buffer.from(bytes!).toString()}`,
      );
      lines.push(`${partition} ${String(key)}=${String(value)} ${texts.join("|")}`);
    }
  }
  return lines.toSorted();
}

/** Returns a line of `deadLetters`. `recordText` is its partition, key and value. */
export function deadLetterLine(
  { name }: ShareQueue,
  recordText: string,
  { partition = 0, offset = 0, count = 1, message = REJECTED } = {},
): string {
  const headers = { topic: name, partition, offset, group: name, "delivery.count": count, message };
  const texts = Object.entries(headers).map(([key, value]) => `__dlq.errors.${key}=${value}`);
  return `${recordText} ${texts.join("|")}`;
}

/** Sets a cluster-wide default of a broker setting. */
function setBrokerDefault(kafka: Kafka, key: string, value: string): Promise<unknown> {
  return kafka
    .admin()
    .incrementalAlterConfigs([{ type: "broker", name: "", set: { [key]: value } }]);
}

async function rejectsWithoutDeadLetter(queue: ShareQueue, topic?: string): Promise<void> {
  await reject(queue, 1);
  await queue.untilDrained();
  assert.deepEqual(await deadLetters(queue, topic), []);
}

/** These scenarios are independent of each other, and need the default broker settings. */
export const deadLetterScenarios: Record<string, ShareScenario> = {
  async "a rejected record is copied without its headers"(queue) {
    await createQueue(queue, []);
    await using producer = queue.kafka.producer({ compressionType: "gzip" });
    const record = { topic: queue.name, key: "k", headers: { own: "header" } };
    await producer.send(["a", "b", null].map((value) => ({ ...record, value })));
    const consumer = queue.explicitConsumer({ shareAcquireMode: "batch_optimized" });
    const [a, ...rest] = await take(consumer, 3);
    await Promise.all([consumer.accept(a!), consumer.reject(rest)]);
    await queue.untilDrained();
    assert.deepEqual(await deadLetters(queue), [
      deadLetterLine(queue, "0 k=b", { offset: 1 }),
      deadLetterLine(queue, "0 k=null", { offset: 2 }),
    ]);
  },

  async "without copying, a dead letter has only headers"(queue) {
    await createQueue(queue, ["a"], { group: { [DLQ_COPY_KEY]: "false" } });
    await reject(queue, 1);
    await queue.untilDrained();
    assert.deepEqual(await deadLetters(queue), [deadLetterLine(queue, "0 null=null")]);
  },

  async "the last delivery ends with a release, a reject, or a closed session"(queue) {
    await createQueue(queue, ["a", "b", "c"], { group: { "share.delivery.count.limit": "2" } });
    const consumer = queue.explicitConsumer({ shareAcquireMode: "batch_optimized" });
    await consumer.release(await take(consumer, 3));
    const [a, b] = await take(consumer, 3);
    await Promise.all([consumer.release(a!), consumer.reject(b!)]);
    await consumer.close();
    await queue.untilDrained();
    assert.deepEqual(await deadLetters(queue), [
      deadLetterLine(queue, "0 null=a", { offset: 0, count: 2, message: EXHAUSTED }),
      deadLetterLine(queue, "0 null=b", { offset: 1, count: 2 }),
      deadLetterLine(queue, "0 null=c", { offset: 2, count: 2, message: EXHAUSTED }),
    ]);
  },

  async "the lock of the last delivery expires"(queue) {
    const group = { "share.delivery.count.limit": "2", "share.record.lock.duration.ms": "3000" };
    await createQueue(queue, ["a"], { group });
    const consumer = queue.explicitConsumer({ maxLockRenewalMs: 0 });
    await take(consumer, 2);
    await queue.untilDrained();
    assert.deepEqual(await deadLetters(queue), [
      deadLetterLine(queue, "0 null=a", { count: 2, message: EXHAUSTED }),
    ]);
  },

  async "the partition is the source partition modulo the partition count"(queue) {
    const { name: topic, kafka } = queue;
    await createQueue(queue, [], { topic: { numPartitions: 2 } });
    await growTopic(kafka, topic, 4);
    await using producer = kafka.producer();
    await producer.send([2, 3].map((partition) => ({ topic, partition, value: "a" })));
    await reject(queue, 2);
    await queue.until(async () => (await deadLetters(queue)).length === 2);
    assert.deepEqual(await deadLetters(queue), [
      deadLetterLine(queue, "0 null=a", { partition: 2 }),
      deadLetterLine(queue, "1 null=a", { partition: 3 }),
    ]);
  },

  async "a topic that is not enabled receives nothing"(queue) {
    await createQueue(queue, ["a"], { topic: { configs: {} } });
    await rejectsWithoutDeadLetter(queue);
  },

  async "a topic without the prefix receives nothing"(queue) {
    await createQueue(queue, ["a"], { topic: { name: `dead.${queue.name}` } });
    await rejectsWithoutDeadLetter(queue, `dead.${queue.name}`);
  },

  async "a missing topic is not created"(queue) {
    await queue.create(["a"], { [DLQ_TOPIC_KEY]: `dlq.${queue.name}` });
    await reject(queue, 1);
    await queue.untilDrained();
    await assert.rejects(queue.kafka.admin().describeTopics([`dlq.${queue.name}`]), {
      code: "UNKNOWN_TOPIC_OR_PARTITION",
    });
  },

  async "invalid settings are rejected, and the defaults are described"({ name, kafka }) {
    const admin = kafka.admin();
    const alter = (set: Record<string, string>) =>
      admin.incrementalAlterConfigs([{ type: "group", name, set }]);
    const notBoolean = /Invalid value yes for configuration errors.*: Expected value to be either/;
    await assert.rejects(alter({ [DLQ_TOPIC_KEY]: "__dlq" }), {
      code: "INVALID_CONFIG",
      message: /errors.deadletterqueue.topic.name: DLQ topic name must not start with '__'/,
    });
    await assert.rejects(alter({ [DLQ_COPY_KEY]: "yes" }), notBoolean);
    await assert.rejects(
      admin.createTopic({ name, configs: { [DLQ_ENABLE_KEY]: "yes" } }),
      notBoolean,
    );
    const [group] = await admin.describeConfigs([{ type: "group", name }]);
    const values = [DLQ_TOPIC_KEY, DLQ_COPY_KEY].map((key) => group!.entries.get(key)?.value);
    assert.deepEqual(values, ["", "false"]);
  },
};

/** This scenario changes the defaults of all brokers. */
export const createsTopic: ShareScenario = async (queue) => {
  const name = `dead.${queue.name}`;
  await setBrokerDefault(queue.kafka, "errors.deadletterqueue.auto.create.topics.enable", "true");
  await setBrokerDefault(queue.kafka, "errors.deadletterqueue.topic.name.prefix", "");
  await queue.create(["a"], { [DLQ_TOPIC_KEY]: name });
  await reject(queue, 1);
  await queue.untilDrained();
  assert.deepEqual(await deadLetters(queue, name), [deadLetterLine(queue, "0 null=null")]);
  const [topic] = await queue.kafka.admin().describeConfigs([{ type: "topic", name }]);
  const overrides = [...topic!.entries.values()].filter(({ source }) => source === "topicConfig");
  assert.deepEqual(overrides.map((each) => `${each.name}=${each.value}`).toSorted(), [
    `${DLQ_ENABLE_KEY}=true`,
    "message.timestamp.type=CreateTime",
  ]);
};

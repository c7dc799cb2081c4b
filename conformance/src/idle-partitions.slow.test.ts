// Goal: a record costs the clients the same work among 2,000 partitions as among 20.
// Method: V8's block coverage counts every call and loop iteration in the client packages, while
// records go to one partition in virtual time. Coverage needs a process of its own.
import assert from "node:assert/strict";
import { Session } from "node:inspector/promises";
import { test } from "node:test";
import type { Kafka } from "@naru/client";

// V8 instruments only the code that is compiled afterwards.
const inspector = new Session();
inspector.connect();
await inspector.post("Profiler.enable");
await inspector.post("Profiler.startPreciseCoverage", { callCount: true, detailed: true });
const { serdes, topic: typedTopic } = await import("@naru/client");
const { withSimulatedBroker, BROKER } = await import("@naru/harness/simulation/simulated-broker");
const kafkajs = await import("@naru/kafkajs");
const { KafkaListeners } = await import("@naru/listener");
const { KafkaStreams, StreamsBuilder } = await import("@naru/streams");

const CLIENT_SOURCES = /\/packages\/(client|connection|kafkajs|listener|streams)\/src\//;

/** Starts a program that calls `onRecord` for each new record of the topic. */
type Program = (
  kafka: Kafka,
  names: { topic: string; groupId: string },
  onRecord: () => void,
) => Promise<{ close(): Promise<unknown> }>;

const programs: Record<string, Program> = {
  async "a consumer that commits each record"(kafka, { topic, groupId }, onRecord) {
    const consumer = kafka.consumer({ topics: [topic], groupId, autoOffsetReset: "latest" });
    const loop = consumer.forEach(() => consumer.commit().then(onRecord));
    return { close: () => Promise.all([consumer.close(), loop]) };
  },
  async "a listener"(kafka, { topic, groupId }, onRecord) {
    const listeners = new KafkaListeners(kafka);
    listeners.listen(topic, { groupId }, onRecord);
    await listeners.start();
    return listeners;
  },
  async "a batch listener"(kafka, { topic, groupId }, onRecord) {
    const listeners = new KafkaListeners(kafka);
    listeners.listen(topic, { groupId, batch: true }, onRecord);
    await listeners.start();
    return listeners;
  },
  async "a KafkaJS consumer"({ runtime }, { topic, groupId }, onRecord) {
    const config = { brokers: [`${BROKER}:9092`], runtime, logLevel: kafkajs.logLevel.NOTHING };
    const consumer = new kafkajs.Kafka(config).consumer({ groupId });
    await consumer.subscribe({ topic });
    await consumer.run({ autoCommitThreshold: 5, eachMessage: async () => onRecord() });
    return { close: () => consumer.disconnect() };
  },
  async "a streams application"(kafka, { topic, groupId }, onRecord) {
    const builder = new StreamsBuilder();
    builder.stream(typedTopic(topic, { key: serdes.string, value: serdes.string })).peek(onRecord);
    const streams = new KafkaStreams(kafka, builder, {
      applicationId: groupId,
      commitIntervalMs: 1_000,
    });
    await streams.start();
    return streams;
  },
};

/** Returns the number of blocks that were executed since the last call. */
async function takeBlockCount(): Promise<number> {
  const { result } = await inspector.post("Profiler.takePreciseCoverage");
  return result
    .filter(({ url }) => CLIENT_SOURCES.test(url))
    .flatMap(({ functions }) => functions.flatMap(({ ranges }) => ranges))
    .reduce((sum, { count }) => sum + count, 0);
}

/** Returns the work of the producer and the program for five records. */
async function workOf(
  program: Program,
  kafka: Kafka,
  names: Parameters<Program>[1],
): Promise<number> {
  const { clock } = kafka.runtime;
  let recordCount = 0;
  const running = await program(kafka, names, () => void (recordCount += 1));
  await using producer = kafka.producer();
  const sendFive = async (): Promise<number> => {
    recordCount = 0;
    for (let count = 0; count < 5; count += 1) {
      await producer.send({ topic: names.topic, key: "busy", value: "x" });
      await clock.after(30);
    }
    return takeBlockCount();
  };

  await clock.after(5_000);
  await sendFive();
  // The minimum excludes periodic work, such as an automatic commit.
  const work = Math.min(await sendFive(), await sendFive(), await sendFive());
  assert.equal(recordCount, 5);

  await running.close();
  return work;
}

test("the work per record does not depend on the number of idle partitions", async (t) => {
  const work: [name: string, few: number, many: number][] = [];
  await withSimulatedBroker(20, async (_, kafka) => {
    await kafka.admin().createTopic({ name: "many", numPartitions: 2_000 });
    for (const [name, program] of Object.entries(programs)) {
      const workOn = (topic: string) =>
        workOf(program, kafka, { topic, groupId: `${topic}-${work.length}` });
      work.push([name, await workOn("t"), await workOn("many")]);
    }
  });

  for (const [name, few, many] of work) {
    // One scan for each of the five records would add at least 10,000 blocks.
    await t.test(name, () => assert.ok(few > 0 && many < few + 1_000, `${few} and ${many} blocks`));
  }
});

// Prints the durations of one consumer test with KafkaJS: run.js COUNT [BOOTSTRAP [MAX-WAIT-MS]].
// Without an address, each test starts and closes its own test broker.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";
import kafkajs from "kafkajs";

type Client = typeof import("@naru/client");
type Testing = typeof import("@naru/testing");

const [count, address, maxWaitMs = "5000"] = process.argv.slice(2);

// Tests load the built package, which has a code cache. This program runs from bench/dist.
const require = createRequire(import.meta.url);
const built = (name: string): unknown => require(`../../../dist/${name}.cjs`);
const { startTestBroker } = built("testing") as Testing;
const { Kafka } = built("client") as Client;

async function startBilling(bootstrapServers: string, prefix = "") {
  const kafka = new kafkajs.Kafka({ brokers: [bootstrapServers], logLevel: 0 });
  const producer = kafka.producer();
  const consumer = kafka.consumer({
    groupId: `${prefix}billing`,
    maxWaitTimeInMs: Number(maxWaitMs),
  });
  await Promise.all([producer.connect(), consumer.connect()]);
  // Without waitForGroup, only `fromBeginning` keeps the consumer from missing the record.
  await consumer.subscribe({ topic: `${prefix}orders`, fromBeginning: address !== undefined });
  await consumer.run({
    async eachMessage({ message: { key, value } }) {
      await producer.send({ topic: `${prefix}invoices`, messages: [{ key, value }] });
    },
  });
  return { [Symbol.asyncDispose]: () => consumer.disconnect().then(() => producer.disconnect()) };
}

async function withTestBroker(): Promise<void> {
  await using broker = await startTestBroker({ topics: ["orders", "invoices"] });
  await using _billing = await startBilling(broker.bootstrapServers);
  await broker.waitForGroup("billing");
  await broker.send({ topic: "orders", key: "1", value: "book" });
  await broker.waitUntilConsumed("billing");
  assert.equal((await broker.records("invoices")).length, 1);
}

async function withRunningBroker(bootstrapServers: string): Promise<void> {
  const prefix = `${crypto.randomUUID()}-`;
  await using kafka = new Kafka({ bootstrapServers, retryBackoffMs: 10 });
  const admin = kafka.admin();
  await admin.createTopics([{ name: `${prefix}orders` }, { name: `${prefix}invoices` }]);
  await using _billing = await startBilling(bootstrapServers, prefix);
  await kafka.producer({ lingerMs: 0 }).send({ topic: `${prefix}orders`, key: "1", value: "book" });
  while ((await admin.listConsumerGroupOffsets(`${prefix}billing`))[0]?.offset !== 1)
    await sleep(2);
  const invoices = kafka.consumer({ topics: [`${prefix}invoices`], autoOffsetReset: "earliest" });
  assert.equal((await invoices.poll()).length, 1);
}

const timesMs: number[] = [];
while (timesMs.length < Number(count)) {
  const beganMs = performance.now();
  await (address === undefined ? withTestBroker() : withRunningBroker(address));
  timesMs.push(performance.now() - beganMs);
}
console.log(JSON.stringify(timesMs));

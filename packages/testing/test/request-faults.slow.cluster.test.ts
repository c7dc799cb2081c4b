import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { silentLogger as logger } from "@naru/runtime";
import kafkajs from "kafkajs";
import { startCluster, type TestBroker } from "../src/index.ts";
import { startLongTimeoutBroker } from "./long-timeouts.ts";
import { billingOptions, services } from "./services.ts";

const topics = [{ name: "orders", numPartitions: 2 }, "invoices"];
const book = { topic: "orders", partition: 0, value: "book" };

async function sendWithKafkaJs(broker: TestBroker, topic: string): Promise<unknown> {
  const producer = new kafkajs.Kafka({ ...broker.clientSettings(), logLevel: 0 }).producer();
  await producer.connect();
  await using _connected = { [Symbol.asyncDispose]: () => producer.disconnect() };
  return await producer.send({ topic, messages: [{ value: "x".repeat(200) }] });
}

test("a client gets the same error from failNext as from a real rejection, and nothing is written", async () => {
  await using broker = await startLongTimeoutBroker({
    topics: ["orders", { name: "small", configs: { "max.message.bytes": "100" } }],
  });
  const fault = broker.failNext({ api: "Produce", topic: "orders", error: "MESSAGE_TOO_LARGE" });
  const real = await sendWithKafkaJs(broker, "small").catch((error: unknown) => error);
  assert.equal(fault.count, 0);
  await assert.rejects(sendWithKafkaJs(broker, "orders"), real as Error);
  assert.deepEqual(await broker.records("orders"), []);
  await sendWithKafkaJs(broker, "orders");
  assert.equal(fault.count, 1);
});

test("other partitions, other clients and the test's own sends are unaffected", async () => {
  await using broker = await startLongTimeoutBroker({ topics });
  await using kafka = new Kafka(broker.clientOptions());
  const failure = { api: "Produce", error: "INVALID_RECORD", times: Infinity } as const;
  const other = broker.failNext({ ...failure, clientId: "other" });
  const fault = broker.failNext({ ...failure, partition: 0 });
  const producer = kafka.producer();
  await Promise.all([
    assert.rejects(producer.send(book), { code: "INVALID_RECORD" }),
    producer.send({ ...book, partition: 1 }),
  ]);
  await broker.send({ ...book, value: "own" });
  assert.deepEqual(
    (await broker.records("orders")).map(({ value }) => value),
    ["own", "book"],
  );
  assert.deepEqual([other.count, fault.count], [0, 1]);
});

test("a lost response duplicates a record, unless the producer is idempotent", async () => {
  await using broker = await startLongTimeoutBroker({ topics });
  await using kafka = new Kafka({ ...broker.clientOptions(), logger });
  broker.loseNextResponse({ api: "Produce" });
  await sendWithKafkaJs(broker, "invoices");
  assert.equal((await broker.records("invoices")).length, 2);
  const fault = broker.loseNextResponse({ api: "Produce", times: 2 });
  const producer = kafka.producer({ batchSize: 1 });
  await Promise.all([1, 2, 3].map(() => producer.send(book)));
  assert.deepEqual([fault.count, (await broker.records("orders")).length], [2, 3]);
});

for (const name of ["KafkaJS", "Naru's consumer", "Naru's listener"] as const) {
  test(`${name} recovers from failed fetches and commits`, async () => {
    await using broker = await startLongTimeoutBroker({ topics });
    await using _service = await services[name](billingOptions(broker));
    await broker.waitForGroup("billing");
    await broker.send(book);
    await broker.waitUntilConsumed("billing");
    const commit = { api: "OffsetCommit", error: "COORDINATOR_LOAD_IN_PROGRESS" } as const;
    const faults = [
      broker.failNext({ ...commit, groupId: "shipping" }),
      broker.failNext({ ...commit, groupId: "billing", topic: "orders" }),
      broker.failNext({ api: "Fetch", partition: 0, error: "NOT_LEADER_OR_FOLLOWER", times: 2 }),
    ];
    // A waiting fetch can return the first record, and KafkaJS commits again only after another.
    await broker.send(book);
    await broker.waitForRecords("invoices", { count: 2 });
    await broker.send(book);
    await broker.waitUntilConsumed("billing");
    assert.deepEqual(
      faults.map(({ count }) => count),
      [0, 1, 2],
    );
  });
}

test("failNext on a cluster does not affect the fetches of follower replicas", async () => {
  await using cluster = await startCluster({ time: "virtual", topics });
  const fault = cluster.failNext({ api: "Fetch", error: "KAFKA_STORAGE_ERROR", times: Infinity });
  await cluster.send(book);
  assert.equal(fault.count, 0);
});

test("a fault that could never fire is rejected", async () => {
  await using broker = await startLongTimeoutBroker();
  const failing = (options: object) => () =>
    broker.failNext({ api: "Fetch", error: "CORRUPT_MESSAGE", ...options });
  assert.throws(failing({ api: "fetch" }), /expected one of Produce, Fetch/);
  assert.throws(failing({ error: "NONE" }), /name of a Kafka error/);
  assert.throws(failing({ groupId: "billing" }), /for Fetch: groupId is not a known option/);
  assert.throws(failing({ times: 0 }), /times is 0/);
  await assert.rejects(broker.forceRebalance("billing"), /no members/);
});

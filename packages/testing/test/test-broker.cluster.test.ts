import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { startBroker } from "@naru/broker";
import { Kafka, serdes, topic } from "@naru/client";
import { silentLogger as logger } from "@naru/runtime";
import { startLongTimeoutBroker } from "./long-timeouts.ts";
import { billingOptions, services } from "./services.ts";

const book = { topic: "orders", value: "book" };

test("records are returned as plain objects, with string values or the types of a typed topic", async () => {
  const orders = topic("orders", { key: serdes.string, value: serdes.json<{ price: number }>() });
  await using broker = await startLongTimeoutBroker({
    security: { users: { alice: "wonderland" } },
  });
  const waiting = broker.waitForRecords(orders, { where: ({ value }) => value?.price === 7 });
  await broker.send({ topic: orders, key: "1", value: null, timestamp: 5 });
  await broker.send({ topic: orders, value: { price: 7 }, timestamp: 5, headers: { by: "web" } });
  const same = { topic: "orders", partition: 0, timestamp: 5 };
  const second = { ...same, offset: 1, key: null, headers: { by: "web" } };
  assert.deepEqual(await waiting, [{ ...second, value: { price: 7 } }]);
  assert.deepEqual(await broker.records("orders"), [
    { ...same, offset: 0, key: "1", value: null, headers: {} },
    { ...second, value: '{"price":7}' },
  ]);
  await assert.rejects(broker.records("order"), { code: "UNKNOWN_TOPIC_OR_PARTITION" });
  // @ts-expect-error -- the value must have the topic's type.
  await broker.send({ topic: orders, value: "book" });
});

test("the schema registry starts and stops with the broker", async () => {
  await using broker = await startLongTimeoutBroker({ schemaRegistry: true });
  const url = `${broker.schemaRegistryUrl}/subjects/orders-value/versions`;
  const post = {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ schema: '"int"' }),
  };
  assert.partialDeepStrictEqual(await (await fetch(url, post)).json(), { id: 1 });
  assert.deepEqual(await broker.connectedClients(), []);
  await broker.close();
  await assert.rejects(fetch(url));
});

test("unknown options, keys and arguments are rejected", async () => {
  for (const [options, expected] of [
    [{ topic: [] }, /Did you mean topics/],
    [{ config: { "num.partition": 3 } }, /Did you mean num.partitions/],
    [{ topics: [{ name: "orders", partitions: 3 }] }, /partitions is not a known option/],
    [{ topics: "orders" }, /must be an array/],
    [{ topics: ["no spaces"] }, /no spaces/],
    [{ timeoutMs: -1 }, /timeoutMs is -1/],
  ] as const)
    await assert.rejects(startLongTimeoutBroker(options as never), expected);
  await using broker = await startLongTimeoutBroker();
  await assert.rejects(broker.waitUntilConsumed([]), /expected a group ID/);
  await assert.rejects(broker.waitUntilConsumed("a", "b" as never), /expected options/);
  await assert.rejects(broker.waitForGroup("a", { timeout: 1 } as never), /timeoutMs/);
});

test("a test broker caps a consumer's fetch wait, unless its fetchMaxWaitMs is Infinity", async () => {
  for (const [fetchMaxWaitMs, timeoutMs, expected] of [
    [undefined, 10_000, 1],
    [Infinity, 300, 0],
  ]) {
    await using broker = await startLongTimeoutBroker({ fetchMaxWaitMs });
    await using kafka = new Kafka(broker.clientOptions());
    await broker.send(book);
    const consumer = kafka.consumer({
      topics: ["orders"],
      autoOffsetReset: "earliest",
      fetchMinBytes: 10_000,
      fetchMaxWaitMs: 20_000,
    });
    assert.equal((await consumer.poll({ timeoutMs: timeoutMs! })).length, expected);
  }
});

test("connectedClients is empty after all clients disconnect, and close rejects pending waits", async () => {
  await using broker = await startLongTimeoutBroker({ topics: ["orders"] });
  {
    await using _first = await services.KafkaJS(billingOptions(broker));
    await using _second = await services["Naru's listener"]({
      ...billingOptions(broker),
      groupId: "audit",
    });
    await broker.waitForGroup(["billing", "audit"]);
    assert.deepEqual(await broker.connectedClients(), ["kafkajs", "naru"]);
  }
  await Promise.all([assert.rejects(broker.waitForGroup("billing"), /is closed/), broker.close()]);
  assert.deepEqual(await broker.connectedClients(), []);
});

test("closing a test broker fails a flush that is in progress", { timeout: 25_000 }, async () => {
  await using broker = await startLongTimeoutBroker({ topics: ["orders"] });
  const kafka = new Kafka({ ...broker.clientOptions(), logger });
  broker.failNext({ api: "Produce", error: "NOT_ENOUGH_REPLICAS", times: Infinity });
  const producer = kafka.producer();
  await producer.partitionsFor("orders");
  await Promise.all([
    assert.rejects(producer.send(book), /before the test broker was closed/),
    kafka.close(),
    broker.close(),
  ]);
});

test("a client still flushes on close after startBroker has reused the port of a closed test broker", async () => {
  const first = await startLongTimeoutBroker();
  const { port } = first.endpoints[0]!;
  const kafka = new Kafka({ ...first.clientOptions(), logger });
  await kafka.admin().listTopics();
  await first.close();
  const second = await startBroker({ port });
  await kafka.admin().listTopics();
  await second.close();
  const sent = kafka.producer().send(book);
  const closed = kafka.close();
  await (await startLongTimeoutBroker()).close();
  await sleep(100);
  await using _third = await startBroker({ port });
  assert.equal((await sent).offset, 0);
  await closed;
});

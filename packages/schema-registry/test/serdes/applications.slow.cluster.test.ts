// The serdes in producers, consumers, listeners and streams, against a real broker and registry.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { after, test } from "node:test";
import { startBroker } from "@naru/broker";
import { Kafka, recordHeaders, serdes, topic, type RecordOf, type Topic } from "@naru/client";
import { sample } from "@naru/harness/test-size";
import { until } from "@naru/harness/waiting";
import { KafkaListeners } from "@naru/listener";
import { silentLogger } from "@naru/runtime";
import { startSchemaRegistry } from "@naru/schema-registry";
import {
  avro,
  jsonSchema,
  protobuf,
  SchemaRegistryClient,
  type SchemaOptions,
} from "@naru/schema-registry/serdes";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";
import { TopologyTestDriver } from "@naru/streams/testing";
import { record } from "../../src/serdes/codec.fixture.ts";

const config = { "offsets.topic.num.partitions": 1, "group.initial.rebalance.delay.ms": 0 };
const broker = await startBroker({ memory: true, config });
const connection = { bootstrapServers: broker.bootstrapServers, logger: silentLogger };
const server = await startSchemaRegistry(connection);
const kafka = new Kafka({ ...connection, consumer: { autoOffsetReset: "earliest" } });
const producer = kafka.producer();

/** Number of upcoming requests that the gateway fails. */
let outageLength = 0;
const requests: string[] = [];
const gateway = createServer((incoming, response) => {
  const { method, url, headers } = incoming;
  requests.push(`${method} ${url}`);
  if (outageLength-- > 0) return void response.writeHead(503).end();
  incoming.pipe(
    request(server.url + url, { method, headers }, (result) =>
      result.pipe(response.writeHead(result.statusCode!)),
    ),
  );
});
await once(gateway.listen(0, "127.0.0.1"), "listening");
const url = `http://127.0.0.1:${(gateway.address() as AddressInfo).port}`;
after(async () => {
  for (const each of [kafka, gateway, server, broker]) await each[Symbol.asyncDispose]();
});

const client = (): SchemaRegistryClient => new SchemaRegistryClient({ url, maxRetries: 0 });
const v1 = record("shop.Amount", { cents: "long" });
const v2 = record("shop.Amount", { cents: "long", unit: "string" }, { unit: "KRW" });
const amount = (options: SchemaOptions = {}) =>
  avro<{ cents: bigint }>(client(), { schema: v1, ...options });
const inHeaders = {
  keySchemaIdSerializer: "HeaderSchemaIdSerializer",
  valueSchemaIdSerializer: "HeaderSchemaIdSerializer",
} as const;
const contextOf = (topic: string) => ({ topic, isKey: false, headers: recordHeaders([]) });
const eventually = (what: string, condition: () => boolean | Promise<boolean>) =>
  until(what, 60_000, async () => (await condition()) || undefined);

async function read<T extends Topic>(from: T, count: number): Promise<RecordOf<T>[]> {
  await using consumer = kafka.consumer({
    topics: [from],
    groupId: `read-${from.name}`,
    enableAutoCommit: true,
  });
  const records = [];
  for await (const each of consumer) if (records.push(each) === count) break;
  return records;
}

test("records with the schema ID in a prefix or header stay in order during outages, and a stale header is removed", async () => {
  outageLength = 2;
  const headers = { __value_schema_id: "stale", trace: "1" };
  await producer.send(
    [inHeaders, {}].map((options, index) => ({
      topic: topic("forms", { value: amount(options) }),
      value: { cents: BigInt(index) },
      headers,
    })),
  );
  outageLength = 2;
  const records = await read(topic("forms", { value: amount({ schema: v2 }) }), 2);
  assert.deepEqual(
    records.map(({ value, raw, headers }) => [value, raw.value!.length, headers.length]),
    [
      [{ cents: 0n, unit: "KRW" }, 1, 2],
      [{ cents: 1n, unit: "KRW" }, 6, 1],
    ],
  );
});

test("references are registered once, before the schema that uses them, and no registry config is changed", async () => {
  const registry = client();
  const options = {
    schema: record("shop.Order", { line: "Line", total: "Amount" }),
    references: [
      { name: "shop.Line", schema: record("shop.Line", { price: "Amount" }) },
      { name: "shop.Amount", schema: v1, subject: "shared/amount" },
    ],
    valueSubjectNameStrategy: "TopicRecordNameStrategy",
  } as const;
  const order = { line: { price: { cents: 1n } }, total: { cents: 2n } };
  requests.length = 0;
  const [bytes] = await Promise.all(
    [1, 2].map(async () => avro(registry, options).serialize(order, contextOf("t"))),
  );
  assert.deepEqual(
    requests,
    ["shared%2Famount", "shop.Line", "t-shop.Order"].map(
      (name) => `POST /subjects/${name}/versions`,
    ),
  );
  assert.deepEqual(await avro(client()).deserialize(bytes as Buffer, contextOf("t")), order);
  await assert.rejects(
    async () => jsonSchema(registry).deserialize(bytes as Buffer, contextOf("t")),
    /type is AVRO, but the serde is for JSON/,
  );
});

test("autoRegisterSchemas, useLatestVersion and useSchemaId select the writer schema", async () => {
  const idWith = async (options: SchemaOptions) =>
    ((await amount(options).serialize({ cents: 1n }, contextOf("chosen"))) as Buffer).readInt32BE(
      1,
    );
  await assert.rejects(idWith({ autoRegisterSchemas: false }), { errorCode: 40401 });
  const [first, second] = [await idWith({}), await idWith({ schema: v2 })];
  assert.equal(await idWith({ autoRegisterSchemas: false }), first);
  assert.equal(await idWith({ useLatestVersion: true }), second);
  assert.equal(await idWith({ schema: undefined, useSchemaId: first }), first);
  await assert.rejects(idWith({ schema: "int" }), { status: 409, retriable: false });
});

test("a listener survives a registry outage, retries with the schema header, and dead-letters only bad data", async () => {
  const payments = () => topic("payments", { value: amount(inHeaders) });
  await producer.send({ topic: payments(), value: { cents: 7n } });
  await producer.send({ topic: "payments", value: "not Avro" });
  outageLength = 3;
  const attempts: unknown[] = [];
  await using listeners = new KafkaListeners(kafka);
  const retryableTopic = { attempts: 2, backoff: { delay: 10 } };
  listeners.listen(payments(), { groupId: "billing", retryableTopic }, (value, { attempt }) => {
    attempts.push([value!.cents, attempt]);
    if (attempt === 1) throw new Error("declined");
  });
  await listeners.start();
  await eventually("the second attempt", () => attempts.length === 2);
  assert.deepEqual(attempts, [
    [7n, 1],
    [7n, 2],
  ]);
  assert.equal(
    (await read(topic("payments-dlt", { value: serdes.string }), 1))[0]!.value,
    "not Avro",
  );
});

function shop(name: string, options: SchemaOptions) {
  const { schema: _, ...form } = options;
  const key = protobuf<{ id: string }>(client(), {
    ...form,
    schema: 'syntax = "proto3"; message User { string id = 1; }',
  });
  const value = amount(options);
  const sales = topic(`${name}-sales`, { key: serdes.string, value });
  const limits = topic(`${name}-limits`, { key, value });
  const left = topic(`${name}-left`, { key, value });
  const builder = new StreamsBuilder();
  const add = (a: { cents: bigint }, b: { cents: bigint }) => ({ cents: a.cents + b.cents });
  const subtract: typeof add = (a, b) => ({ cents: a.cents - b.cents });
  const grouped = builder
    .stream(sales)
    .filter((_, each) => each !== null)
    .groupBy((id) => ({ id: id! }), { key, name: "by-user" });
  grouped.windowedBy({ sizeMs: 60_000, graceMs: 0 }).reduce(add, { store: "recent" });
  const remaining = builder
    .table(limits, { store: "limits" })
    .join(grouped.reduce(add, { store: "spent" }), subtract);
  remaining.toStream().to(left);
  const total = remaining
    .groupBy((_, each) => ["all", each], { value, name: "all" })
    .reduce(add, subtract, { store: "total" });
  return { builder, sales, limits, left, total };
}

for (const [name, form] of sample(Object.entries({ prefix: {}, header: inHeaders }))) {
  test(`streams repartition, join and restore across a schema change (${name})`, async () => {
    const users = ["a", "b", "c", "d", "e"];
    for (const each of ["sales", "limits", "left"])
      await kafka.admin().createTopic({ name: `${name}-${each}`, numPartitions: 3 });
    await producer.send(
      users.map((id) => ({
        topic: shop(name, form).limits,
        key: { id },
        value: { cents: 2n ** 60n },
      })),
    );
    for (const [schema, spent] of [
      [v1, 1n],
      [v2, 2n],
    ] as const) {
      const { builder, sales, total } = shop(name, { ...form, schema });
      await producer.send(users.map((key) => ({ topic: sales, key, value: { cents: 1n } })));
      outageLength = 2;
      await using streams = new KafkaStreams(kafka, builder, {
        applicationId: name,
        defaultDslStore: "in_memory",
        commitIntervalMs: 20,
      });
      await streams.start();
      await eventually(
        "the total",
        async () => (await streams.store(total).get("all"))?.cents === 5n * (2n ** 60n - spent),
      );

      // The running instance has prepared the serdes of this builder for its own topics.
      using driver = new TopologyTestDriver(builder);
      driver.inputTopic(sales).pipeInput("a", { cents: 2n });
      assert.equal(
        driver.getKeyValueStore<object, { cents: bigint }>("spent").get({ id: "a" })?.cents,
        2n,
      );
    }
    const [first] = await read(shop(name, {}).left, 1);
    assert.deepEqual(
      [first!.value, first!.headers.length],
      [{ cents: 2n ** 60n - 1n }, Object.keys(form).length],
    );
    const versionsOf = (subject: string) =>
      client().request("GET", `/subjects/${name}-${subject}-value/versions`);
    assert.deepEqual(
      await Promise.all(["spent-changelog", "by-user-repartition", "limits"].map(versionsOf)),
      [[1, 2], [1, 2], [1]],
    );
  });
}

test("a store's serde throws a retriable error until it has fetched a newer schema", async () => {
  const context = contextOf("rolling");
  const old = await amount().synchronous!(context);
  const bytes = (await amount({ schema: v2 }).serialize({ cents: 1n }, context)) as Buffer;
  assert.throws(() => old.deserialize(bytes, context), { retriable: true });
  await eventually("the schema", async () => (await old.deserialize(bytes, context)).cents === 1n);
});

test("the test driver runs the same topology without a registry", () => {
  const { builder, sales, limits, left } = shop("driven", {});
  requests.length = 0;
  using driver = new TopologyTestDriver(builder);
  driver.inputTopic(limits).pipeInput({ id: "a" }, { cents: 5n });
  driver.inputTopic(sales).pipeInput("a", { cents: 2n });
  assert.deepEqual([driver.outputTopic(left).readValue(), requests], [{ cents: 3n }, []]);
});

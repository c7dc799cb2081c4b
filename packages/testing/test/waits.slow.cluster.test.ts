import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka, serdes, topic } from "@naru/client";
import { slow } from "@naru/harness/test-size";
import { KafkaListeners } from "@naru/listener";
import { silentLogger as logger } from "@naru/runtime";
import { nodeRuntime, withMemoryDisk } from "@naru/runtime/node";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";
import { Consumer } from "@platformatic/kafka";
import { startCluster, startTestBroker } from "../src/index.ts";
import { startLongTimeoutBroker, assertTimesOut } from "./long-timeouts.ts";
import { billingOptions, services } from "./services.ts";

const topics = ["orders", "invoices"];
const book = { topic: "orders", key: "1", value: "book" };

test("waitForGroup times out after 4 s by default, before a test runner's 5 s timeout", async () => {
  await using broker = await startTestBroker();
  await assert.rejects(broker.waitForGroup("billing"), /timed out after 4000 ms/);
});

test("a timeout error names the group, partition, offset and record that the test was waiting for", async () => {
  await using broker = await startLongTimeoutBroker({ topics });
  const released = Promise.withResolvers<void>();
  await using _service = await services.KafkaJS({
    ...billingOptions(broker),
    handle: () => released.promise,
  });
  await broker.waitForGroup("billing");
  await broker.send(book);
  await Promise.all([
    assertTimesOut(
      (o) => broker.waitUntilConsumed("billing", o),
      /billing has not committed orders-0 at offset 0 \(key "1", value "book"\).\n.*the handler/,
    ),
    assertTimesOut(
      (o) => broker.waitUntilConsumed("biling", o),
      /biling has no members.*: billing/,
    ),
    assertTimesOut((o) => broker.waitForGroup("billing", { ...o, members: 2 }), /1 of 2 members/),
    assertTimesOut(
      (o) => broker.waitForRecords("orders", { ...o, count: 2 }),
      /1 of 2 .*\norders-0 at/,
    ),
    assertTimesOut((o) => broker.waitForRecords("order", o), /order does not exist/),
  ]).finally(released.resolve);
});

test("fetches of other consumers with the same client ID do not make a group ready", async () => {
  await using broker = await startLongTimeoutBroker({ topics });
  await using kafka = new Kafka({ ...broker.clientOptions(), logger });
  await broker.send(book);
  await kafka.consumer({ topics, autoOffsetReset: "earliest" }).poll();
  const stuck = broker.failNext({
    api: "ListOffsets",
    error: "OFFSET_NOT_AVAILABLE",
    times: Infinity,
  });
  await using _service = await services["Naru's consumer"](billingOptions(broker));
  await kafka
    .admin()
    .alterConsumerGroupOffsets("audit", [{ topic: "orders", partition: 0, offset: 0 }]);
  await kafka.consumer({ topics: ["orders"], groupId: "audit" }).poll();
  await assertTimesOut((o) => broker.waitForGroup("billing", o), /has not fetched/);
  stuck.clear();
  await broker.waitForGroup("billing");
});

for (const name of ["KafkaJS", "Naru's share consumer"] as const) {
  test(`${name}: waitUntilConsumed uses the committed offsets of a group without members`, async () => {
    await using broker = await startLongTimeoutBroker({ topics });
    {
      await using _service = await services[name](billingOptions(broker));
      await broker.waitForGroup("billing");
      await broker.send(book);
      await broker.waitUntilConsumed("billing");
    }
    await broker.waitUntilConsumed("billing");
    await broker.send(book);
    await assertTimesOut(
      (o) => broker.waitUntilConsumed("billing", o),
      /has no members and has not.*\n.*stopped/,
    );
  });
}

test("waitUntilConsumed skips transaction markers and aborted records, and waits for an open transaction", async () => {
  await using broker = await startLongTimeoutBroker({ topics });
  await using _service = await services.KafkaJS(billingOptions(broker));
  await using kafka = new Kafka(broker.clientOptions());
  await broker.waitForGroup("billing");
  const producer = kafka.producer({ transactionalId: "shop" });
  await producer.transaction((transaction) => transaction.send(book));
  assert.equal((await broker.records("orders")).length, 1);
  await broker.waitUntilConsumed("billing");
  const open = await producer.beginTransaction();
  await open.send({ ...book, value: "aborted" });
  await assertTimesOut(
    (o) => broker.waitUntilConsumed("billing", o),
    /offset 2, which is in an open transaction/,
  );
  await open.abort();
  await broker.waitUntilConsumed("billing");
  for (const name of topics)
    assert.deepEqual(
      (await broker.records(name)).map(({ value }) => value),
      ["book"],
    );
});

for (const [mode, options] of Object.entries({
  "a long commit interval": { commitIntervalMs: 600_000 },
  transactions: { transactional: true },
  "custom suffixes": { retryableTopic: { retryTopicSuffix: ".again", dltTopicSuffix: ".dead" } },
  "a stopped dead-letter handler": { retryableTopic: { autoStartDltHandler: false } },
} as Record<string, { transactional?: boolean; retryableTopic?: object }>)) {
  test(`waitUntilConsumed follows a record through retry topics, with ${mode}`, async () => {
    await using broker = await startLongTimeoutBroker({ topics });
    await using kafka = new Kafka({ ...broker.clientOptions(), logger });
    await using listeners = new KafkaListeners(kafka);
    let completed = 0;
    const work = (): Promise<void> => sleep(20).then(() => void (completed += 1));
    const retryableTopic = {
      attempts: 3,
      backoff: { delay: 30, multiplier: 2 },
      ...options.retryableTopic,
    };
    listeners.listen(
      "orders",
      { ...options, groupId: "billing", retryableTopic, dltHandler: work },
      async () => {
        await work();
        throw new Error("unavailable");
      },
    );
    await listeners.start();
    await broker.send(book);
    await broker.waitUntilConsumed("billing");
    assert.equal(completed, mode.includes("stopped") ? 3 : 4);
  });
}

for (const processingGuarantee of ["at_least_once", "exactly_once_v2"] as const) {
  test(
    `streams with a repartition topic finish and close promptly, ${processingGuarantee}`,
    { timeout: 25_000 },
    async () => {
      const orders = topic("orders", { key: serdes.string, value: serdes.string });
      const counts = topic("counts", { key: serdes.string, value: serdes.json<number>() });
      await using broker = await startLongTimeoutBroker({
        topics: [orders, counts],
        config: { "num.partitions": 2 },
      });
      const builder = new StreamsBuilder();
      builder
        .stream(orders)
        .groupBy((_, item) => item)
        .count()
        .toStream()
        .to(counts);
      const runtime = withMemoryDisk(nodeRuntime());
      await using kafka = new Kafka({ ...broker.clientOptions(), logger, runtime });
      await using streams = new KafkaStreams(kafka, builder.build(), {
        applicationId: "counter",
        processingGuarantee,
      });
      await streams.start();
      await broker.waitForGroup("counter");
      for (const expected of [2, 4, 6]) {
        await broker.send(["1", "2"].map((key) => ({ topic: orders, key, value: "book" })));
        await broker.waitUntilConsumed("counter");
        assert.equal((await broker.records(counts)).at(-1)?.value, expected);
      }
      await broker.send(book);
      await broker.close();
    },
  );
}

test("a consumer does not auto-commit before its interval, until waitUntilConsumed is called", async () => {
  await using broker = await startLongTimeoutBroker({ topics });
  await using kafka = new Kafka(broker.clientOptions());
  const consumer = kafka.consumer({
    groupId: "billing",
    topics,
    autoOffsetReset: "earliest",
    autoCommitIntervalMs: 600_000,
  });
  await broker.send(book);
  await consumer.poll();
  await consumer.poll({ timeoutMs: 100 });
  assert.deepEqual(await kafka.admin().listConsumerGroupOffsets("billing"), []);
  await broker.waitUntilConsumed("billing");
});

test(
  "waitForGroup and waitUntilConsumed work in virtual time, even if a broker is killed",
  slow,
  async () => {
    await using cluster = await startCluster({ time: "virtual", topics });
    const runtime = cluster.runtime("shop");
    const listeners = new KafkaListeners(
      new Kafka({ ...cluster.clientOptions(), runtime, logger }),
    );
    let completed = 0;
    listeners.listen("orders", { groupId: "billing" }, async () => {
      await runtime.clock.after(10_000);
      completed += 1;
    });
    await Promise.all(
      [listeners.start(), cluster.waitForGroup("billing")].map((each) => cluster.run(each)),
    );
    await cluster.send(book);
    await (await cluster.leader("orders", 0)).kill();
    await cluster.waitUntilConsumed("billing");
    assert.equal(completed, 1);
  },
);

test("waitUntilConsumed returns before processing if the client commits offsets first", async () => {
  await using broker = await startLongTimeoutBroker({ topics });
  const consumer = new Consumer({
    clientId: "shop",
    groupId: "billing",
    bootstrapBrokers: [broker.bootstrapServers],
  });
  const stream = await consumer.consume({ topics });
  await using _closing = { [Symbol.asyncDispose]: () => consumer.close(true) };
  const unprocessed: unknown[] = [];
  stream.on("data", (message) => unprocessed.push(message));
  await broker.waitForGroup("billing");
  await broker.send(book);
  await broker.waitUntilConsumed("billing");
  assert.equal(unprocessed.length, 1);
});

test("a group whose partition is paused from the start is not ready", async () => {
  await using broker = await startLongTimeoutBroker({ topics });
  await using kafka = new Kafka(broker.clientOptions());
  const consumer = kafka.consumer({
    groupId: "billing",
    topics,
    onPartitionsAssigned: (partitions): void => consumer.pause(partitions[0]!),
  });
  await consumer.poll({ timeoutMs: 0 });
  await assertTimesOut((o) => broker.waitForGroup("billing", o), /may be paused/);
});

test("a group is neither ready nor finished while one of its topics is missing", async () => {
  const config = { "auto.create.topics.enable": false };
  await using broker = await startLongTimeoutBroker({ topics: ["orders"], config });
  await using kafka = new Kafka({ ...broker.clientOptions(), logger });
  const waits = (["classic", "consumer"] as const).map(async (groupId) => {
    await kafka.consumer({ groupId, groupProtocol: groupId, topics }).poll({ timeoutMs: 0 });
    await assertTimesOut((o) => broker.waitForGroup(groupId, o), /subscribes to invoices/);
    await assertTimesOut((o) => broker.waitUntilConsumed(groupId, o), /subscribes to invoices/);
  });
  await Promise.all(waits);
});

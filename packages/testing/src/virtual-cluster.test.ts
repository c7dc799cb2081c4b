import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { slow } from "@naru/harness/test-size";
import { silentLogger } from "@naru/runtime";
import { startCluster } from "./index.ts";
import { withShop } from "./shop.fixture.ts";

test("a cluster in virtual time fails over with Kafka's default timeouts", async () => {
  const cluster = await startCluster({ time: "virtual", seed: 7 });
  await cluster.createTopic("orders", { numPartitions: 1 });
  const { bootstrapServers } = cluster;
  const runtime = cluster.runtime("shop");
  const kafka = new Kafka({ bootstrapServers, runtime, logger: silentLogger });
  const producer = kafka.producer();
  const leader = await cluster.leader("orders", 0);
  await cluster.run(async () => {
    await producer.send({ topic: "orders", value: "a pen" });
    await leader.losePower();
    await producer.send({ topic: "orders", value: "a book" });
  });
  await leader.start();
  await cluster.until((state) => state.topic("orders").isInSync, { timeoutMs: 60_000 });
  assert.deepEqual(await cluster.values("orders"), ["a pen", "a book"]);
  await cluster.run(kafka.close());
  await cluster.close();
});

test("a producer abandons an unresponsive leader after one request.timeout.ms of virtual time", () =>
  withShop({}, async ({ cluster, order }) => {
    await order("a pen");
    await cluster.brokers[0]!.losePower();
    assert.notEqual(await Promise.race([order("a book"), cluster.advance(32_000)]), undefined);
  }));

test("virtual time advances for concurrent calls, whichever completes first", async () => {
  await using cluster = await startCluster({ time: "virtual" });
  await Promise.all(cluster.brokers.map((broker) => broker.stop()));
  await Promise.all([cluster.advance(1), ...cluster.brokers.map((broker) => broker.start())]);
  await Promise.all([cluster.createTopic("orders"), cluster.advance(1_000)]);
  assert.deepEqual(await cluster.values("orders"), []);
});

test("the logs of a new topic are created concurrently on a slow disk", () =>
  withShop({}, async ({ cluster, kafka }) => {
    for (const { disk } of cluster.brokers) disk.slow(100);
    const creating = kafka.admin().createTopic({ name: "wide", numPartitions: 32 });
    assert.notEqual(await Promise.race([creating, cluster.advance(32 * 100)]), undefined);
  }));

test("a consumer-protocol group gets its assignments after the clock is set back", slow, () =>
  withShop({}, async ({ cluster, kafka, order }) => {
    await order("book");
    for (const pattern of ["orders", "ord.*"]) {
      await using consumer = kafka.consumer({
        groupId: "billing",
        groupProtocol: "consumer",
        topics: { pattern },
        autoOffsetReset: "earliest",
        enableAutoCommit: false,
      });
      const first = consumer[Symbol.asyncIterator]().next();
      assert.notEqual(await Promise.race([first, cluster.advance(30_000)]), undefined, pattern);
      cluster.jump(-3_600_000);
    }
  }),
);

test("a broker lists itself as soon as the cluster has started", async () => {
  for (const seed of [1, 4, 5]) {
    await using cluster = await startCluster({ time: "virtual", brokers: 1, seed });
    await cluster.run(async () => {
      const { runtime } = cluster.clientMachine("x");
      await using kafka = new Kafka({ ...cluster.clientOptions(), runtime });
      assert.equal((await kafka.admin().describeCluster()).nodes.length, 1);
    });
  }
});

test("a topic can be created after a clean restart of the controller", async () => {
  await using cluster = await startCluster({ time: "virtual", seed: 7 });
  await cluster.createTopic("before");
  await cluster.controller.stop();
  await cluster.controller.start();

  await cluster.createTopic("after");
  assert.deepEqual(await cluster.values("after"), []);
});

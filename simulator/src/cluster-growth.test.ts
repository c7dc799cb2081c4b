// Tests the replication that clusters get without settings, and when a single node grows.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker, startController } from "@naru/broker";
import { Kafka } from "@naru/client";
import type { Config } from "@naru/harness/simulation/simulated-brokers";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";

const OFFSETS = "__consumer_offsets";
const TRANSACTIONS = "__transaction_state";
const MIN_ISR = "min.insync.replicas";
const fewPartitions = {
  "offsets.topic.num.partitions": 6,
  "transaction.state.log.num.partitions": 2,
};

function newCluster() {
  const runtime = simulatedRuntime({ seed: 1 });
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (text: string) => void warnings.push(text) };
  const node = (id: number) => ({ runtime, logger, dataDir: `/node-${id}` });
  const kafka = new Kafka({ bootstrapServers: "localhost:9092", runtime, logger: silentLogger });
  const admin = kafka.admin();

  const replicasOf = async (topic: string) =>
    (await admin.describeTopic(topic)).partitions.map(({ replicas }) => replicas);
  return {
    runtime,
    kafka,
    admin,
    warnings,
    replicasOf,
    settle: () => runtime.clock.after(5_000),
    controller: (config: Config = {}) =>
      startController({ ...node(100), host: "localhost", config: { "node.id": 100, ...config } }),
    singleNode: (config: Config = {}) => {
      const listeners = "PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093";
      return startBroker({ ...node(1), config: { listeners, ...fewPartitions, ...config } });
    },
    broker: (id: number, config: Config = {}) =>
      startBroker({
        ...node(id),
        host: "localhost",
        port: 9090 + 2 * id,
        config: {
          "node.id": id,
          "process.roles": "broker",
          "controller.quorum.bootstrap.servers": "localhost:9093",
          ...fewPartitions,
          ...config,
        },
      }),
    /** Returns the distinct ISR sizes of a topic's partitions. */
    inSync: async (topic: string) => [
      ...new Set((await admin.describeTopic(topic)).partitions.map(({ isr }) => isr.length)),
    ],
    minIsrOf: async (name: string) => {
      const [config] = await admin.describeConfigs([{ type: "topic", name }]);
      return Number(config!.entries.get(MIN_ISR)!.value);
    },
    async useInternalTopics() {
      await admin.createTopic({ name: "old", replicationFactor: 1 });
      await admin.createTopic({ name: "_schemas", replicationFactor: 1 });
      await admin.alterConsumerGroupOffsets("billing", [{ topic: "old", partition: 0, offset: 7 }]);
      await kafka
        .producer({ transactionalId: "payments" })
        .transaction((transaction) => transaction.send({ topic: "old", value: "x" }));
    },
  };
}

function scenario(name: string, run: (cluster: ReturnType<typeof newCluster>) => Promise<void>) {
  test(name, async () => {
    const cluster = newCluster();
    await cluster.runtime.run(() => run(cluster));
  });
}

scenario("a dedicated controller gives topics three replicas, with two in sync", async (c) => {
  await c.controller();
  await c.broker(1);
  await assert.rejects(c.admin.createTopic({ name: "early" }), {
    code: "INVALID_REPLICATION_FACTOR",
    message: /default\.replication\.factor is 3/,
  });

  await Promise.all([c.broker(2), c.broker(3)]);
  await c.admin.createTopic({ name: "orders" });
  assert.deepEqual([await c.inSync("orders"), await c.minIsrOf("orders")], [[3], 2]);
});

scenario("a controller with a factor of two tolerates the loss of a replica", async (c) => {
  await c.controller({ "default.replication.factor": 2 });
  await Promise.all([c.broker(1), c.broker(2)]);
  await c.admin.createTopic({ name: "orders" });
  assert.deepEqual([await c.inSync("orders"), await c.minIsrOf("orders")], [[2], 1]);
});

scenario("a topic gets three replicas while one of three brokers is stopped", async (c) => {
  await c.controller();
  const brokers = await Promise.all([1, 2, 3].map((id) => c.broker(id)));
  await brokers[2]!.close();
  await c.admin.createTopic({ name: "orders" });
  assert.deepEqual(await c.inSync("orders"), [2]);

  await c.broker(3);
  await c.settle();
  assert.deepEqual(await c.inSync("orders"), [3]);
});

scenario("the third broker replicates the internal topics, _schemas and new topics", async (c) => {
  await c.singleNode();
  await c.useInternalTopics();
  await c.broker(2);
  await c.settle();
  await c.admin.createTopic({ name: "second" });
  for (const topic of [OFFSETS, "second"]) assert.deepEqual(await c.inSync(topic), [1]);

  await c.broker(3);
  await c.settle();
  await c.admin.createTopic({ name: "new" });
  await c.kafka.producer().send({ topic: "automatic", value: "x" });
  for (const topic of [OFFSETS, TRANSACTIONS, "_schemas", "new", "automatic"])
    assert.deepEqual([topic, await c.inSync(topic), await c.minIsrOf(topic)], [topic, [3], 2]);
  const { features } = await c.admin.describeFeatures();
  const elr = features.find(({ name }) => name === "eligible.leader.replicas.version");
  assert.equal(elr?.finalizedLevel, 1);

  assert.equal(new Set((await c.replicasOf(OFFSETS)).map(([preferred]) => preferred)).size, 3);
  assert.deepEqual(await c.inSync("old"), [1]);
  await c.kafka.producer().send({ topic: "old", value: "still writable" });
  assert.deepEqual(c.warnings, []);
});

scenario("a grown node creates its internal topics with three replicas", async (c) => {
  await c.singleNode();
  await Promise.all([c.broker(2), c.broker(3)]);
  await c.settle();
  await c.useInternalTopics();
  for (const topic of [OFFSETS, TRANSACTIONS])
    assert.deepEqual([await c.inSync(topic), await c.minIsrOf(topic)], [[3], 2]);
});

scenario("the operator's factors are kept", async (c) => {
  await c.singleNode({ "default.replication.factor": 1, "offsets.topic.replication.factor": 1 });
  await c.useInternalTopics();
  await Promise.all([c.broker(2), c.broker(3)]);
  await c.settle();
  await c.admin.createTopic({ name: "new" });

  const sizes = await Promise.all([OFFSETS, "_schemas", "new"].map((topic) => c.inSync(topic)));
  assert.deepEqual([sizes, await c.minIsrOf(OFFSETS)], [[[1], [1], [1]], 1]);
});

scenario("growth keeps a topic with two replicas writable during a restart", async (c) => {
  await c.singleNode();
  const second = await c.broker(2);
  await c.admin.createTopic({ name: "pair", replicationFactor: 2 });
  await c.broker(3);
  await c.settle();

  await second.close();
  assert.equal(await c.minIsrOf("pair"), 1);
  await c.kafka.producer().send({ topic: "pair", value: "x" });
});

scenario("growth sets no minimum ISR that two replicas of the offsets would need", async (c) => {
  await c.singleNode({ "offsets.topic.replication.factor": 2 });
  await Promise.all([c.broker(2), c.broker(3)]);
  await c.settle();
  await c.useInternalTopics();
  assert.deepEqual([await c.inSync(OFFSETS), await c.minIsrOf(OFFSETS)], [[2], 1]);
});

scenario("a log that has lost its end is intact after it is replicated", async (c) => {
  const first = await c.singleNode();
  await c.admin.createTopic({ name: "orders" });
  const send = (value: string) => c.kafka.producer().send({ topic: "orders", value });
  for (const value of "abc") await send(value);
  await first.close();
  const segment = c.runtime.disk.open(`/node-1/orders-0/${"0".repeat(20)}.log`, {
    mode: "existing",
  });
  segment.truncate(segment.bytes / 3);

  const restarted = await c.singleNode();
  const second = await c.broker(2);
  await c.admin.alterPartitionReassignments([
    { topic: "orders", partition: 0, targetReplicas: [1, 2] },
  ]);
  await c.settle();
  assert.deepEqual(await c.inSync("orders"), [2]);
  await second.close();
  await send("d");
  await restarted.close();
  await c.singleNode();
  await c.broker(2);
  await c.settle();

  const records = await Array.fromAsync(
    c.kafka.consumer({ topics: ["orders"] }).records({ until: "end" }),
  );
  assert.deepEqual(
    records.map(({ offset, value }) => `${offset}${String(value)}`),
    ["0a", "3d"],
  );
});

scenario("growth keeps a stored minimum ISR", async (c) => {
  await c.singleNode();
  await c.admin.incrementalAlterConfigs([{ type: "broker", name: "", set: { [MIN_ISR]: "1" } }]);
  await Promise.all([c.broker(2), c.broker(3)]);
  await c.settle();
  await c.admin.createTopic({ name: "new" });
  assert.deepEqual([await c.inSync("new"), await c.minIsrOf("new")], [[3], 1]);
});

scenario("replicas can be removed, and are added again when a broker starts", async (c) => {
  await c.controller();
  const brokers = await Promise.all([1, 2, 3].map((id) => c.broker(id)));
  await c.admin.createTopic({ name: "_schemas" });
  await c.admin.alterPartitionReassignments([
    { topic: "_schemas", partition: 0, targetReplicas: [2] },
  ]);
  await c.settle();
  assert.deepEqual(await c.replicasOf("_schemas"), [[2]]);

  await brokers[1]!.close();
  await c.broker(2);
  await c.settle();
  assert.deepEqual(await c.inSync("_schemas"), [3]);
});

scenario("added replicas are in different racks", async (c) => {
  await c.singleNode({ "broker.rack": "a", "default.replication.factor": 2 });
  await c.useInternalTopics();
  await c.broker(2, { "broker.rack": "a" });
  await c.broker(3, { "broker.rack": "b" });
  await c.settle();
  assert.deepEqual(await c.replicasOf("_schemas"), [[1, 3]]);
});

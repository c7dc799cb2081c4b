import assert from "node:assert/strict";
import { test } from "node:test";
import { ConfigResourceTypes, ConfigSource, type Admin } from "@naru/kafkajs";
import { withTestCluster, topic, type TestCluster } from "./test-cluster.ts";

const threeBrokers = { brokers: 3 };

async function replicasOf(admin: Admin, name: string): Promise<number[][]> {
  const { topics } = await admin.fetchTopicMetadata({ topics: [name] });
  return topics[0]!.partitions.map(({ replicas }) => replicas);
}

async function overridesOf(admin: Admin, name: string): Promise<string[]> {
  const query = { resources: [{ type: ConfigResourceTypes.TOPIC, name }], includeSynonyms: false };
  return (await admin.describeConfigs(query)).resources[0]!.configEntries.filter(
    ({ configSource }) => configSource === ConfigSource.TOPIC_CONFIG,
  ).map(({ configName, configValue }) => `${configName}=${configValue}`);
}

/** Returns the topic, the error type and any partition of each error in an aggregate error. */
async function failuresOf(call: Promise<unknown>): Promise<string[]> {
  const { errors } = await call.then(
    () => assert.fail("the call succeeded"),
    (error: { errors: { topic: string; type: string; partition?: number }[] }) => error,
  );
  return errors.map((each) => [each.topic, each.type, each.partition].join(" ").trim());
}

/** Cuts a broker off from the controller. It is not the one that receives the admin's requests. */
async function lagOneBroker({ cluster }: TestCluster, admin: Admin): Promise<void> {
  const { controller } = await admin.describeCluster();
  const lagging = cluster.brokers.find(({ id }) => id !== controller)!;
  cluster.disconnect([lagging.id], ["controller"]);
}

test("topics are created, extended and deleted as requested, and validateOnly changes nothing", () =>
  withTestCluster(async ({ kafka }) => {
    const admin = kafka.admin();
    const configEntries = [{ name: "retention.ms", value: "7000" }];
    const topics = [
      { topic: "counted", numPartitions: 5, replicationFactor: 2, configEntries },
      { topic: "placed", replicaAssignment: [{ partition: 0, replicas: [3, 1] }] },
    ];
    assert.equal(await admin.createTopics({ topics, validateOnly: true }), true);
    assert.deepEqual(await admin.listTopics(), [topic]);
    assert.equal(await admin.createTopics({ topics }), true);
    assert.equal(await admin.createTopics({ topics }), false);
    assert.deepEqual(await overridesOf(admin, "counted"), ["retention.ms=7000"]);

    const topicPartitions = [
      { topic: "counted", count: 6 },
      { topic: "placed", count: 2, assignments: [[2, 3]] },
    ];
    await admin.createPartitions({ topicPartitions, validateOnly: true });
    assert.equal((await replicasOf(admin, "counted")).length, 5);
    await admin.createPartitions({ topicPartitions });
    assert.deepEqual(
      (await replicasOf(admin, "counted")).map(({ length }) => length),
      [2, 2, 2, 2, 2, 2],
    );
    assert.deepEqual((await replicasOf(admin, "placed")).map(String), ["3,1", "2,3"]);
    await assert.rejects(admin.createPartitions({ topicPartitions }), {
      type: "INVALID_PARTITIONS",
    });

    await admin.deleteTopics({ topics: ["counted", topic] });
    assert.deepEqual(await admin.listTopics(), ["placed"]);
  }, threeBrokers));

test("the errors of createTopics and deleteTopics have KafkaJS's classes", () =>
  withTestCluster(async ({ kafka, cluster }) => {
    const admin = kafka.admin();
    const topics = [{ topic: "wide", replicationFactor: 9 }, { topic: "fine" }, { topic }];
    assert.deepEqual(await failuresOf(admin.createTopics({ topics })), [
      "orders TOPIC_ALREADY_EXISTS",
      "wide INVALID_REPLICATION_FACTOR",
    ]);
    await assert.rejects(admin.deleteTopics({ topics: ["fine", "missing"] }), {
      name: "KafkaJSNumberOfRetriesExceeded",
    });

    cluster.failNext({ api: "DeleteTopics", error: "TOPIC_AUTHORIZATION_FAILED" });
    await assert.rejects(admin.deleteTopics({ topics: [topic] }), {
      type: "TOPIC_AUTHORIZATION_FAILED",
    });
    cluster.failNext({ api: "DeleteTopics", error: "NOT_CONTROLLER" });
    await admin.deleteTopics({ topics: [topic] });
    assert.deepEqual(await admin.listTopics(), []);
  }));

const topicPartitions = [{ topic, count: 6 }];
const topics = [{ topic: "new" }];
const waits: [string, seconds: number, (admin: Admin) => Promise<unknown>][] = [
  ["createPartitions", 2, (admin) => admin.createPartitions({ topicPartitions })],
  ["deleteTopics", 2, (admin) => admin.deleteTopics({ topics: [topic] })],
  [
    "createTopics",
    3,
    (admin) =>
      assert.rejects(admin.createTopics({ topics, timeout: 3_000 }), /waiting for topic leaders/),
  ],
  ["waitForLeaders: false", 0, (admin) => admin.createTopics({ topics, waitForLeaders: false })],
  ["validateOnly", 0, (admin) => admin.createPartitions({ topicPartitions, validateOnly: true })],
];

for (const [name, seconds, call] of waits) {
  test(`${name} waits ${seconds} s for a broker with stale metadata`, () =>
    withTestCluster(async (world) => {
      const admin = world.kafka.admin();
      await lagOneBroker(world, admin);
      assert.equal(Math.round((await world.measureMs(() => call(admin))) / 1_000), seconds);
    }, threeBrokers));
}

test("a change returns promptly if no broker lags", () =>
  withTestCluster(async (world) => {
    const admin = world.kafka.admin();
    assert.ok((await world.measureMs(() => admin.createPartitions({ topicPartitions }))) < 500);
    assert.ok((await world.measureMs(() => admin.deleteTopics({ topics: [topic] }))) < 500);
  }, threeBrokers));

test("a connected admin validates a topic with one request, which disconnect waits for", () =>
  withTestCluster(async ({ kafka, cluster }) => {
    const admin = kafka.admin();
    const seen: string[] = [];
    admin.on(admin.events.CONNECT, () => seen.push("connected"));
    admin.on(admin.events.DISCONNECT, () => seen.push("disconnected"));
    await admin.connect();
    await admin.createTopics({ topics: [{ topic: "first" }] });

    admin.on(admin.events.REQUEST, ({ payload }) => seen.push(payload.apiName));
    await Promise.all([admin.createTopics({ topics, validateOnly: true }), admin.disconnect()]);
    assert.deepEqual(seen, ["connected", "CreateTopics", "disconnected"]);

    await cluster.brokers[0]!.kill();
    await assert.rejects(kafka.admin().connect(), { name: "KafkaJSNumberOfRetriesExceeded" });
  }));

test("a reassignment is listed until its new replica has caught up", () =>
  withTestCluster(async (world) => {
    const admin = world.kafka.admin();
    const move = (...partitionAssignment: { partition: number; replicas: number[] }[]) =>
      admin.alterPartitionReassignments({ topics: [{ topic: "moved", partitionAssignment }] });
    const replicaAssignment = [0, 1].map((partition) => ({ partition, replicas: [1, 2] }));
    await world.cluster.brokers[2]!.stop();
    await admin.createTopics({ topics: [{ topic: "moved", replicaAssignment }] });

    await move({ partition: 0, replicas: [3, 1] });
    const moving = {
      partition: 0,
      replicas: [3, 1, 2],
      addingReplicas: [3],
      removingReplicas: [2],
    };
    const { topics: listed } = await admin.listPartitionReassignments({});
    assert.deepEqual([listed[0]?.topic, listed[0]?.partitions[0]?.partitionIndex], ["moved", 0]);
    assert.deepEqual(listed, [{ name: "moved", partitions: [moving] }]);
    const other = { topics: [{ topic: "moved", partitions: [1] }] };
    assert.deepEqual(await admin.listPartitionReassignments(other), { topics: [] });
    const invalid = move({ partition: 0, replicas: [3, 1] }, { partition: 1, replicas: [9] });
    assert.deepEqual(await failuresOf(invalid), ["moved INVALID_REPLICA_ASSIGNMENT 1"]);

    await world.cluster.brokers[2]!.start();
    await world.until(async () => (await replicasOf(admin, "moved")).join(" ") === "3,1 1,2");
    assert.deepEqual(await admin.listPartitionReassignments({}), { topics: [] });
  }, threeBrokers));

test("alterConfigs replaces a topic's configuration, and each broker describes its own", () =>
  withTestCluster(async (world) => {
    const admin = world.kafka.admin();
    const { TOPIC, BROKER } = ConfigResourceTypes;
    const alter = (name: string, value: string, options = { validateOnly: false }) => {
      const resources = [{ type: TOPIC, name: topic, configEntries: [{ name, value }] }];
      return admin.alterConfigs({ resources, ...options });
    };
    assert.partialDeepStrictEqual(await alter("retention.ms", "7000"), {
      resources: [{ errorCode: 0, resourceType: TOPIC, resourceName: topic }],
    });
    assert.ok((await world.measureMs(() => alter("segment.ms", "8000"))) < 500);
    assert.ok((await world.measureMs(() => alter("flush.ms", "9", { validateOnly: true }))) < 500);
    await assert.rejects(alter("segment.ms", "soon"), { type: "INVALID_CONFIG" });
    assert.deepEqual(await overridesOf(admin, topic), ["segment.ms=8000"]);

    const describe = (name: string) =>
      admin.describeConfigs({
        resources: [{ type: BROKER, name, configNames: ["node.id"] }],
        includeSynonyms: true,
      });
    for (const configValue of ["1", "2", "3"]) {
      const entry = {
        configName: "node.id",
        configValue,
        configSource: ConfigSource.STATIC_BROKER_CONFIG,
      };
      const { configEntries } = (await describe(configValue)).resources[0]!;
      assert.equal(configEntries.length, 1);
      assert.partialDeepStrictEqual(configEntries, [
        { ...entry, readOnly: true, isDefault: false, isSensitive: false, configSynonyms: [entry] },
      ]);
    }
    await assert.rejects(describe("9"), /Broker 9 not found/);
  }, threeBrokers));

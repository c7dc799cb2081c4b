import assert from "node:assert/strict";
import * as fs from "node:fs";
import {
  eventually,
  valuesOf,
  type MixedNodes,
  createTopicAndWait,
  untilMetadataArrived,
} from "@naru/harness/brokers/mixed-nodes";
import { freePort } from "@naru/harness/ports";
import { untilReplicasEqual } from "./equal-replicas.ts";

export type Incidents = Readonly<Record<string, (nodes: MixedNodes) => Promise<void>>>;

export const ORDERS = { topic: "orders", partition: 0 };

/** Ordered scenarios that start with brokers 1 to 3, and end with 3 dead and 4 at its address. */
export const brokerIncidents: Incidents = {
  // confluentinc/librdkafka#1223
  "a record that is larger than a follower's fetch size is replicated": async (nodes) => {
    await createTopicAndWait(nodes, "large", [
      [3, 1, 2],
      [3, 2, 1],
    ]);
    const value = "x".repeat(500_000);
    await nodes.kafka
      .producer()
      .send([0, 1].map((partition) => ({ topic: "large", partition, value })));
    await untilReplicasEqual(nodes, ["large"]);
  },
  // KAFKA-948, tulios/kafkajs#1741
  "a follower that stops leaves the ISR of a partition without traffic": async (nodes) => {
    await createTopicAndWait(nodes, "orders", [[3, 1, 2]]);
    await nodes.kafka.producer().send({ ...ORDERS, value: "first" });
    await nodes.admin.alterConsumerGroupOffsets("billing", [{ ...ORDERS, offset: 0 }]);
    await nodes.end(2, "SIGTERM");
    await untilReplicasMatch(nodes, "orders", { replicas: [3, 1, 2], isr: [1, 3] });
  },
  // confluentinc/librdkafka#2136
  "a group reads and commits while a broker is down": (nodes) => readInGroup(nodes, "first"),
  // KAFKA-7382
  "a topic whose only replica is down is rejected": (nodes) =>
    assert.rejects(nodes.admin.createTopic({ name: "lost", replicasAssignments: [[2]] }), {
      code: "INVALID_REPLICA_ASSIGNMENT",
    }),
  // KAFKA-10548
  "a topic that is deleted while a broker is down is later removed from its disk": async (
    nodes,
  ) => {
    await nodes.admin.deleteTopics(["large"]);
    assert.ok(hasLog(nodes, 2, "large-0"));
    await nodes.start(2);
    await eventually("its removal", () => assert.ok(!hasLog(nodes, 2, "large-0")));
  },
  // d2iq-archive/dcos-kafka-service#276, KAFKA-19047
  "a broker that restarts at another address is reached there": async (nodes) => {
    await nodes.end(3, "SIGTERM");
    nodes.configure(3, { port: await freePort() });
    await nodes.start(3);
    await eventually("its election", () => nodes.admin.electLeaders("preferred", [ORDERS]));
    await untilMetadataArrived(nodes);
    assert.equal((await nodes.admin.describeTopic("orders")).partitions[0]?.leader, 3);
    await nodes.kafka.producer().send({ ...ORDERS, value: "second" });
    await untilReplicasEqual(nodes, ["orders"]);
  },
  // AutoMQ/automq#718
  "a broker with the id of a running one exits without disturbing it": async (nodes) => {
    const directory = `${nodes.dataDir(4)}-twin`;
    const meta = fs.readFileSync(`${nodes.dataDir(4)}/meta.properties`, "utf8");
    fs.mkdirSync(directory);
    fs.writeFileSync(`${directory}/meta.properties`, meta.replace("node.id=4", "node.id=3"));
    const set = {
      "node.id": 3,
      "log.dirs": directory,
      "initial.broker.registration.timeout.ms": 3_000,
    };
    nodes.configure(4, { set });
    assert.equal((await nodes.launch(4, nodes.kinds.get(3)).exited).code, 1);
    const [orders] = await nodes.admin.describeTopics(["orders"]);
    assert.equal(orders?.partitions[0]?.leader, 3);
  },
  // redpanda-data/redpanda#9602
  "a new broker at the address of a dead one is not mistaken for it": async (nodes) => {
    await nodes.end(3, "SIGKILL");
    nodes.configure(4, { port: nodes.endpoint(3).port });
    await nodes.start(4);
    await nodes.kafka.producer().send({ ...ORDERS, value: "third" });
    await untilReplicasMatch(nodes, "orders", { replicas: [3, 1, 2], isr: [1, 2] });
    assert.deepEqual(await valuesOf(nodes, "orders"), ["first", "second", "third"]);
  },
};

/** Waits until partition 0 has the expected replicas and ISR. `isr` must be sorted. */
export function untilReplicasMatch(
  { admin }: MixedNodes,
  topic: string,
  expected: Record<"replicas" | "isr", readonly number[]>,
): Promise<void> {
  return eventually(`the replicas of ${topic}`, async () => {
    const { replicas, isr } = (await admin.describeTopics([topic]))[0]!.partitions[0]!;
    assert.deepEqual({ replicas, isr: isr.toSorted((a, b) => a - b) }, expected);
  });
}

/** Consumes the group's next record, checks its value and commits it. */
export async function readInGroup({ kafka }: MixedNodes, expected: string): Promise<void> {
  await using consumer = kafka.consumer({
    groupId: "billing",
    topics: ["orders"],
    enableAutoCommit: false,
  });
  for await (const record of consumer) {
    assert.equal(String(record.value), expected);
    await consumer.commit(record);
    break;
  }
}

export function hasLog(nodes: MixedNodes, id: number, partition: string): boolean {
  return fs.existsSync(`${nodes.dataDir(id)}/${partition}`);
}

import assert from "node:assert/strict";
import {
  eventually,
  valuesOf,
  type MixedNodes,
  createTopicAndWait,
  untilMetadataArrived,
} from "@naru/harness/brokers/mixed-nodes";
import { naruCommand } from "@naru/harness/brokers/naru";
import { output } from "@naru/harness/processes";
import { hasLog, readInGroup, untilReplicasMatch, type Incidents } from "./broker-incidents.ts";

/** Scenarios that follow `brokerIncidents`. Broker 3 is dead, so a reassignment to it stalls. */
export const reassignmentIncidents: Incidents = {
  // linkedin/kafka#14
  "deleting a topic cancels its reassignment": async (nodes) => {
    await startStuckReassignment(nodes, "deleted");
    await nodes.admin.deleteTopics(["deleted"]);
    assert.deepEqual(await nodes.admin.listPartitionReassignments(), []);
    await eventually("its removal", () => assert.ok(!hasLog(nodes, 4, "deleted-0")));
  },
  // apache/kafka#6296
  "a reassignment to a dead broker is cancelled": async (nodes) => {
    await startStuckReassignment(nodes, "cancelled");
    await reassign(nodes, "cancelled", null);
    await untilReplicasMatch(nodes, "cancelled", { replicas: [1, 2], isr: [1, 2] });
    assert.deepEqual(await valuesOf(nodes, "cancelled"), ["kept"]);
  },
  // KAFKA-10125
  "a partition that is being reassigned is not listed as under-replicated": async (nodes) => {
    await startStuckReassignment(nodes, "hung");
    const listed = await naru(nodes, "kafka-topics --describe --under-replicated-partitions");
    assert.match(listed, /orders/);
    assert.doesNotMatch(listed, /hung/);
  },
  // deviceinsight/kafkactl#256
  "a lower replication factor drops the replica that is down": async (nodes) => {
    await naru(nodes, "topic alter orders --replication-factor 1");
    assert.deepEqual(await valuesOf(nodes, "orders"), ["first", "second", "third"]);
  },
  // strimzi/strimzi-kafka-operator#11477
  "a dead broker counts for the replicas of new topics": async (nodes) => {
    await nodes.admin.createTopic({ name: "wide", replicationFactor: 4 });
    await nodes.admin.deleteTopics(["wide"]);
    await untilMetadataArrived(nodes);
  },
  // cruise-control-for-kafka/cruise-control#1800 and #141
  "a dead broker is drained and removed although a reassignment to it is stuck": async (nodes) => {
    await naru(nodes, "broker drain 3");
    await untilMetadataArrived(nodes);
    await naru(nodes, "broker remove 3");
    assert.deepEqual(await valuesOf(nodes, "hung"), ["kept"]);
    await assert.rejects(nodes.admin.createTopic({ name: "wide", replicationFactor: 4 }), {
      code: "INVALID_REPLICATION_FACTOR",
    });
  },
  // KAFKA-4362, bitnami/charts#31596
  "a group keeps consuming while its offsets partition moves to another broker and back": async (
    nodes,
  ) => {
    for (const [id, next] of [
      [4, "second"],
      [1, "third"],
    ] as const) {
      await reassign(nodes, "__consumer_offsets", [id]);
      await untilReplicasMatch(nodes, "__consumer_offsets", { replicas: [id], isr: [id] });
      await readInGroup(nodes, next);
    }
  },
};

async function startStuckReassignment(nodes: MixedNodes, topic: string): Promise<void> {
  await createTopicAndWait(nodes, topic, [[1, 2]]);
  await nodes.kafka.producer().send({ topic, value: "kept" });
  await reassign(nodes, topic, [4, 3]);
  await untilReplicasMatch(nodes, topic, { replicas: [4, 3, 1, 2], isr: [1, 2, 4] });
}

function reassign(
  { admin }: MixedNodes,
  topic: string,
  targetReplicas: readonly number[] | null,
): Promise<void> {
  return admin.alterPartitionReassignments([{ topic, partition: 0, targetReplicas }]);
}

function naru(nodes: MixedNodes, line: string): Promise<string> {
  return output(naruCommand, [...line.split(" "), "--bootstrap-server", nodes.address(1)]);
}

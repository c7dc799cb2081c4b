import assert from "node:assert/strict";
import { test } from "node:test";
import { Admin } from "./admin.ts";

/** The methods of `org.apache.kafka.clients.admin.Admin` in Kafka 4.4.0 that are not deprecated. */
const served = `
  abortTransaction addRaftVoter alterClientQuotas alterConsumerGroupOffsets
  alterPartitionReassignments alterReplicaLogDirs alterUserScramCredentials createAcls
  createPartitions createTopics deleteAcls deleteConsumerGroupOffsets deleteConsumerGroups
  deleteRecords deleteTopics describeAcls describeClassicGroups describeClientQuotas
  describeCluster describeConfigs describeConsumerGroups describeFeatures describeLogDirs
  describeMetadataQuorum describeProducers describeReplicaLogDirs describeTopics
  describeTransactions describeUserScramCredentials electLeaders fenceProducers
  forceTerminateTransaction incrementalAlterConfigs listConfigResources listConsumerGroupOffsets
  listGroups listOffsets listPartitionReassignments listTopics listTransactions
  removeMembersFromConsumerGroup removeRaftVoter unregisterBroker updateFeatures
  alterShareGroupOffsets deleteShareGroupOffsets deleteShareGroups describeShareGroups
  listShareGroupOffsets unregisterController
`;

const left: Readonly<Record<string, string>> = {
  "`Kafka` creates the admin client and owns its connections": "create close",
  "not supported yet": "metrics",
  "streams groups": `
    alterStreamsGroupOffsets deleteStreamsGroupOffsets deleteStreamsGroups describeStreamsGroups
    listStreamsGroupOffsets`,
  "delegation tokens": `
    createDelegationToken describeDelegationToken expireDelegationToken renewDelegationToken`,
  "metrics that are pushed to the cluster (KIP-714)": `
    clientInstanceId registerMetricForSubscription unregisterMetricFromSubscription`,
};

/** Single-item convenience methods that Java does not have. */
const ours = "createTopic deleteTopic describeTopic";

test("Admin has every method of Java's Admin except the listed omissions", () => {
  const isThere = (name: string): boolean => name in Admin.prototype;
  assert.deepEqual(
    splitNames(served).filter((name) => !isThere(name)),
    [],
  );
  assert.deepEqual(Object.values(left).flatMap(splitNames).filter(isThere), []);
  const all = [Admin.prototype, Object.getPrototypeOf(Admin.prototype) as object]
    .flatMap((prototype) => Object.getOwnPropertyNames(prototype))
    .filter((name) => name !== "constructor");
  assert.deepEqual(all.toSorted(), [...splitNames(served), ...splitNames(ours)].toSorted());
});

function splitNames(text: string): string[] {
  return text.trim().split(/\s+/);
}

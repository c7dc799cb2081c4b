import assert from "node:assert/strict";
import { test } from "node:test";
import type { Admin } from "@naru/kafkajs";
import { groupId, withTestCluster, topic } from "./test-cluster.ts";

const acl = {
  resourceType: 2,
  resourceName: topic,
  resourcePatternType: 4,
  principal: "User:ann",
  host: "*",
  operation: 7,
  permissionType: 3,
};
const topics = (fields: object) => ({ topics: [{ topic, ...fields }] });
const resources = (fields: object) => ({ resources: [{ type: 2, name: topic, ...fields }] });
const move = (partition: unknown, replicas: unknown) =>
  topics({ partitionAssignment: [{ partition, replicas }] });
const entry = { name: "a", value: "b" };

const cases: [Exclude<keyof Admin, "events" | "on">, argument: unknown, RegExp][] = [
  ["createTopics", {}, /Invalid topics array/],
  ["createTopics", topics({ topic: 1 }), /names have to be a valid string/],
  ["createTopics", { topics: [{ topic }, { topic }] }, /multiple entries/],
  ["createTopics", topics({ configEntries: {} }), /must be an array/],
  ["createTopics", topics({ configEntries: [entry, "a"] }), /Entry 1 must be an object/],
  ["createTopics", topics({ configEntries: [{ name: "a" }] }), /valid "value" property/],
  ["createPartitions", {}, /Invalid topic partitions array/],
  ["createPartitions", { topicPartitions: [] }, /Empty topic partitions/],
  ["deleteTopics", { topics: topic }, /Invalid topics array orders/],
  ["deleteTopics", { topics: [topic, 1] }, /names must be a valid string/],
  ["fetchTopicMetadata", { topics: [""] }, /Invalid topic/],
  ["fetchTopicOffsets", 1, /Invalid topic 1/],
  ["deleteTopicRecords", { topic: 1 }, /Invalid topic "1"/],
  ["deleteTopicRecords", { topic }, /Invalid partitions/],
  ["fetchOffsets", {}, /Invalid groupId/],
  ["fetchOffsets", { groupId, topics: topic }, /Expected topics array/],
  ["setOffsets", { topic }, /Invalid groupId/],
  ["setOffsets", { groupId, topic }, /Invalid partitions/],
  ["resetOffsets", { groupId }, /Invalid topic/],
  ["deleteGroups", groupId, /Invalid groupIds array/],
  ["deleteGroups", [groupId, 1], /Invalid groupId name/],
  ["alterPartitionReassignments", {}, /Invalid topics array/],
  ["alterPartitionReassignments", topics({}), /Invalid partitions array/],
  ["alterPartitionReassignments", move("0", [1]), /Invalid partitions index/],
  ["alterPartitionReassignments", move(0, 1), /Invalid replica assignment/],
  ["alterPartitionReassignments", move(0, [1, -1]), /must be a non negative number/],
  ["listPartitionReassignments", topics({ topic: 1 }), /Invalid topics array/],
  ["listPartitionReassignments", topics({}), /Invalid partition array/],
  ["listPartitionReassignments", topics({ partitions: [-1] }), /have to be a valid number/],
  ["describeConfigs", {}, /Invalid resources array/],
  ["describeConfigs", resources({ type: 99 }), /Invalid resource type 99/],
  ["describeConfigs", resources({ name: 1 }), /Invalid resource name 1/],
  ["describeConfigs", resources({ configNames: "a" }), /Invalid resource configNames/],
  ["alterConfigs", { resources: [] }, /cannot be empty/],
  ["alterConfigs", resources({}), /Invalid resource configEntries/],
  ["alterConfigs", resources({ configEntries: [entry, { name: "a" }] }), /config value/],
  ["createAcls", {}, /Invalid ACL array/],
  ["createAcls", { acl: [{ ...acl, host: undefined }] }, /hosts have to be a valid string/],
  ["createAcls", { acl: [{ ...acl, operation: 99 }] }, /Invalid operation type 99/],
  ["describeAcls", { ...acl, principal: 1 }, /Invalid principal/],
  ["describeAcls", { ...acl, resourcePatternType: 99 }, /Invalid resource pattern filter type/],
  ["describeAcls", { ...acl, permissionType: 99 }, /Invalid permission type/],
  ["deleteAcls", { filters: [] }, /Empty ACL Filter array/],
  ["deleteAcls", { filters: [{ ...acl, resourceName: null }] }, /resourceNames have to be/],
];

test("the admin client rejects invalid arguments before it sends a request", () =>
  withTestCluster(async ({ kafka }) => {
    const admin = kafka.admin();
    const requests: string[] = [];
    admin.on(admin.events.REQUEST, ({ payload }) => requests.push(payload.apiName));

    for (const [method, argument, message] of cases) {
      const call = async () => admin[method](argument as never);
      await assert.rejects(call, { name: "KafkaJSNonRetriableError", message });
    }
    assert.deepEqual(requests, []);
  }));

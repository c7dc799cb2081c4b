import assert from "node:assert/strict";
import { test } from "node:test";

import { deleteTopicsCall } from "@naru/protocol/messages/delete-topics";
import {
  describeClusterCall,
  type DescribeClusterRequestDraft,
} from "@naru/protocol/messages/describe-cluster";
import { describeLogDirsCall } from "@naru/protocol/messages/describe-log-dirs";
import { listConfigResourcesCall } from "@naru/protocol/messages/list-config-resources";

import { SortedMap } from "../metadata/sorted-map.ts";
import { call, testBroker, topicId, withBroker, withTopic } from "./api.fixture.ts";
import { deleteTopicsApi } from "./delete-topics.ts";
import { describeClusterApi } from "./describe-cluster.ts";
import { describeLogDirsApi } from "./describe-log-dirs.ts";
import { listConfigResourcesApi } from "./list-config-resources.ts";

function describeCluster(version: number, request: Partial<DescribeClusterRequestDraft> = {}) {
  const broker = testBroker();
  broker.metadata = withBroker(broker.metadata, { id: 2, fenced: true, rack: "r2" });
  return call(describeClusterApi(broker), describeClusterCall, {
    version,
    request: { includeClusterAuthorizedOperations: false, ...request },
  });
}

for (const version of [0, 1, 2]) {
  test(`DescribeCluster version ${version} returns the unfenced brokers`, async () => {
    const response = await describeCluster(version);
    assert.deepEqual(
      [response.errorCode, response.clusterId, response.controllerId],
      [0, "test-cluster", 1],
    );
    assert.deepEqual(
      response.brokers.map(({ brokerId, host, port }) => [brokerId, host, port]),
      [[1, "host1", 9_091]],
    );
  });
}

test("DescribeCluster lists fenced brokers on request", async () => {
  const response = await describeCluster(2, { includeFencedBrokers: true });
  assert.deepEqual(
    response.brokers.map(({ brokerId, isFenced }) => [brokerId, isFenced]),
    [
      [1, false],
      [2, true],
    ],
  );
});

test("a broker rejects DescribeCluster for controller endpoints and for unknown endpoint types", async () => {
  const controllers = await describeCluster(1, { endpointType: 2 });
  assert.equal(controllers.errorCode, 114);
  assert.match(controllers.errorMessage ?? "", /of type BROKER, but we wanted .* CONTROLLER/);
  const unknown = await describeCluster(1, { endpointType: 9 });
  assert.equal(unknown.errorCode, 115);
});

test("delete.topic.enable=false rejects DeleteTopics with an error that the request version supports", async () => {
  const broker = testBroker();
  broker.settings.set("delete.topic.enable", "false");
  const api = deleteTopicsApi(broker);
  const codes = [];
  for (const version of [1, 2, 3, 5]) {
    const request = { topicNames: ["a"], timeoutMs: 1 };
    const response = await call(api, deleteTopicsCall, { version, request });
    codes.push(response.responses[0]?.errorCode);
  }
  const request = { topics: [{ name: null, topicId: topicId("a") }], timeoutMs: 1 };
  const byId = await call(api, deleteTopicsCall, { version: 6, request });
  assert.deepEqual(codes, [42, 42, 73, 73]);
  assert.equal(byId.responses[0]?.topicId, topicId("a"));
  assert.equal(byId.responses[0]?.errorMessage, "Topic deletion is disabled.");
  assert.deepEqual(broker.calls, []);
});

async function listResources(version: number, resourceTypes: number[]) {
  const broker = testBroker();
  const one = SortedMap.empty<string, string>().set("key", "value");
  const withTopics = withTopic(broker.metadata, "orders", [{}]);
  const configs = withTopics.configs
    .with({ type: 16, name: "metrics" }, one)
    .with({ type: 32, name: "group" }, one);
  broker.metadata = { ...withTopics, configs };
  const request = version === 0 ? {} : { resourceTypes };
  const response = await call(listConfigResourcesApi(broker), listConfigResourcesCall, {
    version,
    request,
  });
  return {
    errorCode: response.errorCode,
    names: response.configResources.map(({ resourceName, resourceType }) => [
      resourceType,
      resourceName,
    ]),
  };
}

test("ListConfigResources lists client metrics in version 0, and any type in version 1", async () => {
  assert.deepEqual((await listResources(0, [])).names, [[16, "metrics"]]);
  assert.deepEqual((await listResources(1, [2, 32])).names, [
    [2, "orders"],
    [32, "group"],
  ]);
  assert.deepEqual((await listResources(1, [])).names, [
    [2, "orders"],
    [4, "1"],
    [8, "1"],
    [16, "metrics"],
    [32, "group"],
  ]);
});

test("an unknown resource type returns UNSUPPORTED_VERSION", async () => {
  assert.deepEqual(await listResources(1, [2, 3]), { errorCode: 35, names: [] });
});

for (const version of [1, 2, 3, 4, 5]) {
  test(`DescribeLogDirs version ${version} returns the sizes of all or of the requested partitions`, async () => {
    const replica = { sizeBytes: 100, logEndOffset: 7, highWatermark: 7 };
    const replicas = [
      { topic: "a", partition: 0, ...replica },
      { topic: "a", partition: 1, ...replica },
      { topic: "b", partition: 0, ...replica },
    ];
    const dir = { path: "/data", error: "NONE", totalBytes: 1_000, usableBytes: 400 } as const;
    const broker = { ...testBroker(), logDirs: () => [{ ...dir, replicas }] };
    const send = async (topics: { topic: string; partitions: number[] }[] | null) => {
      const request = { topics };
      const response = await call(describeLogDirsApi(broker), describeLogDirsCall, {
        version,
        request,
      });
      const [result] = response.results;
      assert.equal(result?.logDir, "/data");
      assert.equal(result.totalBytes, version >= 4 ? 1_000 : -1);
      return result.topics.flatMap(({ name, partitions }) =>
        partitions.map((p) => `${name}-${p.partitionIndex} ${p.partitionSize} ${p.offsetLag}`),
      );
    };
    assert.deepEqual(await send(null), ["a-0 100 0", "a-1 100 0", "b-0 100 0"]);
    assert.deepEqual(await send([{ topic: "a", partitions: [1, 9] }]), ["a-1 100 0"]);
    assert.deepEqual(await send([]), []);
  });
}

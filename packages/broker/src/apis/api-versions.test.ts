import assert from "node:assert/strict";
import { test } from "node:test";

import { errorByCode, Reader, Writer } from "@naru/protocol";
import { decodeApiVersionsResponse, apiVersionsCall } from "@naru/protocol/messages/api-versions";

import { SortedMap } from "../metadata/sorted-map.ts";
import { call, testBroker, testContext } from "./api.fixture.ts";
import { apiVersionsApi } from "./api-versions.ts";
import type { AnyApi } from "./api.ts";
import { metadataApi } from "./metadata.ts";

const software = { clientSoftwareName: "naru-test", clientSoftwareVersion: "1.0.0" };

function rig() {
  const broker = testBroker();
  const apis: AnyApi[] = [];
  const api = apiVersionsApi(broker, () => apis);
  apis.push(api, metadataApi(broker));
  return { broker, api, apis };
}

for (const version of [0, 1, 2, 3, 4, 5]) {
  test(`version ${version} lists the APIs of the table, sorted by key`, async () => {
    const { api } = rig();
    const response = await call(api, apiVersionsCall, { version, request: software });
    assert.equal(response.errorCode, 0);
    assert.deepEqual(response.apiKeys, [
      { apiKey: 3, minVersion: 0, maxVersion: 13 },
      { apiKey: 18, minVersion: 0, maxVersion: 5 },
    ]);
    assert.equal(response.zkMigrationReady, false);
  });
}

test("an API can advertise a lower minimum version than it supports", async () => {
  const { api, apis } = rig();
  apis.push({ ...apis[1]!, key: 0, minVersion: 3, advertisedMinVersion: 0 });
  const response = await call(api, apiVersionsCall, { version: 4, request: software });
  assert.deepEqual(response.apiKeys[0], { apiKey: 0, minVersion: 0, maxVersion: 13 });
});

test("version 3 responses omit features whose minimum level is 0", async () => {
  const { api } = rig();
  const names = async (version: number) => {
    const response = await call(api, apiVersionsCall, { version, request: software });
    return response.supportedFeatures.map(({ name }) => name);
  };
  assert.deepEqual(await names(3), ["metadata.version"]);
  assert.deepEqual(await names(4), [
    "eligible.leader.replicas.version",
    "group.version",
    "kraft.version",
    "metadata.version",
    "share.version",
    "transaction.version",
  ]);
});

test("reports finalized features, with the metadata offset as their epoch", async () => {
  const { api, broker } = rig();
  const levels = SortedMap.empty<string, number>().set("streams.version", 1);
  broker.metadata = { ...broker.metadata, offset: 42, features: { metadataVersion: 27, levels } };
  const response = await call(api, apiVersionsCall, { version: 4, request: software });
  assert.equal(response.finalizedFeaturesEpoch, 42);
  assert.deepEqual(response.finalizedFeatures, [
    { name: "metadata.version", maxVersionLevel: 27, minVersionLevel: 27 },
    { name: "kraft.version", maxVersionLevel: 1, minVersionLevel: 1 },
  ]);
});

for (const name of ["", "-naru", "naru-", "na ru", "naru\n", "ναρου"]) {
  test(`rejects the software name ${JSON.stringify(name)} with INVALID_REQUEST`, async () => {
    const { api } = rig();
    const request = { ...software, clientSoftwareName: name };
    const response = await call(api, apiVersionsCall, { version: 3, request });
    assert.equal(response.errorCode, 42);
    assert.deepEqual(response.apiKeys, []);
  });
}

test("stores the client's software name and version on the connection", async () => {
  const { api } = rig();
  const context = testContext(4);
  await api.handle({ ...software, clusterId: null, nodeId: -1 }, context);
  assert.deepEqual(context.clientSoftware, { name: "naru-test", version: "1.0.0" });
});

test("an unsupported version gets a version 0 UNSUPPORTED_VERSION response that lists only ApiVersions", () => {
  const { api } = rig();
  const writer = new Writer();
  api.encode(writer, api.unsupportedVersion!(), 0);
  const response = decodeApiVersionsResponse(new Reader(writer.toBytes()), 0);
  assert.equal(response.errorCode, 35);
  assert.deepEqual(response.apiKeys, [{ apiKey: 18, minVersion: 0, maxVersion: 5 }]);
});

test("a client that expects another cluster id or node id gets REBOOTSTRAP_REQUIRED", async () => {
  const { api, broker } = rig();
  const { clusterId, nodeId } = broker;
  const errorOf = async (expected: { clusterId?: string; nodeId?: number }, targetApi = api) => {
    const request = { ...software, ...expected };
    return errorByCode((await call(targetApi, apiVersionsCall, { version: 5, request })).errorCode);
  };
  assert.equal(await errorOf({ clusterId, nodeId }), "NONE");
  assert.equal(await errorOf({ clusterId, nodeId: nodeId + 1 }), "REBOOTSTRAP_REQUIRED");
  assert.equal(await errorOf({ clusterId: "other", nodeId }), "REBOOTSTRAP_REQUIRED");
  assert.equal(await errorOf({ clusterId }), "INVALID_REQUEST");
  assert.equal(await errorOf({ nodeId }), "INVALID_REQUEST");
  const ofController = apiVersionsApi(broker, () => [], "controller");
  assert.equal(await errorOf({ clusterId: "other", nodeId }, ofController), "NONE");
});

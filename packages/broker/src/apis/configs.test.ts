import assert from "node:assert/strict";
import { test } from "node:test";

import { alterConfigsCall } from "@naru/protocol/messages/alter-configs";
import { describeConfigsCall } from "@naru/protocol/messages/describe-configs";
import { incrementalAlterConfigsCall } from "@naru/protocol/messages/incremental-alter-configs";

import { SortedMap } from "../metadata/sorted-map.ts";
import { alterConfigsApi } from "./alter-configs.ts";
import { call, testBroker, withTopic } from "./api.fixture.ts";
import { describeConfigsApi } from "./describe-configs.ts";
import { incrementalAlterConfigsApi } from "./incremental-alter-configs.ts";

const TOPIC = 2;
const BROKER = 4;
const CLIENT_METRICS = 16;
const GROUP = 32;
const [SET, DELETE, APPEND] = [0, 1, 2];

/** The responses of a controller that accepts every change. */
const accept = (request: { resources: { resourceType: number; resourceName: string }[] }) => ({
  throttleTimeMs: 0,
  responses: request.resources.map(({ resourceType, resourceName }) => ({
    errorCode: 0,
    errorMessage: null,
    resourceType,
    resourceName,
  })),
});

function rig() {
  const broker = testBroker({ AlterConfigs: accept, IncrementalAlterConfigs: accept });
  const withOrders = withTopic(broker.metadata, "orders", [{}]);
  const values = SortedMap.empty<string, string>().set("retention.ms", "1000000");
  broker.metadata = {
    ...withOrders,
    configs: withOrders.configs.with({ type: TOPIC, name: "orders" }, values),
  };
  return broker;
}

function describe(version: number, resource: [type: number, name: string], keys: string[] | null) {
  const [resourceType, resourceName] = resource;
  const resources = [{ resourceType, resourceName, configurationKeys: keys }];
  const request = { resources, includeSynonyms: true };
  return call(describeConfigsApi(rig()), describeConfigsCall, { version, request });
}

for (const version of [1, 2, 3, 4]) {
  test(`version ${version} describes a topic config with its value, source and synonyms`, async () => {
    const response = await describe(version, [TOPIC, "orders"], ["retention.ms"]);
    const [result] = response.results;
    assert.equal(result?.errorCode, 0);
    const [config, ...others] = result.configs;
    assert.deepEqual(others, []);
    assert.deepEqual(
      [config?.name, config?.value, config?.configSource, config?.readOnly, config?.isSensitive],
      ["retention.ms", "1000000", 1, false, false],
    );
    assert.deepEqual(config?.synonyms[0], { name: "retention.ms", value: "1000000", source: 1 });
    assert.equal(config?.configType, version >= 3 ? 5 : 0);
    assert.ok(!config?.documentation, "documentation was not requested");
  });
}

test("a null or empty key list describes all 33 topic configs", async () => {
  const all = await describe(4, [TOPIC, "orders"], null);
  assert.equal(all.results[0]?.configs.length, 33);
  const empty = await describe(4, [TOPIC, "orders"], []);
  assert.equal(empty.results[0]?.configs.length, 33);
});

test("returns entries in request order, without duplicates or unknown keys", async () => {
  const keys = ["retention.ms", "no.such.key", "cleanup.policy", "retention.ms"];
  const response = await describe(4, [TOPIC, "orders"], keys);
  const names = response.results[0]?.configs.map(({ name }) => name);
  assert.deepEqual(names, ["retention.ms", "cleanup.policy"]);
});

test("documentation is returned on request", async () => {
  const resources = [
    { resourceType: TOPIC, resourceName: "orders", configurationKeys: ["retention.ms"] },
  ];
  const request = { resources, includeDocumentation: true };
  const response = await call(describeConfigsApi(rig()), describeConfigsCall, {
    version: 4,
    request,
  });
  assert.match(response.results[0]?.configs[0]?.documentation ?? "", /Retention time/);
  assert.deepEqual(response.results[0]?.configs[0]?.synonyms, []);
});

const describeRefusals: readonly [type: number, name: string, code: number, message: RegExp][] = [
  [TOPIC, "unknown", 3, /^$/],
  [TOPIC, "a/b", 17, /^Topic name is invalid: /],
  [BROKER, "2", 42, /Unexpected broker id, expected 1 or empty string, but received 2/],
  [BROKER, "x", 42, /Broker id must be an integer, but it is: x/],
  [GROUP, "", 42, /^Group name must not be empty$/],
  [CLIENT_METRICS, "", 42, /^Client metrics subscription name must not be empty$/],
  [77, "x", 42, /malformed by the client library/],
];

for (const [type, name, code, message] of describeRefusals) {
  test(`describing resource type ${type} '${name}' returns error ${code}`, async () => {
    const response = await describe(4, [type, name], null);
    assert.equal(response.results[0]?.errorCode, code);
    assert.match(response.results[0]?.errorMessage ?? "", message);
    assert.equal(response.results[0]?.resourceName, name);
  });
}

test("DescribeConfigs selects this broker by its id, and the cluster-wide defaults by an empty name", async () => {
  const own = await describe(4, [BROKER, "1"], ["num.partitions"]);
  assert.equal(own.results[0]?.configs[0]?.value, "1");
  const defaults = await describe(4, [BROKER, ""], null);
  assert.deepEqual([defaults.results[0]?.errorCode, defaults.results[0]?.configs], [0, []]);
});

type Change = [type: number, name: string, key: string, operation: number, value: string | null];

async function incremental(version: number, ...changes: Change[]) {
  const broker = rig();
  const resources = changes.map(([resourceType, resourceName, name, configOperation, value]) => ({
    resourceType,
    resourceName,
    configs: [{ name, configOperation, value }],
  }));
  const request = { resources, validateOnly: false };
  const api = incrementalAlterConfigsApi(broker);
  const response = await call(api, incrementalAlterConfigsCall, { version, request });
  return { responses: response.responses, calls: broker.calls };
}

test("the broker validates its own configs, forwards the rest, and returns results in request order", async () => {
  const { responses, calls } = await incremental(
    1,
    [BROKER, "1", "num.partitions", SET, "5"],
    [TOPIC, "orders", "retention.ms", DELETE, null],
    [BROKER, "9", "log.retention.ms", SET, "5"],
    [BROKER, "", "log.retention.ms", SET, "5"],
    [GROUP, "g", "consumer.session.timeout.ms", SET, "5"],
    [CLIENT_METRICS, "m", "interval.ms", SET, "5000"],
  );
  assert.deepEqual(
    responses.map(({ resourceName, errorCode }) => [resourceName, errorCode]),
    [
      ["1", 42],
      ["orders", 0],
      ["9", 42],
      ["", 0],
      ["g", 0],
      ["m", 0],
    ],
  );
  assert.match(responses[0]!.errorMessage ?? "", /Cannot update these configs dynamically/);
  assert.match(
    responses[2]!.errorMessage ?? "",
    /Unexpected broker id, expected 1, but received 9/,
  );
  assert.equal(calls.length, 1);
  assert.match(calls[0]!, /orders/);
  assert.doesNotMatch(calls[0]!, /num\.partitions/);
});

test("both occurrences of a duplicate resource are rejected", async () => {
  const { responses, calls } = await incremental(
    0,
    [TOPIC, "orders", "retention.ms", SET, "5"],
    [TOPIC, "orders", "segment.ms", SET, "5"],
  );
  assert.deepEqual(
    responses.map(({ errorCode, errorMessage }) => [errorCode, errorMessage]),
    [1, 2].map(() => [42, "Each resource must appear at most once."]),
  );
  assert.deepEqual(calls, [], "no resource is forwarded");
});

test("APPEND is rejected for a config that is not a list", async () => {
  const { responses } = await incremental(1, [BROKER, "1", "log.retention.ms", APPEND, "5"]);
  assert.equal(responses[0]?.errorCode, 40);
});

test("an unknown operation is rejected", async () => {
  const { responses } = await incremental(1, [BROKER, "1", "log.retention.ms", 9, "5"]);
  assert.equal(responses[0]?.errorCode, 42);
});

for (const version of [0, 1, 2]) {
  test(`AlterConfigs version ${version} forwards topic configs and validates broker configs locally`, async () => {
    const broker = rig();
    const configs = [{ name: "log.retention.ms", value: "many" }];
    const resources = [
      { resourceType: TOPIC, resourceName: "orders", configs: [] },
      { resourceType: BROKER, resourceName: "1", configs },
    ];
    const request = { resources, validateOnly: true };
    const response = await call(alterConfigsApi(broker), alterConfigsCall, { version, request });
    assert.deepEqual(
      response.responses.map(({ errorCode }) => errorCode),
      [0, 42],
    );
    assert.match(broker.calls[0]!, /"validateOnly":true/);
  });
}

test("a controller that cannot be reached fails every resource", async () => {
  const broker = testBroker();
  const resources = [{ resourceType: TOPIC, resourceName: "orders", configs: [] }];
  const request = { resources, validateOnly: false };
  const response = await call(alterConfigsApi(broker), alterConfigsCall, { version: 2, request });
  assert.equal(response.responses[0]?.errorCode, -1);
});

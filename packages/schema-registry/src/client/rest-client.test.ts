import assert from "node:assert/strict";
import { test } from "node:test";
import { recordHeaders } from "@naru/client";
import { fromProperties, fromSpring } from "@naru/client/config";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import type { HttpRequest } from "../node/send-http.ts";
import { jsonTextSerde } from "../serdes/json-text.ts";
import { registryConfigs } from "./registry-configs.ts";
import type { SchemaRegistryClientOptions } from "./registry-options.ts";
import { RestClient } from "./rest-client.ts";

const context = { topic: "t", isKey: false, headers: recordHeaders([]) };
const one = Buffer.from("000000000102", "hex");

/** A registry that returns these responses in order, and then hangs. */
function scripted(
  options: SchemaRegistryClientOptions,
  ...responses: [number, object?, number?][]
) {
  const runtime = simulatedRuntime({ seed: 1 });
  const requests: HttpRequest[] = [];
  const rest = new RestClient({ runtime, logger: silentLogger, ...options }, async (request) => {
    requests.push(request);
    if (responses.length === 0) await runtime.clock.after(1e9, request.signal);
    const [status, body, retryAfterMs] = responses.shift()!;
    return { status, text: JSON.stringify(body) ?? "<html>", retryAfterMs };
  });
  return { runtime, requests, rest, serde: jsonTextSerde(rest) };
}

test("a request fails over, is retried, and then prefers the URL that worked", async () => {
  const { runtime, requests, rest } = scripted(
    { url: "http://a, http://b/contexts/x/" },
    [503],
    [429],
    [500],
    [200, []],
    [409, { error_code: 40901 }],
  );
  assert.deepEqual(await runtime.run(rest.request("GET", "/subjects")), []);
  await assert.rejects(rest.request("GET", "/subjects"), { errorCode: 40901, retriable: false });
  assert.equal(requests.map(({ url }) => url.host).join(""), "ababb");
  assert.equal(requests[1]!.path, "/contexts/x/subjects");
});

test("Retry-After delays retries and new requests, by at most retriesMaxWaitMs", async () => {
  const { runtime, rest } = scripted(
    { url: "http://a", maxRetries: 1 },
    [429, {}, 7_000],
    [503, {}, 3_600_000],
    [200, {}],
  );
  const startMs = runtime.clock.monotonicMs();
  const elapsedSec = () => Math.round((runtime.clock.monotonicMs() - startMs) / 1_000);
  await assert.rejects(runtime.run(rest.request("GET", "/")), { status: 503 });
  assert.equal(elapsedSec(), 7);
  await runtime.run(rest.request("GET", "/"));
  assert.equal(elapsedSec(), 27);
});

test("a timeout is retriable, and its error message omits the password", async () => {
  const { runtime, requests, rest } = scripted({ url: "http://me:a%40,%@a" });
  await assert.rejects(runtime.run(rest.request("GET", "/")), {
    retriable: true,
    message: "Cannot reach the schema registry at http://a: no response within 15000 ms.",
  });
  assert.equal(requests.length, 4);
  assert.equal(requests[0]!.headers["authorization"], `Basic ${btoa("me:a@,%")}`);
});

test("only a 404 with the registry's error code causes INVALID_RECORD, and that result is cached briefly", async () => {
  const outages: [number, object?][] = [
    [503],
    [401],
    [403, { error_code: 40301 }],
    [404],
    [302],
    [200],
    [200, {}],
  ];
  const read = async (serde: ReturnType<typeof jsonTextSerde>) => serde.deserialize(one, context);
  for (const response of outages)
    await assert.rejects(
      read(scripted({ url: "http://a", maxRetries: 0 }, response, response).serde),
      {
        retriable: true,
      },
    );
  const { runtime, serde } = scripted(
    { url: "http://a" },
    [404, { error_code: 40403 }],
    [404, { error_code: 40403 }],
    [200, { schema: '"int"' }],
  );
  for (const _ of [1, 2])
    await assert.rejects(read(serde), { code: "INVALID_RECORD", retriable: false });
  await runtime.clock.advance(1_000);
  assert.equal(await read(serde), "1");
});

test("concurrent lookups share a request, and cached calls are synchronous", async () => {
  const { requests, serde } = scripted({ url: "http://a" }, [200, { schema: '"int"' }]);
  await Promise.all([1, 2, 3].map(async () => serde.deserialize(one, context)));
  assert.equal(serde.deserialize(one, context), "1");
  assert.equal(requests.length, 1);
});

test("the latest version is refreshed in the background, and stays cached during an outage", async () => {
  const latest = (id: number): [number, object] => [200, { id, schema: '"int"' }];
  const lines: string[] = [];
  const logger = { ...silentLogger, warn: (line: string) => void lines.push(line) };
  const { runtime, serde } = scripted(
    { url: "http://a", latestCacheTtlSec: 5, maxRetries: 0, logger },
    latest(1),
    [503],
    [503],
    latest(2),
  );
  await serde.serialize("1", context);
  const ids = [];
  for (const ms of [5_000, 1, 5_000, 1, 5_000, 1]) {
    await runtime.clock.advance(ms);
    ids.push((serde.serialize("1", context) as Buffer)[4]);
  }
  assert.deepEqual(ids, [1, 1, 1, 1, 1, 2]);
  assert.match(lines.join("\n"), /^Cannot refresh.*\n.*recovered\.$/);
});

test("a producer stops when the refreshed version has an encryption rule", async () => {
  const ruleSet = { domainRules: [{ name: "pii", type: "ENCRYPT" }] };
  const { runtime, serde } = scripted(
    { url: "http://a", latestCacheTtlSec: 5 },
    [200, { id: 1, schema: '"int"' }],
    [200, { id: 2, schema: '"int"', ruleSet }],
  );
  for (const ms of [5_000, 1]) {
    await serde.serialize("1", context);
    await runtime.clock.advance(ms);
  }
  assert.throws(() => serde.serialize("1", context), /ENCRYPT rule/);
});

test("Java and Spring files configure the client without warnings", async () => {
  const lines = [
    "schema.registry.url=http://a",
    "basic.auth.credentials.source=USER_INFO",
    "schema.registry.basic.auth.user.info=key:secret",
    "request.header.x-team=shop",
    "value.subject.name.strategy=io.confluent.kafka.serializers.subject.RecordNameStrategy",
  ];
  const logger = { ...silentLogger, warn: (note: string) => assert.fail(note) };
  const spring = (part: string) =>
    fromSpring(lines.map((line) => `spring.kafka.${part}properties.${line}`).join("\n"), {
      logger,
    });
  for (const { schemaRegistry } of [
    fromProperties(lines.join("\n"), { logger }),
    ...["", "consumer.", "streams."].map(spring),
  ]) {
    const { rest, requests } = scripted({ ...schemaRegistry, logger }, [200, {}]);
    await rest.request("GET", "/");
    assert.partialDeepStrictEqual(requests[0]!.headers, {
      authorization: `Basic ${btoa("key:secret")}`,
      "x-team": "shop",
      "confluent-accept-unknown-properties": "true",
    });
    assert.equal(rest.settings.valueSubjectNameStrategy, "RecordNameStrategy");
  }
});

test("fromProperties recognizes every config key of the registry client", () => {
  const keys = Object.keys(registryConfigs).filter((key) => key !== "url");
  const { schemaRegistry } = fromProperties(keys.map((key) => `${key}=x`).join("\n"));
  assert.deepEqual(Object.keys(schemaRegistry!.properties), keys);
});

test("invalid, unsupported and conflicting options are rejected by name", () => {
  const cases: [SchemaRegistryClientOptions, RegExp][] = [
    [{ url: "mock://test" }, /startSchemaRegistry/],
    [{ bearerAuthClientId: "a" }, /bearerAuthIssuerEndpointUrl is required/],
    [{ proxyHost: "a" }, /proxyPort/],
    [{ properties: { "use.schema.guid": "a" } }, /use.schema.guid/],
    [{ autoRegisterSchemas: true, useLatestVersion: true }, /Set only one/],
  ];
  for (const [options, message] of cases)
    assert.throws(() => scripted({ url: "http://a", ...options }), message);
});

// The serdes against a mock of the features that other registries have: contexts, rules and quotas.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { test, type TestContext } from "node:test";
import { recordHeaders } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { avro, SchemaRegistryClient } from "@naru/schema-registry/serdes";
import { sendHttp } from "../../src/node/send-http.ts";
import { record } from "../../src/serdes/codec.fixture.ts";

const contextOf = (topic: string, isKey = false) => ({ topic, isKey, headers: recordHeaders([]) });
const one = Buffer.from("000000000102", "hex");

async function serve(t: TestContext, listener: RequestListener): Promise<string> {
  const server = createServer(listener);
  t.after(() => server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

async function mockRegistry(t: TestContext, routes: Record<string, object>) {
  const url = await serve(t, (request, response) => {
    const body = routes[decodeURIComponent(request.url!)];
    response.writeHead(body ? 200 : 404).end(JSON.stringify(body));
  });
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (text: string) => void warnings.push(text) };
  return { registry: new SchemaRegistryClient({ url, logger }), warnings };
}

test("the same schema ID can resolve to a different schema for each subject", async (t) => {
  const { registry } = await mockRegistry(t, {
    "/schemas/ids/1?subject=a-value": { schema: '"int"' },
    "/schemas/ids/1?subject=a-key": { schema: '"long"' },
    "/schemas/ids/1?subject=b-value": { schema: '["int", "null"]' },
    "/schemas/ids/1": { schema: '"bytes"' },
  });
  const serde = avro(registry);
  assert.equal(await serde.deserialize(one, contextOf("a")), 1);
  assert.equal(await serde.deserialize(one, contextOf("a", true)), 1n);
  assert.equal(await serde.deserialize(one, contextOf("b")), null);
  const byName = avro(registry, { valueSubjectNameStrategy: "RecordNameStrategy" });
  assert.deepEqual(await byName.deserialize(one, contextOf("a")), Buffer.of(2));
});

test("an unknown subject falls back to a lookup by ID alone, unless the subject has a context", async (t) => {
  const { registry } = await mockRegistry(t, { "/schemas/ids/1": { schema: '"int"' } });
  const read = async (subject: string) =>
    avro(registry, { subject }).deserialize(one, contextOf("t"));
  assert.equal(await read("t-retry-value"), 1);
  await assert.rejects(read(":.eu:s"), { status: 404 });
});

test("references are registered and fetched in the context of the subject", async (t) => {
  const inner = JSON.stringify(record("In", { n: "int" }));
  const { registry } = await mockRegistry(t, {
    "/subjects/:.eu:In/versions": { id: 2, version: 1 },
    "/subjects/:.eu:s/versions": { id: 1 },
    "/subjects/:.eu:In/versions/1?deleted=true": { schema: inner },
    "/schemas/ids/1?subject=:.eu:s": {
      schema: '"In"',
      references: [{ name: "In", subject: "In", version: 1 }],
    },
  });
  for (const options of [
    { useSchemaId: 1 },
    { schema: '"In"', references: [{ name: "In", schema: inner }] },
  ]) {
    const serde = avro(registry, { ...options, subject: ":.eu:s" });
    assert.deepEqual(await serde.serialize({ n: 1 }, contextOf("t")), one);
    assert.deepEqual(await serde.deserialize(one, contextOf("t")), { n: 1 });
  }
});

const encrypt = { name: "pii", type: "ENCRYPT", kind: "TRANSFORM", mode: "WRITEREAD" };

function withRules(ruleSet: object): Record<string, object> {
  const version = { id: 1, schema: '"int"', ruleSet };
  return {
    "/subjects/t-value": version,
    "/subjects/t-value/versions": { id: 1 },
    "/subjects/t-value/versions/latest": version,
    "/schemas/ids/1?subject=t-value": version,
  };
}

test("a rule that transforms on write fails the send, however the schema is selected", async (t) => {
  for (const ruleSet of [
    { domainRules: [encrypt] },
    { encodingRules: [{ ...encrypt, mode: "WRITE" }] },
  ]) {
    const { registry, warnings } = await mockRegistry(t, withRules(ruleSet));
    for (const choice of [
      {},
      { autoRegisterSchemas: false },
      { useLatestVersion: true },
      { useSchemaId: 1 },
    ]) {
      const send = async (options = {}) =>
        avro(registry, { schema: "int", ...choice, ...options }).serialize(1, contextOf("t"));
      await assert.rejects(send(), { code: "INVALID_SCHEMA", message: /rule "pii".*ignoreRules/ });
      assert.deepEqual(await send({ ignoreRules: true }), one);
    }
    assert.deepEqual(warnings, []);
  }
});

test("a producer that cannot read its schema's rules warns and sends", async (t) => {
  const { registry, warnings } = await mockRegistry(t, { "/subjects/t-value/versions": { id: 1 } });
  assert.deepEqual(await avro(registry, { schema: "int" }).serialize(1, contextOf("t")), one);
  assert.match(warnings.join(), /Cannot check subject t-value for rules/);
});

test("rules that do not block writing are logged once, by producers and by consumers", async (t) => {
  const domainRules = [
    { ...encrypt, disabled: true },
    { ...encrypt, name: "check", kind: "CONDITION" },
    { ...encrypt, name: "mask", mode: "READ" },
  ];
  const { registry, warnings } = await mockRegistry(t, withRules({ domainRules }));
  const logged = () => warnings.splice(0).map((text) => text.split('"')[1]);
  const serde = avro(registry);
  await serde.serialize(1, contextOf("t"));
  assert.deepEqual(logged(), ["check", "mask"]);
  for (const each of [serde, avro(registry)]) await each.deserialize(one, contextOf("t"));
  assert.deepEqual(logged(), ["check", "mask"]);
});

test("Retry-After is a number of seconds or a date", async (t) => {
  const date = "Thu, 01 Jan 2026 00:00:00 GMT";
  for (const [header, expectedMs] of [
    ["3", 3_000],
    [date.replace("00 G", "07 G"), 7_000],
    ["soon"],
  ]) {
    const url = new URL(
      await serve(t, (_, response) =>
        response.writeHead(429, { date, "retry-after": String(header) }).end(),
      ),
    );
    const request = { method: "GET", url, path: "/", headers: {}, ssl: {}, signal: t.signal };
    const response = await sendHttp({ ...request, body: undefined, proxy: undefined });
    assert.equal(response.retryAfterMs, expectedMs);
  }
});

test("useLatestVersion writes a record under another name only if it has that alias", async (t) => {
  const latest = { id: 1, schema: JSON.stringify(record("Paid", { n: "int" })) };
  const { registry } = await mockRegistry(t, { "/subjects/t-value/versions/latest": latest });
  const cancelled = record("Cancelled", { n: "int" });
  const send = async (schema: object) =>
    avro(registry, { schema, useLatestVersion: true }).serialize({ n: 1 }, contextOf("t"));

  await assert.rejects(send(cancelled), {
    code: "INVALID_SCHEMA",
    message: /Cancelled would be written as Paid.*"aliases": \["Paid"\]/,
  });
  assert.deepEqual(await send({ ...cancelled, aliases: ["Paid"] }), one);
});

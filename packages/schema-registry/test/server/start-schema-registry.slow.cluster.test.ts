import assert from "node:assert/strict";
import { after, test } from "node:test";
import { startBroker } from "@naru/broker";
import { slow } from "@naru/harness/test-size";
import { startSchemaRegistry } from "../../src/index.ts";

const broker = await startBroker({ memory: true });
const { bootstrapServers } = broker;
after(() => broker.close());

async function register(
  url: string,
  schema: object,
): Promise<{ error_code?: number; message: string }> {
  const response = await fetch(`${url}/subjects/s/versions`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ schemaType: "JSON", schema: JSON.stringify(schema) }),
  });
  return (await response.json()) as { message: string };
}

test("a pattern that backtracks is interrupted, and the registry keeps serving", slow, async () => {
  await using registry = await startSchemaRegistry({ bootstrapServers });
  await register(registry.url, { properties: { [`${"a".repeat(60)}b`]: {} } });
  const { message } = await register(registry.url, { patternProperties: { "^(a+)+$": false } });
  assert.match(message, /exceeds the limit of \d+ ms/);
  assert.equal((await register(registry.url, {})).error_code, undefined);
});

test("a schema just below the size limit is stored, and one above it is rejected", async () => {
  await using registry = await startSchemaRegistry({ bootstrapServers, topic: "large" });
  assert.equal(
    (await register(registry.url, { title: "a".repeat(999_800) })).error_code,
    undefined,
  );
  assert.equal((await register(registry.url, { title: "a".repeat(1_000_000) })).error_code, 42209);
});

test("startup fails on invalid options and on a port in use", async () => {
  await using registry = await startSchemaRegistry({ bootstrapServers });
  for (const [options, error] of [
    [{ port: Number(new URL(registry.url).port) }, /already in use/],
    [{ host: "0.0.0.0", port: -1 }, /port is -1.*reachable from other machines/s],
    [{ tls: { cert: "not PEM", key: "not PEM" } }, /cannot be loaded/],
  ] as const)
    await assert.rejects(startSchemaRegistry({ bootstrapServers, ...options }), error);
});

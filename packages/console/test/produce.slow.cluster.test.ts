import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker } from "@naru/broker";
import { ConsoleClient } from "@naru/harness/console/console-client";
import { silentLogger } from "@naru/runtime";
import { startSchemaRegistry } from "@naru/schema-registry";
import { SchemaRegistryClient } from "@naru/schema-registry/serdes";
import { startConsole } from "../src/index.ts";

test("text is serialized with the topic's schemas, and never written raw by accident", async () => {
  await using broker = await startBroker({ port: 0 });
  const connection = { ...broker.clientOptions(), logger: silentLogger };
  await using server = await startSchemaRegistry(connection);
  const schemaRegistry = { url: server.url, maxRetries: 0 };
  await using running = await startConsole(connection, { listen: "127.0.0.1:0", schemaRegistry });

  const page = new ConsoleClient(running.url);
  const produce = async (fields: object) =>
    (await page.post("produce", { topic: "t", key: "1", value: '{"id":2}', ...fields })).text();
  const registry = new SchemaRegistryClient(server.url);
  const schema = 'syntax = "proto3"; message M { int32 id = 1; }';
  await page.post("createTopic", { topic: "t" });

  await registry.register("t-value", { schemaType: "PROTOBUF", schema });
  await produce({});
  await registry.register("t-key", { schemaType: "AVRO", schema: '"int"' });
  await produce({ value: null });
  assert.match(await produce({ value: '{"di":2}' }), /t-value.*di.* is unknown/);
  assert.match(await produce({ key: "one" }), /t-key.*JSON/);

  await server.close();
  assert.match(await produce({}), /Cannot check whether t has a schema/);
  await produce({ encoding: "raw", value: "x" });

  const { records } = await page.search({
    topic: "t",
    from: "oldest",
    keyFormat: "hex",
    valueFormat: "hex",
  });
  assert.deepEqual(
    records.map(({ key, value }) => [key, value].map((each) => each?.text.replaceAll(" ", ""))),
    [
      ["31", "0000000001000802"],
      ["000000000202", undefined],
      ["31", "78"],
    ],
  );
});

// Starts a schema registry, and sends a record in each format. The smoke test runs this file as it
// is, and the suite `install` converts it to `require`.
import assert from "node:assert/strict";
import { startBroker } from "naru/broker";
import { Kafka, topic } from "naru/client";
import { startSchemaRegistry } from "naru/schema-registry";
import { avro, jsonSchema, protobuf, SchemaRegistryClient } from "naru/schema-registry/serdes";

async function main() {
  const broker = await startBroker({ memory: true });
  const server = await startSchemaRegistry({ bootstrapServers: broker.bootstrapServers });
  const kafka = new Kafka({ bootstrapServers: broker.bootstrapServers });
  const registry = new SchemaRegistryClient(server.url);
  const serdes = [
    avro(registry, {
      schema: { type: "record", name: "A", fields: [{ name: "id", type: "long" }] },
    }),
    protobuf(registry, { schema: 'syntax = "proto3"; message A { int64 id = 1; }' }),
    jsonSchema(registry, {
      schema: { $schema: "http://json-schema.org/draft-04/schema#", required: ["id"] },
    }),
  ];
  const topics = serdes.map((value, index) => topic(`orders-${index}`, { value }));
  const id = 2n ** 63n - 1n;
  await kafka.producer().send(topics.map((topic) => ({ topic, value: { id } })));
  const consumer = kafka.consumer({ topics, autoOffsetReset: "earliest" });
  const ids = [];
  for await (const { value } of consumer.records({ until: "end" })) ids.push(value.id);
  assert.deepEqual(ids, [id, id, id]);
  for (const each of [kafka, server, broker]) await each.close();
  console.log("round trip complete");
}

void main();

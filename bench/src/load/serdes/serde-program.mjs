// Prints the CPU nanoseconds that one library needs to serialize and deserialize one order.
//
//   serde-program.mjs LIBRARY FORMAT REGISTRY_URL PEER_DIRECTORY
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { recordHeaders } from "@naru/client";
import * as naru from "@naru/schema-registry/serdes";

const CPU_MS = { warmUp: 400, measured: 300 };
const [library, format, url, peerDirectory] = process.argv.slice(2);
const requirePeer = createRequire(`${peerDirectory}/`);
const topic = `${library}-${format}`;

const order = {
  id: 1234567890123,
  customer: "customer-1234567",
  paid: true,
  note: "Leave it at the door",
  lines: [1, 2, 3].map((quantity) => ({ sku: `sku-0000${quantity}`, quantity, price: 19.99 })),
};
const record = (name, types) => ({
  type: "record",
  name,
  namespace: "shop",
  fields: Object.entries(types).map(([name, type]) => ({ name, type })),
});
const object = (types) => ({
  type: "object",
  properties: Object.fromEntries(
    Object.entries(types).map(([name, type]) => [name, type.type ? type : { type }]),
  ),
});
const schema = {
  AVRO: JSON.stringify(
    record("Order", {
      id: "long",
      customer: "string",
      paid: "boolean",
      note: ["null", "string"],
      lines: {
        type: "array",
        items: record("Line", { sku: "string", quantity: "int", price: "double" }),
      },
    }),
  ),
  JSON: JSON.stringify(
    object({
      id: "integer",
      customer: "string",
      paid: "boolean",
      note: "string",
      lines: {
        type: "array",
        items: object({ sku: "string", quantity: "integer", price: "number" }),
      },
    }),
  ),
  PROTOBUF: `syntax = "proto3"; package shop;
    message Order {
      int64 id = 1; string customer = 2; bool paid = 3; string note = 4; repeated Line lines = 5;
    }
    message Line { string sku = 1; int32 quantity = 2; double price = 3; }`,
}[format];

const registry = new naru.SchemaRegistryClient(url);
const { id } = await registry.request("POST", `/subjects/${topic}-value/versions`, {
  schemaType: format,
  schema,
});

/** Factories that return a serializer and a deserializer. All validate JSON in both directions. */
const libraries = {
  naru() {
    const create = { AVRO: naru.avro, JSON: naru.jsonSchema, PROTOBUF: naru.protobuf }[format];
    const serde = create(registry, { schema, jsonFailInvalidSchema: true });
    const context = { topic, isKey: false, headers: recordHeaders([]) };
    return [() => serde.serialize(order, context), (bytes) => serde.deserialize(bytes, context)];
  },
  kafkajs() {
    const client = new (requirePeer("@kafkajs/confluent-schema-registry").SchemaRegistry)({
      host: url,
    });
    return [() => client.encode(id, order), (bytes) => client.decode(bytes)];
  },
  async confluent() {
    const peer = requirePeer("@confluentinc/schemaregistry");
    const client = new peer.SchemaRegistryClient({ baseURLs: [url] });
    const name = { AVRO: "Avro", JSON: "Json", PROTOBUF: "Protobuf" }[format];
    const { value = order, ...types } = format === "PROTOBUF" ? await protobufMessage() : {};
    const options = { validate: true, subjectNameStrategyType: "TOPIC" };
    const writer = new peer[`${name}Serializer`](client, peer.SerdeType.VALUE, {
      ...options,
      ...types,
      useLatestVersion: true,
    });
    const reader = new peer[`${name}Deserializer`](client, peer.SerdeType.VALUE, options);
    return [() => writer.serialize(topic, value), (bytes) => reader.deserialize(topic, bytes)];
  },
};

async function protobufMessage() {
  const { create, createMutableRegistry } = requirePeer("@bufbuild/protobuf");
  const { fileDesc } = requirePeer("@bufbuild/protobuf/codegenv2");
  const file = fileDesc(
    (await registry.request("GET", `/schemas/ids/${id}?format=serialized`)).schema,
  );
  return { value: create(file.messages[0], order), registry: createMutableRegistry(file) };
}

async function cpuNsPerCall(call, cpuMs) {
  const start = process.cpuUsage();
  for (let count = 1_000; ; count += 1_000) {
    for (let left = 1_000; left > 0; left -= 1) {
      const result = call();
      if (result instanceof Promise) await result;
    }
    const { user, system } = process.cpuUsage(start);
    if (user + system > 1_000 * cpuMs) return (1_000 * (user + system)) / count;
  }
}

const [write, read] = await libraries[library]();
const bytes = await write();
assert.equal((await read(bytes)).lines[2].sku, order.lines[2].sku);
const results = {};
for (const [name, call] of Object.entries({ serialize: write, deserialize: () => read(bytes) })) {
  await cpuNsPerCall(call, CPU_MS.warmUp);
  results[name] = await cpuNsPerCall(call, CPU_MS.measured);
}
console.log(JSON.stringify(results));

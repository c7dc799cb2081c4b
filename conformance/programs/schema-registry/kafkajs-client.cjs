const assert = require("node:assert/strict");
const { SchemaRegistry } = require("@kafkajs/confluent-schema-registry");

const host = process.argv[2];
const record = (name, field) =>
  JSON.stringify({ type: "record", name, namespace: "shop", fields: [field] });
const cases = {
  AVRO: {
    name: "shop.Item",
    item: record("Item", { name: "sku", type: "string" }),
    order: record("Order", { name: "item", type: "shop.Item" }),
    incompatible: '{"type":"record","name":"Other","namespace":"shop","fields":[]}',
  },
  JSON: {
    name: "https://example.com/item",
    item: '{"$id":"https://example.com/item","type":"object"}',
    order: '{"type":"object","properties":{"item":{"$ref":"https://example.com/item"}}}',
    incompatible: '{"type":"string"}',
  },
  PROTOBUF: {
    name: "item.proto",
    item: 'syntax = "proto3"; package shop; message Item { string sku = 1; }',
    order: 'syntax = "proto3"; package shop; import "item.proto"; message Order { Item item = 1; }',
    incompatible: 'syntax = "proto3"; package shop; message Order { int32 item = 1; }',
  },
};

async function main() {
  for (const [type, { name, item, order, incompatible }] of Object.entries(cases)) {
    const registry = new SchemaRegistry({ host });
    const subject = `orders-${type}`;
    await registry.register({ type, schema: item }, { subject: type });
    const references = [{ name, subject: type, version: 1 }];
    const { id } = await registry.register({ type, schema: order, references }, { subject });
    assert.equal(await registry.getLatestSchemaId(subject), id);
    assert.equal(await registry.getRegistryIdBySchema(type, { type, schema: item }), id - 1);
    const bytes = await registry.encode(id, { item: { sku: "a" } });
    assert.equal((await new SchemaRegistry({ host }).decode(bytes)).item.sku, "a");
    await assert.rejects(registry.register({ type, schema: incompatible }, { subject }), {
      status: 409,
    });
  }
}

void main();

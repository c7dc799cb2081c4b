import assert from "node:assert/strict";
import { after, test } from "node:test";
import { ApiSchema } from "@bufbuild/protobuf/wkt";
import { startBroker } from "@naru/broker";
import { recordHeaders, type Serde } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { startSchemaRegistry } from "@naru/schema-registry";
import {
  jsonSchema,
  SchemaRegistryClient,
  typedAvro,
  typedJsonSchema,
  typedProtobuf,
} from "@naru/schema-registry/serdes";
import { Type as Type0 } from "@sinclair/typebox";
import { Type } from "typebox";
import { z } from "zod";

const broker = await startBroker({ memory: true });
const server = await startSchemaRegistry({
  bootstrapServers: broker.bootstrapServers,
  logger: silentLogger,
});
after(async () => {
  for (const each of [server, broker]) await each[Symbol.asyncDispose]();
});
const registry = new SchemaRegistryClient(server.url);
const anyJson = jsonSchema(registry, { schema: {} });
let topicCount = 0;

/** Writes a value to a new subject, and reads it. */
async function transfer<In, Out>(
  writer: Serde<In, unknown>,
  value: NoInfer<In>,
  reader: Serde<never, Out>,
): Promise<Out> {
  const context = { topic: `t${topicCount++}`, isKey: false, headers: recordHeaders([]) };
  return reader.deserialize((await writer.serialize(value, context)) as Buffer, context);
}

test("typedAvro and typedProtobuf accept their input types", async () => {
  const fields = [
    { name: "id", type: "long" },
    { name: "at", type: { type: "long", logicalType: "timestamp-micros" } },
    { name: "note", type: ["string", "null"] },
    { name: "count", type: "int", default: 1 },
  ] as const;
  const order = typedAvro(registry, { schema: { type: "record", name: "Order", fields } });
  assert.deepEqual(await transfer(order, { id: 1, at: new Date(2) }, order), {
    id: 1n,
    at: 2_000n,
    note: null,
    count: 1,
  });
  const api = typedProtobuf(registry, { schema: ApiSchema });
  const { methods } = await transfer(api, { methods: [{ name: "get" }] }, api);
  assert.deepEqual([methods[0]?.name, methods[0]?.options], ["get", []]);
});

test("a validator's output is written, and is not transformed again when read or stored", async () => {
  const cents = z
    .number()
    .transform((euros) => 100 * euros)
    .pipe(z.int());
  const serde = typedJsonSchema(registry, {
    schema: z.object({ price: cents, currency: z.string().default("EUR") }),
  });
  const value = { price: 2, passwordHash: "secret" };
  for (const reader of [serde, anyJson])
    assert.deepEqual(await transfer(serde, value, reader), { price: 200, currency: "EUR" });
  const state = await serde.synchronous!({ topic: "changelog", isKey: false });
  const output = await transfer(serde, value, serde);
  for (const stored of [output, value])
    assert.deepEqual(await transfer(state, stored, state), output);
  await assert.rejects(transfer(serde, { price: 0.001 }, serde), {
    code: "INVALID_VALUE",
    message: /price is invalid/,
  });
});

test("a validator fills in the default of a property that is not required", async () => {
  const schema = z.object({ size: z.string().default("S").optional() });
  assert.deepEqual(await transfer(anyJson, {}, typedJsonSchema(registry, { schema })), {
    size: "S",
  });
});

test("a validator is rejected if it is asynchronous or its output is not JSON", async () => {
  assert.throws(() => typedJsonSchema(registry, { schema: z.date() }), { code: "INVALID_SCHEMA" });
  const serde = typedJsonSchema(registry, { schema: z.int().refine(async () => true) });
  await assert.rejects(transfer(serde, 1, serde), /validates asynchronously/);
});

for (const [library, schema] of Object.entries({
  Zod: z.object({ id: z.number(), size: z.string().default("S") }),
  "TypeBox 0.34": Type0.Object({ id: Type0.Number(), size: Type0.String({ default: "S" }) }),
  "TypeBox 1": Type.Object({ id: Type.Number(), size: Type.String({ default: "S" }) }),
})) {
  test(`with ${library}, a record is read as the inferred type or rejected`, async () => {
    const serde = typedJsonSchema(registry, { schema });
    assert.deepEqual(await transfer(serde, { id: 1e20, size: "L" }, serde), {
      id: 1e20,
      size: "L",
    });
    assert.deepEqual(await transfer(anyJson, { id: 1 }, serde), { id: 1, size: "S" });
    assert.equal((await transfer(anyJson, { id: 1, size: "L", added: 1 }, serde)).size, "L");
    for (const id of ["1", 2n ** 53n + 1n])
      await assert.rejects(transfer(anyJson, { id }, serde), { code: "INVALID_RECORD" });
  });
}

test("the client registers, checks, gets, lists and deletes schemas", async () => {
  const [subject, schemaType] = ["a/b", "AVRO"] as const;
  const { id } = await registry.register(subject, { schemaType, schema: "int" });
  assert.equal((await registry.register(subject, { schemaType, schema: ["int"] })).version, 2);
  const text = { schemaType, schema: Buffer.from('"string"') };
  const { isCompatible, messages } = await registry.checkCompatibility(subject, text);
  assert.ok(!isCompatible && messages.length > 0);
  await assert.rejects(registry.register(subject, text), { status: 409 });
  await assert.rejects(registry.register(subject, { schemaType, schema: "" }), /is empty/);
  for (const found of [await registry.getVersion(subject, 1), await registry.getSchemaById(id)])
    assert.partialDeepStrictEqual(found, { id, schemaType, schema: '"int"', references: [] });
  assert.equal(await registry.deleteVersion(subject, "latest"), 2);
  assert.deepEqual(await registry.listVersions(subject, { deleted: true }), [1, 2]);
  assert.deepEqual(await registry.deleteSubject(subject), [1]);
  assert.ok((await registry.listSubjects({ deleted: true })).includes(subject));
  await registry.deleteSubject(subject, { permanent: true });
  assert.ok(!(await registry.listSubjects({ deleted: true })).includes(subject));
});

test("a serde that is created after a deletion registers its schema again", async () => {
  for (const version of [1, 2]) {
    const serde = typedAvro(registry, { schema: "float", subject: "again" });
    await transfer(serde, 1, serde);
    assert.deepEqual(await registry.deleteSubject("again"), [version]);
  }
});

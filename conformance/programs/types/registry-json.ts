import { Type as Type0 } from "@sinclair/typebox";
import { topic, type Kafka, type Producer } from "naru/client";
import { jsonSchema, SchemaRegistryClient, typedJsonSchema } from "naru/schema-registry/serdes";
import { Type } from "typebox";
import { z } from "zod";

const registry = new SchemaRegistryClient("http://localhost:8081");
const schemas = {
  zod: z.object({ id: z.int(), tags: z.array(z.enum(["new"])).default([]) }),
  typeBox0: Type0.Object({ id: Type0.Integer(), note: Type0.Optional(Type0.String()) }),
  typeBox1: Type.Object({
    id: Type.Integer(),
    sizes: Type.Optional(Type.Record(Type.String(), Type.Union([Type.Literal("S"), Type.Null()]))),
    pair: Type.Optional(Type.Tuple([Type.String(), Type.Number()])),
  }),
  literal: {
    type: "object",
    properties: { id: { $ref: "#/$defs/id" }, parts: { type: "array", items: { $ref: "#" } } },
    required: ["id"],
    $defs: { id: { type: "integer" } },
  },
} as const;

export const zod = topic("a", { value: typedJsonSchema(registry, { schema: schemas.zod }) });
export const typeBox0 = topic("b", {
  value: typedJsonSchema(registry, { schema: schemas.typeBox0 }),
});
export const typeBox1 = topic("c", {
  value: typedJsonSchema(registry, { schema: schemas.typeBox1 }),
});
export const literal = topic("d", {
  value: typedJsonSchema(registry, { schema: schemas.literal }),
});
export const untyped = topic("e", { value: jsonSchema(registry, { schema: schemas.zod }) });

export async function send(producer: Producer): Promise<void> {
  await producer.send({ topic: zod, value: { id: 1 } });
  await producer.send({ topic: typeBox0, value: { id: 1 } });
  await producer.send({ topic: typeBox1, value: { id: 1, sizes: { a: "S" }, pair: ["a", 1] } });
  await producer.send({ topic: literal, value: { id: 1, parts: [{ id: 2 }] } });
  await producer.send({ topic: untyped, value: "jsonSchema does not infer from the schema" });
  // @ts-expect-error The enum has no such value.
  await producer.send({ topic: zod, value: { id: 1, tags: ["old"] } });
  // @ts-expect-error `id` is required.
  await producer.send({ topic: typeBox0, value: { note: "a" } });
  // @ts-expect-error The union has no such value.
  await producer.send({ topic: typeBox1, value: { id: 1, sizes: { a: "M" } } });
  // @ts-expect-error The items are swapped.
  await producer.send({ topic: typeBox1, value: { id: 1, pair: [1, "a"] } });
  // @ts-expect-error References are followed.
  await producer.send({ topic: literal, value: { id: 1, parts: [{ id: "2" }] } });
}

export async function read(kafka: Kafka): Promise<void> {
  for await (const record of kafka.consumer({ topics: [zod, typeBox0, typeBox1, literal] })) {
    record.value!.id satisfies number;
    if (record.topic === "a") record.value!.tags satisfies "new"[];
    // @ts-expect-error `id` is a number.
    record.value!.id satisfies string;
  }
}

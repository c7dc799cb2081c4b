import { topic, type Producer, type Serde } from "naru/client";
import {
  avro,
  SchemaRegistryClient,
  typedAvro,
  type AvroOutput,
} from "naru/schema-registry/serdes";

const registry = new SchemaRegistryClient("http://localhost:8081");
const money = {
  type: "record",
  name: "bank.Money",
  fields: [{ name: "amount", type: { type: "bytes", logicalType: "decimal", precision: 9 } }],
} as const;
const schema = {
  type: "record",
  name: "Order",
  namespace: "com.shop",
  fields: [
    { name: "id", type: "long" },
    { name: "at", type: { type: "long", logicalType: "timestamp-millis" } },
    { name: "size", type: { type: "enum", name: "Size", symbols: ["S", "L"] }, default: "S" },
    { name: "parts", type: { type: "array", items: "Order" }, default: [] },
    {
      name: "payment",
      type: [
        "null",
        "bank.Money",
        { type: "record", name: "Gift", fields: [{ name: "size", type: "Size" }] },
      ],
    },
  ],
} as const;

export const orders = topic("orders", {
  key: typedAvro(registry, { schema: "long" }),
  value: typedAvro(registry, { schema, references: [{ name: "bank.Money", schema: money }] }),
});

export async function send(producer: Producer): Promise<void> {
  const value = { id: 1, at: new Date() };
  await producer.send({
    topic: orders,
    key: 1n,
    value: { ...value, parts: [value], payment: { amount: "5" } },
  });
  // @ts-expect-error The key is a long.
  await producer.send({ topic: orders, key: "1", value });
  // @ts-expect-error `at` has no default.
  await producer.send({ topic: orders, value: { id: 1 } });
  // @ts-expect-error The enum has no such symbol.
  await producer.send({ topic: orders, value: { ...value, size: "M" } });
  // @ts-expect-error Recursive records are checked too.
  await producer.send({ topic: orders, value: { ...value, parts: [{ ...value, id: "1" }] } });
  // @ts-expect-error Referenced records are checked too.
  await producer.send({ topic: orders, value: { ...value, payment: { amount: true } } });
}

export function read(order: AvroOutput<typeof schema, typeof money>): void {
  order satisfies { id: bigint; at: Date; size: "S" | "L"; parts: { id: bigint }[] };
  if (order.payment?.$type === "com.shop.Gift") order.payment.size satisfies "S" | "L";
  // @ts-expect-error A long is read as a bigint.
  order.id satisfies number;
}

// `avro` does not infer from the schema.
export const declared: Serde<{ other: string }> = avro(registry, { schema });
export const untyped = topic("untyped", { value: avro(registry, { schema }) });
export const sendAnything = (producer: Producer): Promise<unknown> =>
  producer.send({ topic: untyped, value: 1 });

// If the schema is not a literal, the value type is `unknown`.
export const parsed: Serde<unknown> = typedAvro(registry, { schema: JSON.parse("{}") });

import { create } from "@bufbuild/protobuf";
import { topic, type Kafka, type Producer } from "naru/client";
import { SchemaRegistryClient, typedProtobuf } from "naru/schema-registry/serdes";
import { OrderSchema, type Order } from "./generated/order-pb.js";

const registry = new SchemaRegistryClient("http://localhost:8081");

export const orders = topic("orders", { value: typedProtobuf(registry, { schema: OrderSchema }) });

export async function send(producer: Producer): Promise<void> {
  await producer.send({ topic: orders, value: create(OrderSchema) });
  await producer.send({
    topic: orders,
    value: {
      parts: [{ id: 1 }],
      placedAt: new Date(),
      extra: { a: [1] },
      payment: { case: "card", value: "x" },
    },
  });
  // @ts-expect-error The message has no such field.
  await producer.send({ topic: orders, value: { parts: [{ name: "tea" }] } });
  // @ts-expect-error The value belongs to another case.
  await producer.send({ topic: orders, value: { payment: { case: "card", value: 1 } } });
}

export async function read(kafka: Kafka): Promise<void> {
  for await (const { value } of kafka.consumer({ topics: [orders] })) {
    value satisfies Order | null;
    // @ts-expect-error An int64 is read as a bigint.
    value!.id satisfies number;
  }
}

// Type tests for `serdes.json` with each schema library. This file is compiled, not run.
import { type } from "arktype";
import { Kafka, serdes, topic, type Serde } from "naru/client";
import { KafkaTemplate } from "naru/listener";
import { stores, StreamsBuilder } from "naru/streams";
import * as v from "valibot";
import { z } from "zod";

const date = z.codec(z.iso.datetime(), z.date(), {
  decode: (text) => new Date(text),
  encode: (value) => value.toISOString(),
});
const order = z.object({ count: z.number().default(1), at: date });

export const plain = topic("plain", { value: serdes.json<{ count: number }>() });
export const zod = topic("zod", { key: serdes.string, value: serdes.json(order) });
export const valibot = topic("valibot", {
  value: serdes.json(v.object({ count: v.pipe(v.string(), v.transform(Number)) })),
});
export const arktype = topic("arktype", { value: serdes.json(type({ count: "number = 1" })) });

export const kafka = new Kafka();
export const producer = kafka.producer();
export const consumer = kafka.consumer({ topics: [plain, zod, valibot, arktype] });

export async function produce() {
  await producer.send({ topic: plain, value: { count: 1 } });
  // @ts-expect-error -- a wrong field type
  await producer.send({ topic: plain, value: { count: "1" } });

  await producer.send({ topic: zod, value: { at: "2030-01-01T00:00:00Z" } });
  await producer.send({ topic: zod, value: { count: 1, at: new Date() } });
  await new KafkaTemplate(kafka).send(zod, { at: "2030-01-01T00:00:00Z" });
  // @ts-expect-error -- neither the input nor the output
  await producer.send({ topic: zod, value: { at: 0 } });
  // @ts-expect-error -- a missing field
  await new KafkaTemplate(kafka).send(zod, { count: 1 });

  await producer.send({ topic: valibot, value: { count: "1" } });
  // @ts-expect-error -- a wrong field type
  await producer.send({ topic: valibot, value: { count: true } });

  await producer.send({ topic: arktype, value: {} });
  // @ts-expect-error -- a wrong field type
  await producer.send({ topic: arktype, value: { count: "1" } });
}

export async function consume() {
  for await (const record of consumer) {
    record.value!.count satisfies number;
    if (record.topic !== "zod") continue;
    record.value!.at satisfies Date;
    // @ts-expect-error -- consumers receive the output
    record.value!.at satisfies string;
  }
}

export const stream = new StreamsBuilder().stream(zod);
stream.to(zod);
stream.mapValues(() => ({ at: "2030-01-01T00:00:00Z" })).to(zod);
// @ts-expect-error -- neither the input nor the output
stream.mapValues(() => ({ at: 0 })).to(zod);

// Code that refers only to the schema's output type must compile too.
type Order = z.output<typeof order>;
declare function valueOf<T>(serde: Serde<T>): T;
export const annotated: Serde<Order> = serdes.json(order);
export const explicit: Serde<Order> = serdes.json<Order>(order);
export const inferred: Order = [valueOf(serdes.json(order))].map((each) => each)[0]!;
export const store = stores.keyValue("orders", { value: serdes.json(order) });
export function generic<T>(schema: z.ZodType<T>, value: T) {
  const serde: Serde<T> = serdes.json(schema);
  void producer.send({ topic: topic("t", { value: serde }), value });
  void producer.send({ topic: topic("t", { value: serdes.json(schema) }), value });
}
export function genericSchema<S extends z.ZodType<{ id: string }>>(schema: S, value: z.output<S>) {
  void producer.send({ topic: topic("t", { value: serdes.json(schema) }), value });
}

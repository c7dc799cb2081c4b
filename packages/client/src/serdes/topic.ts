import type { Payload } from "../records/payload.ts";
import type { Serde } from "./serde.ts";

/** The default serde. Serializes strings or bytes, and deserializes to a Buffer. */
export type Raw = Serde<Payload, Buffer>;

// oxlint-disable-next-line typescript/no-explicit-any -- any serde fits; its types are read below
type AnySerde = any;

/** A topic with its key and value types, shared by producers and consumers. */
export interface Topic<Name extends string = string, Key = AnySerde, Value = AnySerde> {
  readonly name: Name;
  readonly key: Key;
  readonly value: Value;
}

/** The type that a serde serializes. For the serde of a schema, its input or its output. */
export type InOf<S> =
  S extends Serde<infer In, AnySerde>
    ? In | ("~input" extends keyof S ? Exclude<S["~input"], undefined> : never)
    : never;

/** The type that a serde deserializes to. */
export type OutOf<S> = S extends Serde<AnySerde, infer Out> ? Out : never;

/** The key type that a producer sends to a topic. For a topic name, a string or bytes. */
export type KeyIn<T> = T extends Topic<string, infer Key> ? InOf<Key> : Payload;

/** The value type that a producer sends to a topic. For a topic name, a string or bytes. */
export type ValueIn<T> = T extends Topic<string, AnySerde, infer Value> ? InOf<Value> : Payload;

const raw: Raw = { serialize: (value) => value, deserialize: (bytes) => bytes };

/**
 * Defines a topic with its key and value serdes. Without a serde, producers send strings or bytes
 * and consumers receive a Buffer.
 *
 * @example
 * ```ts
 * import { Kafka, serdes, topic } from "naru/client";
 *
 * const orders = topic("orders", { key: serdes.string, value: serdes.json<{ total: number }>() });
 * await using kafka = new Kafka({ bootstrapServers: "localhost:9092" });
 * await kafka.producer().send({ topic: orders, key: "100", value: { total: 12.5 } });
 * ```
 */
export function topic<const Name extends string, Key = Raw, Value = Raw>(
  name: Name,
  serdes: { readonly key?: Key; readonly value?: Value } = {},
): Topic<Name, Key, Value> {
  const { key = raw as Key, value = raw as Value } = serdes;
  return { name, key, value };
}

import type { Serde } from "@naru/client";
import type { SchemaRegistryClient } from "../client/schema-registry-client.ts";
import { avroFormat } from "./avro/avro-codec.ts";
import { jsonFormat } from "./json/json-codec.ts";
import { generatedSchema } from "./protobuf/generated-schema.ts";
import { protobufFormat } from "./protobuf/protobuf-codec.ts";
import { registrySerde } from "./registry-serde.ts";
import type { SchemaOptions } from "./serde-options.ts";

/** The options of `protobuf`. `schema` may also be a message schema from `protoc-gen-es`. */
export interface ProtobufOptions extends SchemaOptions {
  /** The name of the message type, with or without its package. Default: the first in the file. */
  readonly message?: string | undefined;
}

/**
 * Creates an Avro serde. A `long` is a bigint, a decimal is a string, and unions are unwrapped.
 *
 * @example
 * ```ts
 * import { topic } from "naru/client";
 * import { avro, SchemaRegistryClient } from "naru/schema-registry/serdes";
 *
 * const registry = new SchemaRegistryClient("http://localhost:8081");
 * const schema = { type: "record", name: "Order", fields: [{ name: "id", type: "long" }] };
 * export const orders = topic("orders", { value: avro<{ id: bigint }>(registry, { schema }) });
 * ```
 */
export function avro<In = unknown, Out = In>(
  registry: SchemaRegistryClient,
  options: SchemaOptions = {},
): Serde<In, Out> {
  return registrySerde(registry, avroFormat, options);
}

/** Creates a Protobuf serde. Values have the shape of `@bufbuild/protobuf` messages. */
export function protobuf<In = unknown, Out = In>(
  registry: SchemaRegistryClient,
  options: ProtobufOptions = {},
): Serde<In, Out> {
  const { message, ...rest } = { ...options, ...generatedSchema(options) };
  return registrySerde(registry, protobufFormat(options.message ?? message), rest);
}

/** Creates a JSON Schema serde for drafts 4 to 2020-12. An integer beyond 2^53 is a bigint. */
export function jsonSchema<In = unknown, Out = In>(
  registry: SchemaRegistryClient,
  options: SchemaOptions = {},
): Serde<In, Out> {
  return registrySerde(registry, jsonFormat, options);
}

import type { Serde } from "@naru/client";
import { invalidOption } from "../client/registry-options.ts";
import type { SchemaRegistryClient } from "../client/schema-registry-client.ts";
import type { AvroInput, AvroOutput } from "./avro/avro-inference.ts";
import type { JsonSchemaInput, JsonSchemaOutput } from "./json/json-inference.ts";
import { typedJsonFormat } from "./json/typed-json-codec.ts";
import { offlineSerdesOf, withOfflineSerdes } from "./offline-serde.ts";
import type { GeneratedMessageSchema, ProtobufInput } from "./protobuf/protobuf-inference.ts";
import { registrySerde } from "./registry-serde.ts";
import type { SchemaOptions, SchemaReference } from "./serde-options.ts";
import { avro, protobuf } from "./serdes.ts";

/** Creates an Avro serde whose types are inferred from a schema written `as const`. */
export function typedAvro<
  const Schema extends string | object,
  const References extends readonly SchemaReference[] = [],
>(
  registry: SchemaRegistryClient,
  options: TypedSchemaOptions<Schema, References>,
): Serde<
  AvroInput<Schema, References[number]["schema"]>,
  AvroOutput<Schema, References[number]["schema"]>
> {
  return avro<never>(registry, options);
}

/** Creates a Protobuf serde whose types are inferred from a `protoc-gen-es` message schema. */
export function typedProtobuf<Message>(
  registry: SchemaRegistryClient,
  options: TypedSchemaOptions<GeneratedMessageSchema<Message>>,
): Serde<ProtobufInput<Message>, Message> {
  return protobuf<never>(registry, options);
}

/**
 * Creates a JSON Schema serde whose types are inferred from a Standard JSON Schema validator, a
 * TypeBox type, or a schema written `as const`. It runs the validator, and also validates on read.
 */
export function typedJsonSchema<const Schema extends object>(
  registry: SchemaRegistryClient,
  options: TypedSchemaOptions<Schema>,
): Serde<JsonSchemaInput<Schema>, JsonSchemaOutput<Schema>> {
  if (Object(options.schema) !== options.schema)
    throw invalidOption("schema", "typedJsonSchema requires an object. For text, use jsonSchema.");
  const serdeFor = (use: "topic" | "state"): Serde<never> =>
    registrySerde(registry, typedJsonFormat(options.schema, use), options);
  return withOfflineSerdes<Serde<never>>(
    { ...serdeFor("topic"), synchronous: (target) => serdeFor("state").synchronous!(target) },
    (use) => offlineSerdesOf(serdeFor(use))(use),
  );
}

/** The options of a serde that infers its types. */
export interface TypedSchemaOptions<Schema, References = readonly SchemaReference[]> extends Omit<
  SchemaOptions,
  "schema" | "references"
> {
  /** The schema to write and read with. */
  readonly schema: Schema;
  /** All schemas that `schema` refers to, directly or indirectly, in any order. */
  readonly references?: References | undefined;
}

export type { SchemaRegistryClientOptions } from "../client/registry-options.ts";
export { SchemaRegistryClient } from "../client/schema-registry-client.ts";
export { SchemaRegistryError } from "../client/schema-registry-error.ts";
export type { SchemaOptions, SchemaReference } from "./serde-options.ts";
export { avro, jsonSchema, protobuf } from "./serdes.ts";
export type { ProtobufOptions } from "./serdes.ts";

export type { SchemaRegistryClientOptions } from "../client/registry-options.ts";
export { SchemaRegistryClient } from "../client/schema-registry-client.ts";
export { SchemaRegistryError } from "../client/schema-registry-error.ts";
export type {
  CompatibilityResult,
  RegisteredReference,
  RegisteredSchema,
  SchemaDefinition,
  SubjectVersion,
} from "../client/schema-definition.ts";
export type { SchemaType } from "../client/schema-source.ts";
export type { AvroInference, AvroInput, AvroOutput } from "./avro/avro-inference.ts";
export type {
  JsonSchemaInference,
  JsonSchemaInput,
  JsonSchemaOutput,
} from "./json/json-inference.ts";
export type {
  GeneratedMessageSchema,
  ProtobufFields,
  ProtobufInput,
} from "./protobuf/protobuf-inference.ts";
export type { SchemaInput, SchemaOptions, SchemaReference } from "./serde-options.ts";
export { avro, jsonSchema, protobuf } from "./serdes.ts";
export type { ProtobufOptions } from "./serdes.ts";
export { typedAvro, typedJsonSchema, typedProtobuf } from "./typed-serdes.ts";
export type { TypedSchemaOptions } from "./typed-serdes.ts";

/** Internals for the command line and the console. They may change in any release. */
export { RestClient, subjectPath } from "./client/rest-client.ts";
export { SchemaRegistryError } from "./client/schema-registry-error.ts";
export { loadFormat } from "./formats/parse-schema.ts";
export { SchemaLookups } from "./client/schema-lookups.ts";
export type { SchemaId, SchemaSource, SchemaVersion } from "./client/schema-source.ts";
export { jsonOf } from "./serdes/avro/avro-json.ts";
export type { Decode } from "./serdes/codec.ts";
export { findSchemaId, schemaHeaderName } from "./serdes/wire-format.ts";

/** Loads the conversions between records and JSON text, which need all three codec libraries. */
export function loadJsonText(): Promise<typeof import("./serdes/json-text.ts")> {
  return import("./serdes/json-text.ts");
}

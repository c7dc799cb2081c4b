/** Internals for the command line and the console. They may change in any release. */
export { RestClient, subjectPath } from "./client/rest-client.ts";
export type { SchemaDefinition } from "./client/schema-definition.ts";
export { lookupsOf, SchemaRegistryClient } from "./client/schema-registry-client.ts";
export { SchemaRegistryError } from "./client/schema-registry-error.ts";
export { loadFormat } from "./formats/parse-schema.ts";
export { SchemaLookups } from "./client/schema-lookups.ts";
export type { SchemaId, SchemaSource, SchemaType, SchemaVersion } from "./client/schema-source.ts";
export { jsonOf } from "./serdes/avro/avro-json.ts";
export type { Decode } from "./serdes/codec.ts";
export { findSchemaId, schemaHeaderName } from "./serdes/wire-format.ts";
export { highestIdIn, idFloorRecords, restoredIdFloor } from "./store/id-floor.ts";
export { startIdsAtClock } from "./store/start-ids-at-clock.ts";

/** Loads the printer of TypeScript types, which needs all three codec libraries. */
export function loadTypePrinter(): Promise<typeof import("./typescript/print-types.ts")> {
  return import("./typescript/print-types.ts");
}

/** Loads the conversions between records and JSON text, which need all three codec libraries. */
export function loadJsonText(): Promise<typeof import("./serdes/json-text.ts")> {
  return import("./serdes/json-text.ts");
}

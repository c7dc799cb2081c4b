import type { SchemaInput } from "../serdes/serde-options.ts";
import type { SchemaType } from "./schema-source.ts";

/** A schema to register or to check. */
export interface SchemaDefinition {
  readonly schemaType: SchemaType;
  /** Text or the bytes of a file. For Avro and JSON Schema, also an object that a serde accepts. */
  readonly schema: SchemaInput;
  /** The registered schemas that `schema` refers to directly. */
  readonly references?: readonly RegisteredReference[] | undefined;
  /** Normalizes the schema first. Default: the client's `normalizeSchemas`. */
  readonly normalize?: boolean | undefined;
}

/** A reference to a version of another subject. */
export interface RegisteredReference {
  /** The full type name (Avro), the import path (Protobuf) or the `$ref` URL (JSON Schema). */
  readonly name: string;
  readonly subject: string;
  readonly version: number;
}

/** A schema in the registry. */
export interface RegisteredSchema {
  readonly id: number;
  readonly schemaType: SchemaType;
  readonly schema: string;
  readonly references: readonly RegisteredReference[];
}

/** A schema as a version of a subject. */
export interface SubjectVersion extends RegisteredSchema {
  readonly subject: string;
  readonly version: number;
}

/** The result of a compatibility check. */
export interface CompatibilityResult {
  readonly isCompatible: boolean;
  /** The registry's reasons for an incompatibility. */
  readonly messages: readonly string[];
}

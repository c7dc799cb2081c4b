// The JSON records of the schemas topic, in the format of Confluent Schema Registry.
//
//   key                                                        value (null deletes)
//   {"keytype":"SCHEMA","subject":"s","version":1,"magic":1}   SchemaVersion
//   {"keytype":"CONFIG","subject":"s","magic":0}               SubjectConfig
//   {"keytype":"MODE","subject":"s","magic":0}                 {"mode":"READONLY"}
//
// A key without a subject is global. Compaction compares key bytes, so the field order is fixed.
// DELETE_SUBJECT and CLEAR_SUBJECT are read but never written: every record that Naru writes can be
// undone by another record with the same key.
import type { SchemaType } from "../formats/parse-schema.ts";

/** The CONFIG record of this subject keeps the highest id after its schema is deleted. */
export const MAX_ID_SUBJECT = "__naru_max_id";
/** The maximum of an id or a version. */
export const INT32_MAX = 2 ** 31 - 1;

export interface SchemaReference {
  readonly name: string;
  readonly subject: string;
  readonly version: number;
}

/** The content that a schema id identifies. */
export interface SchemaContent {
  readonly schemaType: SchemaType;
  readonly schema: string;
  readonly references?: readonly SchemaReference[] | undefined;
  readonly metadata?: { readonly properties?: Readonly<Record<string, unknown>> } | undefined;
  readonly ruleSet?: object | undefined;
}

export interface SchemaVersion extends SchemaContent {
  readonly subject: string;
  readonly version: number;
  readonly id: number;
  readonly deleted: boolean;
  /** The guid in base64. Without it, the guid is computed from the content. */
  readonly md5?: string | undefined;
}

export interface SubjectConfig {
  readonly compatibilityLevel?: string;
  readonly compatibilityPolicy?: string;
  readonly compatibilityGroup?: string;
  readonly normalize?: boolean;
  readonly validateNewSchemas?: boolean;
  readonly alias?: string;
}

export interface SchemaRecord {
  readonly key: string;
  readonly value: string | null;
}

/** Returns the record that stores a version. */
export function versionRecord(stored: SchemaVersion): SchemaRecord {
  const { subject, version, id, md5, references, metadata, ruleSet, schema, deleted } = stored;
  const schemaType = stored.schemaType === "AVRO" ? undefined : stored.schemaType;
  const value = {
    subject,
    version,
    id,
    md5,
    schemaType,
    references,
    metadata,
    ruleSet,
    schema,
    deleted,
  };
  return { ...versionTombstone(stored), value: JSON.stringify(value) };
}

/** Returns the record that permanently deletes a version. */
export function versionTombstone({
  subject,
  version,
}: Pick<SchemaVersion, "subject" | "version">): SchemaRecord {
  return { key: JSON.stringify({ keytype: "SCHEMA", subject, version, magic: 1 }), value: null };
}

/** Returns the record that sets a configuration or mode, or removes it if `value` is undefined. */
export function settingRecord(
  keytype: "CONFIG" | "MODE",
  subject: string | undefined,
  value: object | undefined,
): SchemaRecord {
  return {
    key: JSON.stringify({ keytype, subject, magic: 0 }),
    value: value === undefined ? null : JSON.stringify({ subject, ...value }),
  };
}

/** Returns the record that keeps ids up to `maxId` from being reused after compaction. */
export function maxIdRecord(maxId: number): SchemaRecord {
  return settingRecord("CONFIG", MAX_ID_SUBJECT, { compatibilityLevel: "NONE", maxId });
}

/** Returns whether a JSON value is an object. */
export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Parses a JSON object and drops its null fields, which mean the same as absent fields. */
export function parseObject(text: string): Record<string, unknown> {
  const value: unknown = JSON.parse(text);
  if (!isObject(value)) throw new Error("expected a JSON object");
  return Object.fromEntries(Object.entries(value).filter(([, field]) => field !== null));
}

import { createHash } from "node:crypto";
import { parseJson, printJson } from "../formats/exact-json.ts";
import { isObject, type SchemaContent } from "../store/schema-records.ts";

/** Returns Confluent's GUID: the MD5 of a schema's text, references, metadata and rule set. */
export function schemaGuid(content: SchemaContent): string {
  const { metadata, ruleSet } = content;
  return guidOf(content, [metadata && metadataText(metadata), ruleSet && ruleSetText(ruleSet)]);
}

/** Returns the GUID that earlier releases issued, if it differs. Record headers may contain it. */
export function legacyGuid(content: SchemaContent): string | undefined {
  const parts = [content.metadata, content.ruleSet].map((part) => part && sortedJson(part));
  return parts.some(Boolean) ? guidOf(content, parts) : undefined;
}

function guidOf(
  { schema, references = [] }: SchemaContent,
  parts: readonly (string | undefined)[],
): string {
  const hash = createHash("md5").update(schema);
  const int32 = Buffer.alloc(4);
  for (const { name, subject, version } of references) {
    int32.writeInt32BE(version);
    hash.update(name).update(subject).update(int32);
  }
  for (const part of parts) if (part !== undefined) hash.update(`\x01${part}`);
  return uuidOf(hash.digest());
}

function metadataText(metadata: object): string {
  const { tags, properties, sensitive } = metadata as Record<string, unknown>;
  return concatenate(tags, properties, sensitive);
}

function ruleSetText(ruleSet: object): string {
  const { migrationRules, domainRules, encodingRules, enableAt } = ruleSet as Record<
    string,
    unknown
  >;
  const rules = [migrationRules, domainRules, encodingRules].flat().filter(isObject);
  return rules.map(ruleText).join("") + concatenate(enableAt);
}

function ruleText(rule: Record<string, unknown>): string {
  const { name, doc, kind, mode, type, tags, params, expr, onSuccess, onFailure, disabled } = rule;
  return (
    concatenate(name, doc, kind ?? "TRANSFORM", mode ?? "WRITEREAD", type, tags, params) +
    concatenate(expr, onSuccess, onFailure, disabled === true ? "\x01" : "")
  );
}

/** Joins values without separators. An array is a sorted set, and an object a sorted map. */
function concatenate(...values: unknown[]): string {
  const textOf = (value: unknown): unknown => {
    if (Array.isArray(value))
      return [...new Set(value.map((item) => concatenate(item)))].sort().join("");
    if (!isObject(value)) return value;
    return Object.keys(value)
      .sort()
      .map((key) => concatenate(key, value[key]))
      .join("");
  };
  return values.map(textOf).join("");
}

/** Formats 16 bytes as a UUID. */
export function uuidOf(bytes: Buffer): string {
  return bytes.toString("hex").replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

/** Returns JSON that is equal for equal values, regardless of the order of their keys. */
export function sortedJson(value: object): string {
  return printJson(parseJson(JSON.stringify(value)), { sortsKeys: true });
}

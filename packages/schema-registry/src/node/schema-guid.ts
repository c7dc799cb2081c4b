import { createHash } from "node:crypto";
import { parseJson, printJson } from "../formats/exact-json.ts";
import type { SchemaContent } from "../store/schema-records.ts";

/** Returns the MD5 of a schema's text, references, metadata and rule set as a UUID. */
export function schemaGuid({ schema, references = [], metadata, ruleSet }: SchemaContent): string {
  const hash = createHash("md5").update(schema);
  const int32 = Buffer.alloc(4);
  for (const { name, subject, version } of references) {
    int32.writeInt32BE(version);
    hash.update(name).update(subject).update(int32);
  }
  for (const part of [metadata, ruleSet])
    if (part !== undefined) hash.update(`\x01${sortedJson(part)}`);
  return uuidOf(hash.digest());
}

/** Formats 16 bytes as a UUID. */
export function uuidOf(bytes: Buffer): string {
  return bytes.toString("hex").replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

/** Returns JSON that is equal for equal values, regardless of the order of their keys. */
export function sortedJson(value: object): string {
  return printJson(parseJson(JSON.stringify(value)), { sortsKeys: true });
}

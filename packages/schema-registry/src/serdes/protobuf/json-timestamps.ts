import type { DescField, DescMessage } from "@bufbuild/protobuf";
import { fromSqlTimestamp } from "../sql-timestamp.ts";

/** Converts the Timestamp fields of a message's JSON from a database's format to RFC 3339. */
export function withRfcTimestamps(type: DescMessage, json: unknown): unknown {
  if (type.typeName === "google.protobuf.Timestamp" && typeof json === "string")
    return fromSqlTimestamp(json);

  return mapValues(json, (value, key) => {
    const field = type.fields.find(({ name, jsonName }) => name === key || jsonName === key);
    return field === undefined ? value : convertField(field, value);
  });
}

function convertField({ message, fieldKind }: DescField, value: unknown): unknown {
  if (message === undefined) return value;

  const convert = (item: unknown): unknown => withRfcTimestamps(message, item);
  if (fieldKind === "map") return mapValues(value, convert);
  return fieldKind === "list" && Array.isArray(value) ? value.map(convert) : convert(value);
}

function mapValues(json: unknown, convert: (value: unknown, key: string) => unknown): unknown {
  if (typeof json !== "object" || json === null || Array.isArray(json)) return json;
  return Object.fromEntries(Object.entries(json).map(([key, value]) => [key, convert(value, key)]));
}

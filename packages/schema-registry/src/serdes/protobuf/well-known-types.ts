import type { DescField } from "@bufbuild/protobuf";
import { isWrapperDesc, NullValue, type Struct, type Value } from "@bufbuild/protobuf/wkt";
import { isRecord, tagOf } from "../codec.ts";
import { InvalidField } from "./invalid-field.ts";
import { setEntry } from "./set-entry.ts";

/** Returns whether a field holds a wrapper, such as Int64Value, as the wrapped scalar. */
export function isUnwrapped({ fieldKind, oneof, message }: DescField): boolean {
  return fieldKind === "message" && oneof === undefined && isWrapperDesc(message);
}

/** Returns whether a field holds a Struct as a JSON object. */
export function isJsonObject({ message, parent }: DescField): boolean {
  return (
    message?.typeName === "google.protobuf.Struct" && parent.typeName !== "google.protobuf.Value"
  );
}

/** Returns whether a value is a Date with a valid time. */
export function isValidDate(value: unknown): value is Date {
  return tagOf(value) === "Date" && !Number.isNaN(Number(value));
}

/** Converts an object to a Struct. Rejects values that a Struct cannot represent. */
export function toStruct(object: unknown): object {
  if (!isRecord(object)) throw new InvalidField(object, "an object");
  return {
    fields: Object.fromEntries(Object.keys(object).map((key) => [key, toValue(object[key], key)])),
  };
}

function toValue(value: unknown, step: string | number): object {
  try {
    return { kind: kindOf(hasJsonForm(value) ? value.toJSON() : value) };
  } catch (error) {
    throw InvalidField.prependPath(step, error);
  }
}

/** The `toJSON` of a Buffer returns its internals, and that of an invalid Date returns null. */
function hasJsonForm(value: unknown): value is { toJSON(): unknown } {
  if (typeof (value as { toJSON?: unknown } | undefined)?.toJSON !== "function") return false;
  return tagOf(value) === "Date" ? isValidDate(value) : !ArrayBuffer.isView(value);
}

function kindOf(value: unknown): object {
  if (value === null || value === undefined)
    return { case: "nullValue", value: NullValue.NULL_VALUE };
  if (typeof value === "string") return { case: "stringValue", value };
  if (typeof value === "boolean") return { case: "boolValue", value };
  if (
    typeof value === "number" ||
    (typeof value === "bigint" && Number.isSafeInteger(Number(value)))
  )
    return { case: "numberValue", value: Number(value) };
  if (Array.isArray(value))
    return { case: "listValue", value: { values: Array.from(value, toValue) } };
  if (isRecord(value)) return { case: "structValue", value: toStruct(value) };
  throw new InvalidField(value, "a JSON value, a valid Date or a safe integer");
}

/** Copies the fields of a Struct to a JSON object. */
export function fromStruct({ fields }: Struct, object: Record<string, unknown> = {}): object {
  for (const key of Object.keys(fields)) setEntry(object, key, fromValue(fields[key]!));
  return object;
}

function fromValue({ kind }: Value): unknown {
  if (kind.case === "structValue") return fromStruct(kind.value);
  if (kind.case === "listValue") return kind.value.values.map(fromValue);
  return kind.case === "nullValue" ? null : (kind.value ?? null);
}

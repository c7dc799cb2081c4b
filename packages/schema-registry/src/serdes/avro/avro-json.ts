import type { AvroType } from "../../formats/avro/avro-type.ts";
import { isRecord } from "../codec.ts";
import { fits } from "./branch-selection.ts";
import { conversionOf } from "./logical-types.ts";

/** Returns JSON in which bytes are base64, and numbers that JSON would change are strings. */
export function jsonOf(value: unknown): string {
  return JSON.stringify(value, function (this: Record<string, unknown>, key, plain: unknown) {
    const own = this[key];
    if (own instanceof Uint8Array) return Buffer.from(own).toString("base64");
    if (typeof own === "bigint")
      return Number.isSafeInteger(Number(own)) ? Number(own) : String(own);
    return typeof own === "number" && !Number.isFinite(own) ? String(own) : plain;
  });
}

/** Reverses `jsonOf` for parsed JSON. An invalid part is unchanged, and fails when written. */
export function fromJson(type: AvroType, json: unknown): unknown {
  if (type.kind === "union") {
    if (fits(type, json)) return json;
    return (
      type.branches.map((branch) => fromJson(branch, json)).find((value) => fits(type, value)) ??
      json
    );
  }
  if (typeof json === "string") return fits(type, json) ? json : fromString(type, json);
  if (typeof json === "bigint")
    return type.kind === "double" || type.kind === "float" ? Number(json) : json;
  return fromContainer(type, json);
}

function fromContainer(type: AvroType, json: unknown): unknown {
  if (Array.isArray(json) && type.kind === "array")
    return json.map((item) => fromJson(type.element, item));
  if (!isRecord(json) || (type.kind !== "map" && type.kind !== "record")) return json;
  const entries = Object.entries(json).map(([key, item]) => {
    const inner = type.kind === "record" ? type.fields.get(key)?.type : type.element;
    return [key, inner === undefined ? item : fromJson(inner, item)];
  });
  return Object.fromEntries(entries);
}

function fromString(type: AvroType, text: string): unknown {
  const { kind } = type;
  if (kind === "long") return /^-?\d{1,19}$/.test(text) ? BigInt(text) : text;
  if (kind === "float" || kind === "double")
    return /^(?:NaN|-?Infinity)$/.test(text) ? Number(text) : text;
  if ((kind !== "bytes" && kind !== "fixed") || conversionOf(type) !== undefined) return text;
  const bytes = Buffer.from(text, "base64");
  return bytes.toString("base64") === text ? bytes : text;
}

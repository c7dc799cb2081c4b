import { isRecord } from "../codec.ts";
import type { AvroType } from "./avsc-types.ts";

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
  if (type.typeName.startsWith("union")) {
    if (type._check(json)) return json;
    const branches = type.types.filter(({ typeName }) => typeName !== "null");
    return (
      branches.map((branch) => fromJson(branch, json)).find((value) => type._check(value)) ?? json
    );
  }
  if (typeof json === "string") return type._check(json) ? json : fromString(type, json);
  if (typeof json === "bigint") return type.branchName === "double" ? Number(json) : json;
  if (Array.isArray(json) && type.typeName === "array")
    return json.map((item) => fromJson(type.itemsType, item));
  if (!isRecord(json)) return json;
  const entries = Object.entries(json).map(([key, item]) => {
    const inner = type.valuesType ?? type.fields?.find(({ name }) => name === key)?.type;
    return [key, inner === undefined ? item : fromJson(inner, item)];
  });
  return Object.fromEntries(entries);
}

function fromString({ branchName, typeName }: AvroType, text: string): unknown {
  if (branchName === "long") return /^-?\d{1,19}$/.test(text) ? BigInt(text) : text;
  if (typeName === "float" || typeName === "double")
    return /^(?:NaN|-?Infinity)$/.test(text) ? Number(text) : text;
  if (typeName !== "bytes" && typeName !== "fixed") return text;
  const bytes = Buffer.from(text, "base64");
  return bytes.toString("base64") === text ? bytes : text;
}

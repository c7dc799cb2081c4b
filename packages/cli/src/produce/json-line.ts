// Parses a line of `naru consume --json` (see ../consume/json-record.ts).
//
//   {"partition":0,"timestamp":1700000000000,"key":"k","valueBase64":"/w==","headers":[...]}
//
// A line is rejected if a field is unknown, or if its bytes are ambiguous. As in `JSON.parse`, the
// last of two fields with the same name applies.
import { decodeText, suggestKey } from "@naru/config";
import { messageOf } from "@naru/runtime";
import { STANDARD_INPUT } from "./lines.ts";

export type RecordPart = "key" | "value";

/** The content of a line. */
export interface JsonLine {
  readonly partition: number | undefined;
  readonly timestamp: number | undefined;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly (readonly [name: string, value: Uint8Array | null])[];
  /** The parts that `consume --decode` has converted to JSON text. */
  readonly decoded: readonly RecordPart[];
}

type Fields = Readonly<Record<string, unknown>>;

/** These describe where the record was stored, and are not copied. */
const SOURCE_FIELDS = ["topic", "offset", "leaderEpoch"];
export const RECORD_FIELDS = [
  "key",
  "keyBase64",
  "value",
  "valueBase64",
  "headers",
  "timestamp",
  "partition",
  "decoded",
  ...SOURCE_FIELDS,
];
const HEADER_FIELDS = ["key", "value", "valueBase64"];
const EXCERPT_CHARACTERS_MAX = 60;
const BASE64_FIELDS = { key: "keyBase64", value: "valueBase64" } as const;

/** Returns the content of a line, or undefined if it is blank. Throws if it is invalid. */
export function parseJsonLine(
  line: Uint8Array,
  fileName: string = STANDARD_INPUT,
): JsonLine | undefined {
  // This also removes a byte order mark, which concatenated files have in the middle.
  const text = decodeText(line, fileName);
  if (text.trim() === "") return undefined;

  const fields = fieldsOf(jsonOf(text), "The line", RECORD_FIELDS);
  return {
    partition: integerOf(fields, "partition"),
    timestamp: integerOf(fields, "timestamp"),
    key: payloadOf(fields, "key") ?? null,
    value: requiredValueOf(fields),
    headers: headersOf(fields["headers"] ?? []),
    decoded: decodedPartsOf(fields["decoded"] ?? []),
  };
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (cause) {
    const expected = "Expected one complete object on each line, as 'naru consume --json' prints.";
    throw new Error(`The line is not valid JSON: ${messageOf(cause)}. ${expected}`, { cause });
  }
}

function fieldsOf(json: unknown, subject: string, knownNames: readonly string[]): Fields {
  if (typeof json !== "object" || json === null || Array.isArray(json))
    throw invalid(subject, json, "an object");

  const unknownName = Object.keys(json).find((name) => !knownNames.includes(name));
  if (unknownName === undefined) return json as Fields;

  const nearest = suggestKey(unknownName, knownNames);
  const hint =
    nearest === undefined ? `The fields are ${knownNames.join(", ")}.` : `Did you mean ${nearest}?`;
  throw new Error(`${subject} has the unknown field ${excerptOf(unknownName)}. ${hint}`);
}

function integerOf(fields: Fields, name: string): number | undefined {
  const value = fields[name] ?? undefined;
  if (value === undefined || Number.isSafeInteger(value)) return value as number | undefined;
  throw invalid(
    name,
    value,
    name === "timestamp" ? "whole milliseconds since the epoch" : "an integer",
  );
}

/** A missing value is not a tombstone, because a mistake would then delete a key. */
function requiredValueOf(fields: Fields, path = ""): Uint8Array | null {
  const value = payloadOf(fields, "value", path);
  if (value !== undefined) return value;
  throw invalid(`${path}value`, value, "a string, null, or the field valueBase64");
}

/** Returns undefined if the part has neither a text nor a Base64 field. */
function payloadOf(fields: Fields, part: RecordPart, path = ""): Uint8Array | null | undefined {
  const text = fields[part];
  const base64 = fields[BASE64_FIELDS[part]];
  const name = path + part;
  if (text !== undefined && base64 !== undefined)
    throw new Error(`Both ${name} and ${name}Base64 are set. Remove one of them.`);

  if (base64 !== undefined) return base64Bytes(base64, `${name}Base64`);
  if (text === undefined || text === null) return text;
  return Buffer.from(stringOf(text, name, "a string or null"));
}

function base64Bytes(text: unknown, name: string): Uint8Array {
  // `Buffer.from` skips invalid characters, so only encoding the result again detects them.
  const bytes = typeof text === "string" ? Buffer.from(text, "base64") : undefined;
  if (bytes !== undefined && bytes.toString("base64") === text) return bytes;
  throw invalid(name, text, "standard Base64 with padding");
}

function stringOf(value: unknown, name: string, expected: string): string {
  if (typeof value !== "string") throw invalid(name, value, expected);
  if (value.isWellFormed()) return value;
  throw new Error(`${name} has an unpaired surrogate, which UTF-8 cannot encode.`);
}

function headersOf(headers: unknown): JsonLine["headers"] {
  if (!Array.isArray(headers))
    throw invalid("headers", headers, 'a list such as [{"key":"a","value":"1"}]');

  return headers.map((header: unknown, index) => {
    const name = `headers[${index}]`;
    const fields = fieldsOf(header, name, HEADER_FIELDS);
    return [
      stringOf(fields["key"], `${name}.key`, "a string"),
      requiredValueOf(fields, `${name}.`),
    ];
  });
}

function decodedPartsOf(parts: unknown): readonly RecordPart[] {
  if (Array.isArray(parts) && parts.every((part) => part === "key" || part === "value"))
    return parts;
  throw invalid("decoded", parts, 'a list of "key" and "value"');
}

function invalid(subject: string, value: unknown, expected: string): Error {
  return new Error(`${subject} is ${describeValue(value)}, expected ${expected}.`);
}

function describeValue(value: unknown): string {
  if (value === undefined) return "missing";
  if (typeof value === "string") return excerptOf(value);
  if (typeof value === "number" || typeof value === "boolean") return String(value);
  if (value === null) return "null";
  return Array.isArray(value) ? "a list" : "an object";
}

function excerptOf(text: string): string {
  const isLong = text.length > EXCERPT_CHARACTERS_MAX;
  return JSON.stringify(isLong ? `${text.slice(0, EXCERPT_CHARACTERS_MAX)}...` : text);
}

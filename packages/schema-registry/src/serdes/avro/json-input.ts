// Converts JSON to Avro values. A document is in one of two encodings:
//
//             plain, as `jsonOf` prints it    the JSON encoding of the Avro specification
//   union     "Seoul"                         {"string": "Seoul"}
//   bytes     base64                          one character for each byte
//   decimal   "19.99"                         its bytes
//
// A document is plain unless it has a union wrapper that is not also a valid plain value.
// Not detected: Avro's encoding of bytes in a document without such a wrapper.
import { logicalTypeOf, type AvroType } from "../../formats/avro/avro-type.ts";
import { fieldName, isRecord } from "../codec.ts";
import {
  BranchValue,
  candidatesFor,
  closerRecord,
  fits,
  selectBranch,
  unwrap,
} from "./branch-selection.ts";
import { conversionOf } from "./logical-types.ts";

type Encoding = "plain" | "avro";
type Union = Extract<AvroType, { kind: "union" }>;

const EXACT_FIT = { isExact: true };

/**
 * Converts parsed JSON to a value. Throws for an undeclared field, which the writer would drop.
 * Any other invalid part is unchanged, and fails when written.
 */
export function fromJson(type: AvroType, json: unknown): unknown {
  const value = convert(type, json, hasWrapper(type, json) ? "avro" : "plain");
  rejectUnknownFields(type, value, []);
  return value;
}

function hasWrapper(type: AvroType, json: unknown): boolean {
  if (type.kind !== "union") {
    if (!hasMembers(type, json)) return false;
    return Object.keys(json).some((key) => {
      const inner = typeof json[key] === "object" ? memberType(type, key) : undefined;
      return inner !== undefined && hasWrapper(inner, json[key]);
    });
  }

  const looksWrapped =
    unwrap(type.branches, json) !== undefined ||
    type.branches.some((branch) => hasWrapper(branch, json));
  return looksWrapped && !fits(type, convert(type, json, "plain"), EXACT_FIT);
}

function convert(type: AvroType, json: unknown, encoding: Encoding): unknown {
  if (type.kind === "union") return fromUnion(type, json, encoding);
  if (typeof json === "string") return fromString(type, json, encoding);
  if (typeof json === "bigint")
    return type.kind === "double" || type.kind === "float" ? Number(json) : json;
  if (Array.isArray(json) && type.kind === "array")
    return json.map((item) => convert(type.element, item, encoding));
  if (!hasMembers(type, json)) return json;

  const value = { ...json };
  for (const key of Object.keys(json)) {
    const inner = memberType(type, key);
    if (inner !== undefined) value[key] = convert(inner, json[key], encoding);
  }
  return value;
}

function fromUnion(type: Union, json: unknown, outer: Encoding): unknown {
  const unwrapped = outer === "avro" ? unwrap(type.branches, json) : undefined;
  if (unwrapped)
    return new BranchValue(unwrapped.branch, convert(unwrapped.branch, unwrapped.value, outer));

  const encoding = outer === "avro" && hasWrapper(type, json) ? "avro" : "plain";
  if (encoding === "plain" && fits(type, json, EXACT_FIT)) return json;
  return convertToBranch(type, json, encoding);
}

/** Converts JSON for the first branch that keeps all of it, or else for the closest one. */
function convertToBranch(type: Union, json: unknown, encoding: Encoding): unknown {
  const inexact: BranchValue[] = [];
  for (const branch of candidatesFor(type.branches, json)) {
    const value = convert(branch, json, encoding);
    if (fits(branch, value, EXACT_FIT)) return value;
    if (fits(branch, value) && !closerRecord(branch, type.branches, json))
      inexact.push(new BranchValue(branch, value));
  }

  // A string stays a string if some branch accepts it.
  const literal = encoding === "plain" && inexact.find(({ branch }) => fits(branch, json));
  return (literal || inexact[0])?.value ?? json;
}

function fromString(type: AvroType, text: string, encoding: Encoding): unknown {
  const { kind } = type;
  if (kind === "long") return /^-?\d{1,19}$/.test(text) ? BigInt(text) : text;
  if (kind === "float" || kind === "double")
    return /^(?:NaN|-?Infinity)$/.test(text) ? Number(text) : text;
  if (kind !== "bytes" && kind !== "fixed") return text;
  if (encoding === "avro") return fromByteString(type, text);
  if (conversionOf(type) !== undefined) return text;

  const bytes = Buffer.from(text, "base64");
  return bytes.toString("base64") === text ? bytes : text;
}

function fromByteString(type: AvroType, text: string): unknown {
  if (logicalTypeOf(type) === "decimal" && /^-?\d+\.\d+$/.test(text))
    throw new TypeError(
      "a quoted decimal is ambiguous, because JSON with union wrappers holds a decimal's bytes. " +
        "Remove its quotes, or the wrappers",
    );

  const bytes = Buffer.from(text, "latin1");
  if (bytes.toString("latin1") !== text || (type.kind === "fixed" && bytes.length !== type.size))
    return text;
  return conversionOf(type)?.read(bytes as never) ?? bytes;
}

function rejectUnknownFields(type: AvroType, value: unknown, path: readonly string[]): void {
  if (value instanceof BranchValue) return rejectUnknownFields(value.branch, value.value, path);
  const selectedType = type.kind === "union" ? selectBranch(type.branches, value) : type;
  if (selectedType === undefined || !hasMembers(selectedType, value)) return;

  for (const key of Object.keys(value)) {
    const inner = memberType(selectedType, key);
    if (inner === undefined && key !== "$type")
      throw new TypeError(`the schema has no field ${fieldName([...path, key])}`);
    if (inner !== undefined && typeof value[key] === "object")
      rejectUnknownFields(inner, value[key], [...path, key]);
  }
}

/** Returns whether the value is the record, map or array that the type describes. */
function hasMembers({ kind }: AvroType, value: unknown): value is Record<string, unknown> {
  if (kind === "array") return Array.isArray(value);
  return (kind === "record" || kind === "map") && isRecord(value);
}

function memberType(type: AvroType, key: string): AvroType | undefined {
  if (type.kind === "record") return type.fields.get(key)?.type;
  return "element" in type ? type.element : undefined;
}

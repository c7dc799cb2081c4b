/** Builds random and minimal messages from the schemas, for tests. */
import * as fc from "fast-check";

import { INT64_MAX_SENTINEL } from "../src/field-limits.ts";
import { ZERO_UUID } from "../src/uuid.ts";
import {
  contains,
  covers,
  intersect,
  isEmpty,
  keepsUnknownTags,
  type Field,
  type Message,
  type Struct,
} from "./schema.ts";

type Values = Record<string, unknown>;

const int = (bits: number, signed: boolean): fc.Arbitrary<number> =>
  signed
    ? fc.integer({ min: -(2 ** (bits - 1)), max: 2 ** (bits - 1) - 1 })
    : fc.integer({ min: 0, max: 2 ** bits - 1 });

const bytes = fc.uint8Array({ maxLength: 20 });
const text = fc.oneof(
  fc.string({ maxLength: 12 }),
  fc.string({ unit: "grapheme", maxLength: 6 }),
  fc.string({ minLength: 60, maxLength: 140 }),
);
const uuid = fc
  .uint8Array({ minLength: 16, maxLength: 16 })
  .map((value) => Buffer.from(value).toString("base64url"));

const primitiveArbitraries: Readonly<Record<string, fc.Arbitrary<unknown>>> = {
  bool: fc.boolean(),
  int8: int(8, true),
  int16: int(16, true),
  int32: int(32, true),
  uint16: int(16, false),
  uint32: int(32, false),
  int64: fc.maxSafeInteger(),
  float64: fc.double({ noNaN: true }),
  string: text,
  bytes,
  records: bytes,
  uuid,
};

const int64Bits = fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n });

/** Returns an arbitrary for messages of this version, in their decoded form. */
export function messageArbitrary(message: Message, version: number): fc.Arbitrary<Values> {
  return structArbitrary(message, message, version);
}

function structArbitrary(message: Message, struct: Struct, version: number): fc.Arbitrary<Values> {
  const shape: Record<string, fc.Arbitrary<unknown>> = {};
  for (const field of currentFields(message, struct)) {
    shape[field.name] = contains(field.versions, version)
      ? fieldArbitrary(message, field, version)
      : fc.constant(fieldDefault(message, field));
  }
  if (hasUnknownTags(message)) {
    shape["unknownTaggedFields"] = contains(message.flexible, version)
      ? fc.array(bytes, { maxLength: 2 }).map(toUnknownTags)
      : fc.constant([]);
  }
  return fc.record(shape);
}

function toUnknownTags(values: readonly Uint8Array[]): object[] {
  return values.map((data, index) => ({ tag: 100 + 200 * index, data }));
}

function fieldArbitrary(message: Message, field: Field, version: number): fc.Arbitrary<unknown> {
  const element = elementArbitrary(message, field, version);
  const value = field.array ? fc.array(element, { maxLength: 2 }) : element;
  const fallback = fc.constant(fieldDefault(message, field));
  // A null default is not a valid value in a version where the field is not nullable.
  const choices = field.default === null ? [value] : [value, fallback];
  if (contains(field.nullable, version)) choices.push(fc.constant(null));
  return fc.oneof(...choices);
}

function elementArbitrary(message: Message, field: Field, version: number): fc.Arbitrary<unknown> {
  if ("struct" in field.type) {
    return structArbitrary(message, message.structs.get(field.type.struct)!, version);
  }
  if (field.opaque) return int64Bits;
  return primitiveArbitraries[field.type.primitive]!;
}

/** Returns a draft without any optional field, and the message that it must decode to. */
export function minimalMessage(
  message: Message,
  version: number,
): { draft: Values; decoded: Values } {
  const draft: Values = {};
  const decoded: Values = {};
  for (const field of currentFields(message, message)) {
    decoded[field.name] = fieldDefault(message, field);
    const optional =
      field.default !== undefined ||
      field.tag !== undefined ||
      !covers(field.versions, message.versions);
    if (optional && decoded[field.name] === null && contains(field.versions, version)) {
      if (!contains(field.nullable, version)) {
        decoded[field.name] = emptyValue(message, field);
        draft[field.name] = decoded[field.name];
      }
    }
    if (!optional) draft[field.name] = decoded[field.name];
  }
  if (hasUnknownTags(message)) decoded["unknownTaggedFields"] = [];
  return { draft, decoded };
}

/** Returns the fields that exist in at least one version of the message. */
export function currentFields(message: Message, struct: Struct): Field[] {
  return struct.fields.filter((field) => !isEmpty(intersect(field.versions, message.versions)));
}

/** Returns a non-default value, for testing versions that lack the field. */
export function nonDefaultValue(message: Message, field: Field): unknown {
  if (field.array) return "struct" in field.type ? [{}] : [nonDefaultPrimitive(field)];
  if (!("struct" in field.type)) return nonDefaultPrimitive(field);
  const struct = message.structs.get(field.type.struct)!;
  return Object.fromEntries(
    struct.fields.map((inner) => [inner.name, nonDefaultValue(message, inner)]),
  );
}

function nonDefaultPrimitive(field: Field): unknown {
  if (!("primitive" in field.type)) throw new Error(`${field.name} is no primitive.`);
  switch (field.type.primitive) {
    case "bool":
      return field.default !== true;
    case "string":
      return "other";
    case "uuid":
      return "AAAAAAAAAAAAAAAAAAAABw";
    case "bytes":
    case "records":
      return Uint8Array.of(1);
    default:
      return field.opaque ? 77n : 77;
  }
}

function hasUnknownTags(message: Message): boolean {
  return keepsUnknownTags(message) && !isEmpty(intersect(message.flexible, message.versions));
}

/** Returns the value that the decoder uses for a field that the version lacks. */
export function fieldDefault(message: Message, field: Field): unknown {
  if (field.default === null) return null;
  if (typeof field.default === "symbol") return INT64_MAX_SENTINEL;
  if (field.default !== undefined)
    return field.opaque ? BigInt(Number(field.default)) : field.default;
  return emptyValue(message, field);
}

function emptyValue(message: Message, field: Field): unknown {
  if (field.array) return [];
  if ("struct" in field.type) {
    const struct = message.structs.get(field.type.struct)!;
    const values = currentFields(message, struct).map((inner): [string, unknown] => [
      inner.name,
      fieldDefault(message, inner),
    ]);
    if (hasUnknownTags(message)) values.push(["unknownTaggedFields", []]);
    return Object.fromEntries(values);
  }
  switch (field.type.primitive) {
    case "bool":
      return false;
    case "string":
      return "";
    case "uuid":
      return ZERO_UUID;
    case "bytes":
      return new Uint8Array(0);
    case "records":
      return isEmpty(intersect(field.nullable, message.versions)) ? new Uint8Array(0) : null;
    default:
      return field.opaque ? 0n : 0;
  }
}

/** Normalizes a value so that a Buffer and a Uint8Array with the same bytes compare equal. */
export function normalizeBytes(value: unknown): unknown {
  if (value instanceof Uint8Array) return `bytes ${Buffer.from(value).toString("hex")}`;
  if (Array.isArray(value)) return value.map(normalizeBytes);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => [key, normalizeBytes(inner)]),
  );
}

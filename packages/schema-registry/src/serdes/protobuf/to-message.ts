// The Protobuf runtime trusts TypeScript's types: it drops a misspelled field, and writes a number
// in a string field as text. This converts plain objects to messages, and validates them.
import {
  create,
  ScalarType,
  type DescField,
  type DescMessage,
  type DescOneof,
  type Message,
} from "@bufbuild/protobuf";
import { isWrapperDesc, timestampFromDate } from "@bufbuild/protobuf/wkt";
import { fieldProblem, isRecord, tagOf } from "../codec.ts";

/** `path` is a stack of the field names that lead to the value. */
type Convert = (value: unknown, path: string[]) => unknown;

const isInt32 = (value: unknown): boolean => typeof value === "number" && (value | 0) === value;
const isUint32 = (value: unknown): boolean => typeof value === "number" && value >>> 0 === value;
const isInt64 = (value: unknown): boolean =>
  typeof value === "bigint"
    ? BigInt.asIntN(64, value) === value
    : isInteger(value) && isInt64(BigInt(value));
const isUint64 = (value: unknown): boolean =>
  typeof value === "bigint"
    ? BigInt.asUintN(64, value) === value
    : isInteger(value) && isUint64(BigInt(value));

const scalarChecks: Readonly<Record<ScalarType, (value: unknown) => boolean>> = {
  [ScalarType.BOOL]: (value) => typeof value === "boolean",
  [ScalarType.STRING]: (value) => typeof value === "string",
  [ScalarType.BYTES]: (value) => tagOf(value) === "Uint8Array",
  [ScalarType.FLOAT]: (value) => typeof value === "number",
  [ScalarType.DOUBLE]: (value) => typeof value === "number",
  [ScalarType.INT32]: isInt32,
  [ScalarType.SINT32]: isInt32,
  [ScalarType.SFIXED32]: isInt32,
  [ScalarType.UINT32]: isUint32,
  [ScalarType.FIXED32]: isUint32,
  [ScalarType.INT64]: isInt64,
  [ScalarType.SINT64]: isInt64,
  [ScalarType.SFIXED64]: isInt64,
  [ScalarType.UINT64]: isUint64,
  [ScalarType.FIXED64]: isUint64,
};

const converters = new WeakMap<DescMessage, Convert>();

/** Returns the function that converts a value to a message, or throws an error naming the field. */
export function toMessage(type: DescMessage): (value: unknown) => Message {
  const convert = message(type);
  return (value) => convert(value, []) as Message;
}

function message(type: DescMessage): Convert {
  const known = converters.get(type);
  if (known !== undefined) return known;
  const members = new Map<string, Convert>([
    ["$typeName", checked((name) => name === type.typeName, type.typeName)],
    ["$unknown", checked(Array.isArray, "an array")],
  ]);
  const names = type.members.map(({ localName }) => localName).join(", ");
  const undeclared = checked(() => false, `only the fields ${names}`);
  const convert: Convert = (value, path) => {
    if (!isRecord(value)) {
      const isDate = type.typeName === "google.protobuf.Timestamp" && tagOf(value) === "Date";
      return isDate ? timestampFromDate(value as Date) : reject(value, path, type.typeName);
    }
    const result: Record<string, unknown> = create(type);
    for (const key of Object.keys(value)) {
      const item = value[key];
      if (item !== undefined && item !== null)
        result[key] = below(key, members.get(key) ?? undeclared, item, path);
    }
    return result;
  };
  // Before the members, which may be of this type.
  converters.set(type, convert);
  for (const member of type.members)
    members.set(member.localName, member.kind === "oneof" ? oneof(member) : field(member));
  return convert;
}

function oneof({ fields }: DescOneof): Convert {
  const cases = new Map<unknown, Convert>(fields.map((each) => [each.localName, element(each)]));
  return (value, path) => {
    if (isRecord(value)) {
      const convert = cases.get(value["case"]);
      if (convert !== undefined)
        return { case: value["case"], value: below("value", convert, value["value"], path) };
      if (Object.values(value).every((each) => each === undefined)) return value;
    }
    return reject(value, path, `{ case, value } with the case ${[...cases.keys()].join(" or ")}`);
  };
}

function field(descriptor: DescField): Convert {
  const convert = element(descriptor);
  if (descriptor.fieldKind === "list") {
    return (value, path) =>
      Array.isArray(value)
        ? value.map((item, index) => below(String(index), convert, item, path))
        : reject(value, path, "an array");
  }
  if (descriptor.fieldKind !== "map") return convert;
  return (value, path) =>
    isRecord(value)
      ? Object.fromEntries(
          Object.keys(value).map((key) => [key, below(key, convert, value[key], path)]),
        )
      : reject(value, path, "an object");
}

/** The runtime represents a Struct as a JSON object, and a singular wrapper as its value. */
function element(descriptor: DescField): Convert {
  const { scalar, message: type, parent, fieldKind } = descriptor;
  if (scalar !== undefined) return checked(scalarChecks[scalar], ScalarType[scalar].toLowerCase());
  if (type === undefined) {
    const numbers = new Map<unknown, number>(
      descriptor.enum.values.map(({ name, number }) => [name, number]),
    );
    return (value, path) =>
      isInt32(value)
        ? value
        : (numbers.get(value) ?? reject(value, path, `one of ${[...numbers.keys()].join(", ")}`));
  }
  if (type.typeName === "google.protobuf.Struct" && parent.typeName !== "google.protobuf.Value")
    return checked(isRecord, "an object");
  const isUnwrapped =
    fieldKind === "message" && descriptor.oneof === undefined && isWrapperDesc(type);
  return isUnwrapped ? element(type.fields[0]) : message(type);
}

function checked(isValid: (value: unknown) => boolean, expected: string): Convert {
  return (value, path) => (isValid(value) ? value : reject(value, path, expected));
}

function below(step: string, convert: Convert, value: unknown, path: string[]): unknown {
  path.push(step);
  const result = convert(value, path);
  path.pop();
  return result;
}

function reject(value: unknown, path: string[], expected: string): never {
  throw new TypeError(fieldProblem(path, value, `expected ${expected}`));
}

function isInteger(value: unknown): value is number | string {
  return Number.isSafeInteger(value) || (typeof value === "string" && /^-?\d{1,20}$/.test(value));
}

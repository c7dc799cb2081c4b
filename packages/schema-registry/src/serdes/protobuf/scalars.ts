import { ScalarType, type DescField } from "@bufbuild/protobuf";
import { WireType, type BinaryReader, type BinaryWriter } from "@bufbuild/protobuf/wire";
import { tagOf } from "../codec.ts";

/** The encoding of a scalar type. */
export interface Scalar {
  readonly wireType: WireType;
  readonly isValid: (value: unknown) => boolean;
  readonly write: (writer: BinaryWriter, value: never) => void;
  readonly read: (reader: BinaryReader, validatesUtf8: boolean) => unknown;
}

const { Varint, Bit32, Bit64, LengthDelimited } = WireType;

const isBool = (value: unknown): boolean => typeof value === "boolean";
const isString = (value: unknown): boolean => typeof value === "string";
const isBytes = (value: unknown): boolean => tagOf(value) === "Uint8Array";
const isDouble = (value: unknown): boolean => typeof value === "number";
const isFloat = (value: unknown): boolean =>
  typeof value === "number" && Number.isFinite(Math.fround(value)) === Number.isFinite(value);
const isInt32 = (value: unknown): boolean => typeof value === "number" && (value | 0) === value;
const isUint32 = (value: unknown): boolean => typeof value === "number" && value >>> 0 === value;
const isInt64 = (value: unknown): boolean =>
  typeof value === "bigint"
    ? BigInt.asIntN(64, value) === value
    : Number.isSafeInteger(value) || (isIntegerText(value) && isInt64(BigInt(value)));
const isUint64 = (value: unknown): boolean =>
  typeof value === "bigint"
    ? BigInt.asUintN(64, value) === value
    : (Number.isSafeInteger(value) || isIntegerText(value)) && isUint64(BigInt(value as number));

// prettier-ignore
const scalars: Readonly<Record<ScalarType, Scalar>> = {
  [ScalarType.BOOL]: row(Varint, isBool, (w, v) => w.bool(v), (r) => r.bool()),
  [ScalarType.INT32]: row(Varint, isInt32, (w, v) => w.int32(v), (r) => r.int32()),
  [ScalarType.SINT32]: row(Varint, isInt32, (w, v) => w.sint32(v), (r) => r.sint32()),
  [ScalarType.UINT32]: row(Varint, isUint32, (w, v) => w.uint32(v), (r) => r.uint32()),
  [ScalarType.INT64]: row(Varint, isInt64, (w, v) => w.int64(v), (r) => r.int64()),
  [ScalarType.SINT64]: row(Varint, isInt64, (w, v) => w.sint64(v), (r) => r.sint64()),
  [ScalarType.UINT64]: row(Varint, isUint64, (w, v) => w.uint64(v), (r) => r.uint64()),
  [ScalarType.FLOAT]: row(Bit32, isFloat, (w, v) => w.float(v), (r) => r.float()),
  [ScalarType.FIXED32]: row(Bit32, isUint32, (w, v) => w.fixed32(v), (r) => r.fixed32()),
  [ScalarType.SFIXED32]: row(Bit32, isInt32, (w, v) => w.sfixed32(v), (r) => r.sfixed32()),
  [ScalarType.DOUBLE]: row(Bit64, isDouble, (w, v) => w.double(v), (r) => r.double()),
  [ScalarType.FIXED64]: row(Bit64, isUint64, (w, v) => w.fixed64(v), (r) => r.fixed64()),
  [ScalarType.SFIXED64]: row(Bit64, isInt64, (w, v) => w.sfixed64(v), (r) => r.sfixed64()),
  [ScalarType.BYTES]: row(LengthDelimited, isBytes, (w, v) => w.bytes(v), (r) => r.bytes()),
  [ScalarType.STRING]:
    row(LengthDelimited, isString, (w, v) => w.string(v), (r, validates) => r.string(validates)),
};

/** Returns the encoding of a scalar type. An enum field has no scalar type, and is an int32. */
export function scalarOf(type: ScalarType = ScalarType.INT32): Scalar {
  return scalars[type];
}

/** Returns the wire type of one value of a field: a singular value, a list item or a map value. */
export function wireTypeOf(field: DescField): WireType {
  if (field.message === undefined) return scalarOf(field.scalar).wireType;
  return field.delimitedEncoding ? WireType.StartGroup : LengthDelimited;
}

/** Returns the tag that precedes a value on the wire. */
export function wireTag(fieldNumber: number, wireType: WireType): number {
  return 8 * fieldNumber + wireType;
}

function isIntegerText(value: unknown): value is string {
  return typeof value === "string" && /^-?\d{1,20}$/.test(value);
}

function row(
  wireType: WireType,
  isValid: Scalar["isValid"],
  write: Scalar["write"],
  read: Scalar["read"],
): Scalar {
  return { wireType, isValid, write, read };
}

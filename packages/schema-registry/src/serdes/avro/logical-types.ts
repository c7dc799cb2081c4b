/* oxlint-disable no-restricted-globals -- converts dates, and reads no clock */
import { logicalTypeOf, type AvroType } from "../../formats/avro/avro-type.ts";
import { printJson } from "../../formats/exact-json.ts";
import { tagOf } from "../codec.ts";
import { fromSqlTimestamp } from "../sql-timestamp.ts";
import { DECIMAL_DIGITS_MAX, decimalBytes, decimalText } from "./decimal.ts";

const NANOS_PER_MS = 1_000_000n;
const DAY_MS = 86_400_000;
/** The range of a Date. Larger values, which often represent infinity, stay integers. */
const DATE_MS_MAX = 8.64e15;

/** The parameters of a logical type. `size` is set if the underlying type is `fixed`. */
interface AnnotatedSchema {
  readonly precision?: number;
  readonly scale?: number;
  readonly size: number | undefined;
}

interface Conversion {
  /** The accepted values, for error messages. */
  readonly expected: string;
  read(stored: never): unknown;
  /** Returns the value of the underlying type, which then validates it. */
  write(value: unknown): unknown;
}

const conversions: Readonly<Record<string, (schema: AnnotatedSchema) => Conversion | undefined>> = {
  "bytes decimal": decimal,
  "fixed decimal": decimal,
  "fixed uuid": ({ size }) => (size === 16 ? uuid : undefined),
  "int date": () => date,
  "long timestamp-millis": () => ({
    expected: expectedTimestamp("milliseconds"),
    read: (ms: bigint) => (Math.abs(Number(ms)) <= DATE_MS_MAX ? new Date(Number(ms)) : ms),
    write: (value) => {
      if (typeof value !== "string") return dateMsOf(value) ?? value;
      return parseTimestamp(value, 1n) ?? value;
    },
  }),
  "long timestamp-micros": () => preciseTimestamp("microseconds", 1_000n),
  "long timestamp-nanos": () => preciseTimestamp("nanoseconds", NANOS_PER_MS),
};

const TIME_UNIT = /^(?:time|timestamp|local-timestamp)-(millis|micros|nanos)$/;
/** Captures the date, and the digits that follow the milliseconds. */
const ISO_TIMESTAMP = /^([\d+-]+)T[\d:]+(?:\.\d{1,3}(\d{0,6}))?(?:Z|[+-][\d:]+)$/;
const conversionCache = new WeakMap<AvroType, Conversion | undefined>();

/** Returns undefined for an unknown or invalid logical type, which Avro requires ignoring. */
export function conversionOf(type: AvroType): Conversion | undefined {
  if (type.kind === "union" || type.properties.size === 0) return undefined;
  if (!conversionCache.has(type)) {
    const attributes = JSON.parse(printJson(type.properties)) as object;
    const size = type.kind === "fixed" ? type.size : undefined;
    conversionCache.set(
      type,
      conversions[`${type.kind} ${logicalTypeOf(type)}`]?.({ ...attributes, size }),
    );
  }
  return conversionCache.get(type);
}

/** Converts a value to the underlying type of its logical type, if there is one. */
export function storedValue(type: AvroType, value: unknown): unknown {
  const conversion = conversionOf(type);
  return conversion === undefined ? value : conversion.write(value);
}

/** Returns whether two types interpret the same stored value differently. */
export function differInMeaning(...types: [AvroType, AvroType]): boolean {
  const [first, second] = types.map(
    (type) =>
      TIME_UNIT.exec(logicalTypeOf(type))?.[1] ?? (conversionOf(type) && logicalTypeOf(type)),
  );
  return first !== undefined && second !== undefined && first !== second;
}

function decimal({
  precision: declaredPrecision = 0,
  scale = 0,
  size,
}: AnnotatedSchema): Conversion | undefined {
  if (!Number.isInteger(scale) || scale < 0 || Math.max(scale, size ?? 0) > DECIMAL_DIGITS_MAX)
    return undefined;

  // Connectors omit the precision of an unbounded column, or set it to 0.
  const precision = declaredPrecision > 0 ? declaredPrecision : DECIMAL_DIGITS_MAX;
  const shape = { precision, scale, size };

  return {
    expected: `a decimal string with precision ${precision} and scale ${scale}`,
    read: (bytes: Buffer) => decimalText(bytes, scale),
    write(value) {
      // A number with more than 15 digits may already have been rounded.
      const isExact =
        typeof value === "number"
          ? Number(value.toPrecision(15)) === value
          : typeof value !== "object";
      return isExact ? decimalBytes(String(value), shape) : undefined;
    },
  };
}

const uuid: Conversion = {
  expected: "a UUID string",
  read: (bytes: Buffer) =>
    bytes.toString("hex").replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-"),
  write: (value) =>
    typeof value === "string" && value.length === 36
      ? Buffer.from(value.replaceAll("-", ""), "hex")
      : undefined,
};

const date: Conversion = {
  expected: "a date as YYYY-MM-DD",
  read: dateText,
  write(value) {
    if (typeof value !== "string") return value;
    const days = Date.parse(value) / DAY_MS;
    return dateText(days) === value ? days : undefined;
  },
};

function dateText(days: number): string | number {
  return Math.abs(days * DAY_MS) <= DATE_MS_MAX
    ? new Date(days * DAY_MS).toISOString().split("T")[0]!
    : days;
}

/** A Date would drop digits, so these timestamps are read as a bigint. */
function preciseTimestamp(unit: string, unitsPerMs: bigint): Conversion {
  return {
    expected: expectedTimestamp(unit),
    read: (stored) => stored,
    write(value) {
      if (typeof value === "string") return parseTimestamp(value, unitsPerMs) ?? value;
      const ms = dateMsOf(value);
      return ms === undefined || Number.isNaN(ms) ? value : BigInt(ms) * unitsPerMs;
    },
  };
}

function expectedTimestamp(unit: string): string {
  return `a Date or ${unit}, or an ISO 8601 time in whole ${unit} with a UTC offset`;
}

function dateMsOf(value: unknown): number | undefined {
  const isDate = typeof value === "object" && tagOf(value) === "Date";
  return isDate ? (value as Date).getTime() : undefined;
}

/** Returns undefined if the text is invalid, or more precise than the unit. */
function parseTimestamp(input: string, unitsPerMs: bigint): bigint | number | undefined {
  const text = fromSqlTimestamp(input);
  const [, day, digits = ""] = ISO_TIMESTAMP.exec(text) ?? [];
  // Date.parse would turn February 30 into March 2. It ignores the digits after the milliseconds.
  const ms = day === undefined || overflowsMonth(day) ? NaN : Date.parse(text);
  if (Number.isNaN(ms)) return undefined;
  if (Number(digits) === 0) return unitsPerMs === 1n ? ms : BigInt(ms) * unitsPerMs;

  const scaled = (BigInt(ms) * NANOS_PER_MS + BigInt(digits.padEnd(6, "0"))) * unitsPerMs;
  return scaled % NANOS_PER_MS === 0n ? scaled / NANOS_PER_MS : undefined;
}

function overflowsMonth(day: string): boolean {
  return !String(dateText(Date.parse(day) / DAY_MS)).startsWith(day);
}

/* oxlint-disable no-restricted-globals -- converts dates, and reads no clock */
import { tagOf } from "../codec.ts";
import {
  builtIn,
  rejected,
  type CheckArguments,
  type AvroType,
  type ParseOptions,
  type Reader,
} from "./avsc-types.ts";
import { DECIMAL_DIGITS_MAX, decimalBytes, decimalText } from "./decimal.ts";

const DAY_MS = 86_400_000;
/** The range of a Date. Values beyond it, which often stand for infinity, stay integers. */
const DATE_MS_MAX = 8.64e15;

/** The attributes of a schema that select a logical type. */
export interface AnnotatedSchema {
  readonly type?: unknown;
  readonly logicalType?: string;
  readonly precision?: number;
  readonly scale?: number;
  readonly size?: number;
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
    expected: "a Date or milliseconds",
    read: (ms: bigint) => (Math.abs(Number(ms)) <= DATE_MS_MAX ? new Date(Number(ms)) : ms),
    write: (value) => timeMsOf(value) ?? value,
  }),
  "long timestamp-micros": () => preciseTimestamp("microseconds", 1_000n),
  "long timestamp-nanos": () => preciseTimestamp("nanoseconds", 1_000_000n),
};

/** A type whose values are converted, such as a decimal. */
export class ConvertedType extends builtIn.LogicalType {
  readonly conversion: Conversion;
  readonly logicalType: string | undefined;

  constructor(
    { logicalType, ...underlying }: AnnotatedSchema,
    options: ParseOptions,
    conversion: Conversion,
  ) {
    super(underlying, options);
    this.conversion = conversion;
    this.logicalType = logicalType;
  }

  /** Truncated bytes are undefined, and avsc reports them afterwards. */
  _fromValue(stored: unknown): unknown {
    return stored === undefined ? undefined : this.conversion.read(stored as never);
  }

  _toValue(value: unknown): unknown {
    return this.conversion.write(value);
  }

  /** Reports the original value and this type, instead of the underlying ones. */
  override _check(value: unknown, ...rest: CheckArguments): boolean {
    return super._check(value) || rejected(this, value, rest);
  }

  /** A registry accepts a changed scale or time unit, which must not change the value. */
  override _update(resolver: Reader, writer: AvroType, options: object): void {
    const source = writer instanceof ConvertedType ? writer : this;
    if (source.logicalType !== this.logicalType)
      throw new TypeError(`cannot read ${source.logicalType} as ${this.logicalType}`);
    const inner = this.underlyingType!.createResolver(writer, options);
    resolver._read = (tap) => source._fromValue(inner._read(tap));
  }
}

/** Returns undefined for an unknown or invalid logical type, which Avro requires ignoring. */
export function logicalTypeOf(
  schema: AnnotatedSchema,
  options: ParseOptions,
): AvroType | undefined {
  const conversion = conversions[`${String(schema.type)} ${schema.logicalType}`]?.(schema);
  return conversion && new ConvertedType(schema, options, conversion);
}

function decimal({
  type,
  precision = DECIMAL_DIGITS_MAX,
  scale = 0,
  size = 0,
}: AnnotatedSchema): Conversion | undefined {
  if (!Number.isInteger(scale) || scale < 0 || Math.max(scale, size) > DECIMAL_DIGITS_MAX)
    return undefined;
  const shape = { precision, scale, size: type === "fixed" ? size : undefined };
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
    expected: `a Date or ${unit}`,
    read: (stored) => stored,
    write(value) {
      const ms = timeMsOf(value);
      return ms === undefined ? value : BigInt(ms) * unitsPerMs;
    },
  };
}

function timeMsOf(value: unknown): number | undefined {
  if (typeof value === "object")
    return tagOf(value) === "Date" ? (value as Date).getTime() : undefined;
  const isIso =
    typeof value === "string" && /^[\d+-]+T[\d:]+(?:\.\d{1,3})?(?:Z|[+-][\d:]+)$/.test(value);
  return isIso ? Date.parse(value) : undefined;
}

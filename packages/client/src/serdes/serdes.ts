import { emitWarning } from "@naru/runtime/node";
import type { Payload } from "../records/payload.ts";
import { hasRoundedInteger, parseExact, stringifyExact } from "./exact-json.ts";
import type { Serde } from "./serde.ts";

/** A schema from any Standard Schema library, such as zod, valibot or arktype. */
export interface StandardSchema<Out = unknown> {
  readonly "~standard": {
    readonly version: 1;
    readonly vendor: string;
    readonly validate: (value: unknown) => SchemaResult<Out> | Promise<SchemaResult<Out>>;
  };
}

type SchemaResult<Out> =
  | { readonly value: Out; readonly issues?: undefined }
  | { readonly issues: readonly { readonly message: string; readonly path?: unknown }[] };

const string: Serde<string> = {
  serialize: (text) => text,
  deserialize: (bytes) => bytes.toString(),
};

const bytes: Serde<Payload, Buffer> = {
  serialize: (value) => value,
  deserialize: (value) => value,
};

const bigint: Serde<bigint | number, bigint> = {
  serialize: (value) => {
    const written = Buffer.allocUnsafe(8);
    written.writeBigInt64BE(BigInt(value));
    return written;
  },
  deserialize: (written) => {
    checkLength(written, 8);
    return written.readBigInt64BE();
  },
};

const long: Serde<number> = {
  serialize: (value) => {
    if (!Number.isSafeInteger(value)) throw beyondNumber(value);
    const written = Buffer.allocUnsafe(8);
    written.writeInt32BE(Math.floor(value / 2 ** 32));
    written.writeUInt32BE(value >>> 0, 4);
    return written;
  },
  deserialize: (written) => {
    checkLength(written, 8);
    const value = written.readInt32BE() * 2 ** 32 + written.readUInt32BE(4);
    if (!Number.isSafeInteger(value)) throw beyondNumber(written.readBigInt64BE());
    return value;
  },
};

function beyondNumber(found: number | bigint): RangeError {
  return new RangeError(
    `serdes.long: found ${found}, expected an integer within 2^53 of zero. Use ` +
      "serdes.bigint for the full 64-bit range.",
  );
}

/** Marks `serdes.json` for Streams. Not enumerable, so that a spread copy is not marked. */
const JSON_SERDE = Symbol.for("naru.serdes.json");

/** Options of `serdes.json`. */
export interface JsonOptions {
  /**
   * How to read integers beyond 2^53, such as Java's 64-bit IDs. "bigint" keeps them exact, and
   * writes bigints as JSON numbers. "number" rounds them. The default rounds and warns once.
   */
  readonly largeIntegers?: "bigint" | "number" | undefined;
}

let hasWarnedOfRounding = false;

function json<T>(schema?: StandardSchema<T>, options?: JsonOptions): Serde<T>;
function json<T>(options: JsonOptions): Serde<T>;
function json<T>(first?: StandardSchema<T> | JsonOptions, second?: JsonOptions): Serde<T> {
  const schema = first !== undefined && "~standard" in first ? first : undefined;
  const { largeIntegers } = checkedOptions(second ?? (schema === undefined ? first : undefined));
  const parse = largeIntegers === "bigint" ? parseExact : JSON.parse;
  const stringify: (value: unknown) => string =
    largeIntegers === "bigint" ? stringifyExact : JSON.stringify;
  const serde: Serde<T> = {
    serialize: (value, { topic }) => {
      if (schema !== undefined) checked(schema, value, topic);
      return stringify(value);
    },
    deserialize: (bytes, { topic }) => {
      const text = bytes.toString();
      const value: unknown = parse(text);
      if (largeIntegers === undefined) warnOfRounding(text, topic);
      return schema === undefined ? (value as T) : checked(schema, value, topic);
    },
  };
  const mark = { hasSchema: schema !== undefined, parse, stringify };
  return Object.defineProperty(serde, JSON_SERDE, { value: mark });
}

function checkedOptions(options: object = {}): JsonOptions {
  const isValid = Object.entries(options).every(
    ([name, value]) =>
      name === "largeIntegers" && [undefined, "bigint", "number"].includes(value as string),
  );
  if (isValid) return options;
  throw new TypeError(
    'serdes.json: expected a Standard Schema, or { largeIntegers: "bigint" | "number" }.',
  );
}

function warnOfRounding(text: string, topic: string): void {
  if (hasWarnedOfRounding || !hasRoundedInteger(text)) return;
  hasWarnedOfRounding = true;
  emitWarning(
    `serdes.json rounded an integer beyond 2^53 in topic ${topic}. ` +
      'Use serdes.json({ largeIntegers: "bigint" }) to keep such values exact, or "number" to accept rounding.',
    "NARU_JSON_INTEGER_ROUNDED",
  );
}

/**
 * Equivalents of Java's `Serdes`, plus JSON: `topic("orders", { value: serdes.json<Order>() })`.
 */
export const serdes = {
  /** UTF-8 strings. */
  string,
  /** Raw bytes. Also accepts strings when serializing. */
  bytes,
  /** JSON. With a schema, values are validated when serialized and when deserialized. */
  json,
  /** A 16-bit integer, compatible with Java's ShortSerializer. */
  short: fixed(2, "writeInt16BE", "readInt16BE"),
  /** A 32-bit integer, compatible with Java's IntegerSerializer. */
  integer: fixed(4, "writeInt32BE", "readInt32BE"),
  /** A 64-bit integer, compatible with Java's LongSerializer. Throws a RangeError beyond 2^53. */
  long,
  /** The same eight bytes as `long`, read as a bigint. */
  bigint,
  /** A 32-bit floating-point number, compatible with Java's FloatSerializer. */
  float: fixed(4, "writeFloatBE", "readFloatBE"),
  /** A 64-bit floating-point number, compatible with Java's DoubleSerializer. */
  double: fixed(8, "writeDoubleBE", "readDoubleBE"),
};

type Write = "writeInt32BE" | "writeInt16BE" | "writeDoubleBE" | "writeFloatBE";
type Read = "readInt32BE" | "readInt16BE" | "readDoubleBE" | "readFloatBE";

function fixed(size: number, write: Write, read: Read): Serde<number> {
  return {
    serialize: (value) => {
      const bytes = Buffer.allocUnsafe(size);
      bytes[write](value);
      return bytes;
    },
    deserialize: (bytes) => {
      checkLength(bytes, size);
      return bytes[read]();
    },
  };
}

function checkLength(bytes: Buffer, size: number): void {
  if (bytes.length === size) return;
  throw new RangeError(
    `found ${bytes.length} bytes, expected ${size}. The data was probably written with a ` +
      "different serde.",
  );
}

function checked<T>(schema: StandardSchema<T>, value: unknown, topic: string): T {
  const result = schema["~standard"].validate(value);
  if (result instanceof Promise) {
    throw new TypeError(
      `topic ${topic}: its schema validates asynchronously. Write a serde with async: true for it.`,
    );
  }
  if (result.issues === undefined) return result.value;
  const issues = result.issues.map(describeIssue).join("; ");
  throw new TypeError(`topic ${topic}: the value does not match its schema. ${issues}`);
}

/** "items[0].price: Expected a number". A segment of a path is a key, or an object with `key`. */
function describeIssue({ message, path }: { message: string; path?: unknown }): string {
  const field = Array.from(Array.isArray(path) ? path : [], (segment: unknown) => {
    const key =
      typeof segment === "object" && segment !== null && "key" in segment ? segment.key : segment;
    return typeof key === "number" ? `[${key}]` : `.${String(key)}`;
  }).join("");
  return field === "" ? message : `${field.replace(/^\./, "")}: ${message}`;
}

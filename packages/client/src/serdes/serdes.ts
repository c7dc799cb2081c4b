import type { Payload } from "../records/payload.ts";
import type { Serde } from "./serde.ts";

/** A schema of any library that follows Standard Schema: zod, valibot, arktype ... */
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
    `serdes.long: found ${found}, expected a whole number within 2^53 of zero. serdes.bigint has all 64 bits.`,
  );
}

function json<T>(schema?: StandardSchema<T>): Serde<T> {
  return {
    serialize: (value, { topic }) => {
      if (schema !== undefined) checked(schema, value, topic);
      return JSON.stringify(value);
    },
    deserialize: (text, { topic }) => {
      const value: unknown = JSON.parse(text.toString());
      return schema === undefined ? (value as T) : checked(schema, value, topic);
    },
  };
}

/** Java's `Serdes`, and JSON: `topic("orders", { value: serdes.json<Order>() })`. */
export const serdes = {
  /** Text in UTF-8. */
  string,
  /** Bytes as they are; text goes in, too. */
  bytes,
  /** JSON; with a schema, what does not fit it is refused on both sides. */
  json,
  /** A 16-bit number, as Java's ShortSerializer writes it. */
  short: fixed(2, "writeInt16BE", "readInt16BE"),
  /** A 32-bit number, as Java's IntegerSerializer writes it. */
  integer: fixed(4, "writeInt32BE", "readInt32BE"),
  /** A whole number, as Java's LongSerializer writes it. Throws a RangeError beyond 2^53. */
  long,
  /** The same eight bytes as `long`, read as a bigint. */
  bigint,
  /** A 32-bit number with a fraction, as Java's FloatSerializer writes it. */
  float: fixed(4, "writeFloatBE", "readFloatBE"),
  /** A 64-bit number with a fraction, as Java's DoubleSerializer writes it. */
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
  throw new RangeError(`found ${bytes.length} bytes, expected ${size}: another serde wrote them.`);
}

function checked<T>(schema: StandardSchema<T>, value: unknown, topic: string): T {
  const result = schema["~standard"].validate(value);
  if (result instanceof Promise) {
    throw new TypeError(
      `topic ${topic}: its schema validates asynchronously. Write a serde with async: true for it.`,
    );
  }
  if (result.issues === undefined) return result.value;
  const issues = result.issues.map(({ message }) => message).join("; ");
  throw new TypeError(`topic ${topic}: the value does not fit its schema. ${issues}`);
}

import { json } from "./json/json-serde.ts";
import type { Serde } from "./serde.ts";
import type { Raw } from "./topic.ts";

const string: Serde<string> = {
  serialize: (text) => text,
  deserialize: (bytes) => bytes.toString(),
};

const bytes: Raw = {
  serialize: (value) => value,
  deserialize: (value) => value,
};

const bigint: Serde<bigint | number, bigint> = {
  serialize: (value) => {
    const buffer = Buffer.allocUnsafe(8);
    try {
      buffer.writeBigInt64BE(BigInt(value));
    } catch {
      throw outOfRangeError(value, "a 64-bit integer");
    }
    return buffer;
  },
  deserialize: (buffer) => {
    checkLength(buffer, 8);
    return buffer.readBigInt64BE();
  },
};

const long: Serde<number> = {
  serialize: (value) => {
    if (!Number.isSafeInteger(value)) throw unsafeIntegerError();
    const buffer = Buffer.allocUnsafe(8);
    buffer.writeInt32BE(Math.floor(value / 2 ** 32));
    buffer.writeUInt32BE(value >>> 0, 4);
    return buffer;
  },
  deserialize: (buffer) => {
    checkLength(buffer, 8);
    const value = buffer.readInt32BE() * 2 ** 32 + buffer.readUInt32BE(4);
    if (!Number.isSafeInteger(value)) throw unsafeIntegerError();
    return value;
  },
};

function unsafeIntegerError(): RangeError {
  return new RangeError(
    "serdes.long: expected an integer within 2^53 of zero. Use serdes.bigint for the full " +
      "64-bit range.",
  );
}

/** Replaces the errors of `Buffer` and `BigInt`, which quote the value. */
function outOfRangeError(value: unknown, expected: string): RangeError {
  return new RangeError(`the ${typeof value} cannot be written as ${expected}.`);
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
  short: fixedSizeSerde(2, "writeInt16BE", "readInt16BE"),
  /** A 32-bit integer, compatible with Java's IntegerSerializer. */
  integer: fixedSizeSerde(4, "writeInt32BE", "readInt32BE"),
  /** A 64-bit integer, compatible with Java's LongSerializer. Throws a RangeError beyond 2^53. */
  long,
  /** The same eight bytes as `long`, read as a bigint. */
  bigint,
  /** A 32-bit floating-point number, compatible with Java's FloatSerializer. */
  float: fixedSizeSerde(4, "writeFloatBE", "readFloatBE"),
  /** A 64-bit floating-point number, compatible with Java's DoubleSerializer. */
  double: fixedSizeSerde(8, "writeDoubleBE", "readDoubleBE"),
};

type Write = "writeInt32BE" | "writeInt16BE" | "writeDoubleBE" | "writeFloatBE";
type Read = "readInt32BE" | "readInt16BE" | "readDoubleBE" | "readFloatBE";

function fixedSizeSerde(size: number, write: Write, read: Read): Serde<number> {
  return {
    serialize: (value) => {
      const bytes = Buffer.allocUnsafe(size);
      try {
        bytes[write](value);
      } catch {
        throw outOfRangeError(value, `a ${8 * size}-bit number`);
      }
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

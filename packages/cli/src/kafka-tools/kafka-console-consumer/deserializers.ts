// Equivalents of Kafka's deserializers that return the text that its console consumer prints.
import { javaDouble, javaFloat } from "./java-numbers.ts";

/** Converts bytes to text. Throws if the bytes are invalid. */
export type Deserializer = (bytes: Uint8Array) => string;

const PACKAGE = "org.apache.kafka.common.serialization.";

const deserializers: Readonly<Record<string, Deserializer>> = {
  StringDeserializer: (bytes) => new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes),
  ShortDeserializer: fixedSizeDeserializer("Short", 2, (view) => String(view.getInt16(0))),
  IntegerDeserializer: fixedSizeDeserializer("Integer", 4, (view) => String(view.getInt32(0))),
  LongDeserializer: fixedSizeDeserializer("Long", 8, (view) => String(view.getBigInt64(0))),
  FloatDeserializer: fixedSizeDeserializer("", 4, (view) => javaFloat(view.getFloat32(0))),
  DoubleDeserializer: fixedSizeDeserializer("Double", 8, (view) => javaDouble(view.getFloat64(0))),
  BooleanDeserializer: fixedSizeDeserializer("Boolean", 1, (view) => {
    const byte = view.getUint8(0);
    if (byte <= 1) return String(byte === 1);
    throw new Error(`Unexpected byte received by BooleanDeserializer: ${view.getInt8(0)}`);
  }),
  UUIDDeserializer: (bytes) => {
    const text = new TextDecoder().decode(bytes);
    if (/^[\da-f]{8}-([\da-f]{4}-){3}[\da-f]{12}$/i.test(text)) return text.toLowerCase();
    throw new Error("Error parsing data into UUID");
  },
  BytesDeserializer: (bytes) => Array.from(bytes, escapeByte).join(""),
  ByteBufferDeserializer: ({ length }) =>
    `java.nio.HeapByteBuffer[pos=0 lim=${length} cap=${length}]`,
  // Always throws, because the formatter replaces null with the null literal before deserializing.
  VoidDeserializer: () => {
    throw new Error("Data should be null for a VoidDeserializer.");
  },
};

/** Returns a deserializer by its Java class name, or an error message. */
export function deserializerOf(key: string, className: string): Deserializer | string {
  const name = className.startsWith(PACKAGE) ? className.slice(PACKAGE.length) : "";
  const deserializer = Object.hasOwn(deserializers, name) ? deserializers[name] : undefined;
  if (deserializer !== undefined) return deserializer;
  if (name === "ByteArrayDeserializer") {
    return `${key}: ${className} shows an address in Java's memory. Leave it out to see the bytes.`;
  }
  const names = Object.keys(deserializers).join(", ");
  return `${key}: found '${className}', expected one of ${names} with ${PACKAGE} before it.`;
}

function fixedSizeDeserializer(
  name: string,
  size: number,
  read: (view: DataView) => string,
): Deserializer {
  return (bytes) => {
    if (bytes.length === size) {
      return read(new DataView(bytes.buffer, bytes.byteOffset, bytes.length));
    }
    // Kafka's FloatDeserializer omits the type name from this message.
    const className = name === "" ? "Deserializer" : `${name}Deserializer`;
    throw new Error(`Size of data received by ${className} is not ${size}`);
  };
}

const BACKSLASH = 0x5c;

function escapeByte(byte: number): string {
  const isPlain = byte >= 0x20 && byte <= 0x7e && byte !== BACKSLASH;
  if (isPlain) return String.fromCharCode(byte);
  return String.raw`\x${byte.toString(16).toUpperCase().padStart(2, "0")}`;
}

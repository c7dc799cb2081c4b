import { recordHeaders, type HeadersInit, type Payload, type RecordHeaders } from "@naru/client";
import { murmur2 } from "@naru/protocol";

/**
 * Bytes as a latin1 string, one character per byte. Unlike a Buffer, it works as a Map key, `<`
 * orders it as Java orders keys, and it does not retain pooled memory.
 */
export type Bytes = string;

const NOT_ASCII = /[\u0080-\uffff]/;

export function isAscii(text: string): boolean {
  return !NOT_ASCII.test(text);
}

/** Converts a payload to bytes. A string is encoded as UTF-8. */
export function bytesOf(payload: Payload): Bytes {
  if (typeof payload === "string" && isAscii(payload)) return payload;
  return asBuffer(payload).toString("latin1");
}

export function bufferOf(bytes: Bytes): Buffer {
  return Buffer.from(bytes, "latin1");
}

/** Returns the cheapest payload for a producer: the string itself if it is ASCII. */
export function payloadOf(bytes: Bytes): Payload {
  return isAscii(bytes) ? bytes : bufferOf(bytes);
}

export function asBuffer(payload: Payload): Buffer {
  if (typeof payload === "string") return Buffer.from(payload);
  if (Buffer.isBuffer(payload)) return payload;
  return Buffer.from(payload.buffer, payload.byteOffset, payload.byteLength);
}

/** Four bytes, big-endian. */
export function int32(value: number): Bytes {
  return String.fromCharCode(value >>> 24, (value >>> 16) & 255, (value >>> 8) & 255, value & 255);
}

/** Eight bytes, big-endian. */
export function int64(value: number): Bytes {
  return int32(Math.floor(value / 2 ** 32)) + int32(value);
}

/** Prefixes bytes with their length, which is -1 for null. */
export function withLengthPrefix(bytes: Bytes | null): Bytes {
  return bytes === null ? int32(-1) : int32(bytes.length) + bytes;
}

export function int32At(bytes: Bytes, at: number): number {
  const high = (bytes.charCodeAt(at) << 24) | (bytes.charCodeAt(at + 1) << 16);
  return high | (bytes.charCodeAt(at + 2) << 8) | bytes.charCodeAt(at + 3);
}

export function int64At(bytes: Bytes, at: number): number {
  return int32At(bytes, at) * 2 ** 32 + (int32At(bytes, at + 4) >>> 0);
}

/** Returns the smallest key that is greater than this one. */
export function successor(key: Bytes): Bytes {
  return `${key}\0`;
}

/** The partition that Kafka's default partitioner gives a key. */
export function partitionOf(key: Uint8Array, partitionCount: number): number {
  return (murmur2(key) & 0x7fff_ffff) % partitionCount;
}

export function headersOf(init: HeadersInit): RecordHeaders {
  const pairs = Symbol.iterator in init ? init : Object.entries(init);
  return recordHeaders(Array.from(pairs, ([key, value]) => ({ key, value })));
}

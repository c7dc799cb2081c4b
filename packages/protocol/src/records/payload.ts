/**
 * Encodes record keys, values and header names as a varint length (-1 for null) followed by the
 * bytes. Strings are encoded as UTF-8 directly into the batch.
 */
import type { FastBuffer } from "../node-buffer.ts";
import { putVarint, varintBytes } from "./varint.ts";

type Payload = Uint8Array | string | null;

/** Up to this length, a JavaScript loop over a string is faster than a native call. */
const SHORT_CHARACTERS = 32;

/** Returns the length in bytes of a key or value, or -1 for null. Scans all of a string. */
export function payloadLength(payload: Payload): number {
  if (payload === null) return -1;
  return typeof payload === "string" ? textBytes(payload) : payload.length;
}

/** Returns the encoded size of a key or value, including its length prefix. */
export function payloadBytes(length: number): number {
  return length < 0 ? 1 : varintBytes(length) + length;
}

/** Writes a key or value, given its `payloadLength`. Returns the next position. */
export function putPayload(
  bytes: FastBuffer,
  offset: number,
  payload: Payload,
  length: number,
): number {
  offset = putVarint(bytes, offset, length);
  if (payload === null) return offset;
  if (typeof payload === "string") return putText(bytes, offset, payload, length);
  bytes.set(payload, offset);
  return offset + length;
}

function putText(bytes: FastBuffer, offset: number, text: string, length: number): number {
  // A string is pure ASCII if it has as many bytes as characters.
  if (length !== text.length || length > SHORT_CHARACTERS)
    return offset + bytes.utf8Write(text, offset, length);
  for (let index = 0; index < length; index += 1) bytes[offset + index] = text.charCodeAt(index);
  return offset + length;
}

function textBytes(text: string): number {
  const length = text.length;
  if (length > SHORT_CHARACTERS) return Buffer.byteLength(text);
  for (let index = 0; index < length; index += 1) {
    if (text.charCodeAt(index) > 0x7f) return Buffer.byteLength(text);
  }
  return length;
}

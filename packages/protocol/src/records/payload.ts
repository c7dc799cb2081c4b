/**
 * Keys, values and header names on their way into a batch: a varint of their length (-1 for null),
 * then their bytes. Text goes out as UTF-8, written once, where it stays.
 */
import type { FastBuffer } from "../node-buffer.ts";
import { putVarint, varintBytes } from "./varint.ts";

type Payload = Uint8Array | string | null;

/** Text up to this length is looked at here, which is faster than asking Node. */
const SHORT_CHARACTERS = 32;

/** The length that stands before a key or value. All of a text is read for it. */
export function payloadLength(payload: Payload): number {
  if (payload === null) return -1;
  return typeof payload === "string" ? textBytes(payload) : payload.length;
}

/** Bytes of a key or value of this length, with the length before it. */
export function payloadBytes(length: number): number {
  return length < 0 ? 1 : varintBytes(length) + length;
}

/** Writes a key or value with its `payloadLength`; returns the position after it. */
export function putPayload(
  bytes: FastBuffer,
  at: number,
  payload: Payload,
  length: number,
): number {
  at = putVarint(bytes, at, length);
  if (payload === null) return at;
  if (typeof payload === "string") return putText(bytes, at, payload, length);
  bytes.set(payload, at);
  return at + length;
}

function putText(bytes: FastBuffer, at: number, text: string, length: number): number {
  // As many bytes as characters: all of it is ASCII.
  if (length !== text.length || length > SHORT_CHARACTERS)
    return at + bytes.utf8Write(text, at, length);
  for (let index = 0; index < length; index += 1) bytes[at + index] = text.charCodeAt(index);
  return at + length;
}

function textBytes(text: string): number {
  const length = text.length;
  if (length > SHORT_CHARACTERS) return Buffer.byteLength(text);
  for (let index = 0; index < length; index += 1) {
    if (text.charCodeAt(index) > 0x7f) return Buffer.byteLength(text);
  }
  return length;
}

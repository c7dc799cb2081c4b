/**
 * Kafka's UUIDs are 16 bytes on the wire, and 22 characters of unpadded URL-safe base64 as text.
 * Naru's code always uses the text form, which is also what Kafka's tools print.
 */
import type { Random } from "@naru/runtime";

import { asBuffer } from "./node-buffer.ts";

/** The absent id, and the default of every uuid field. */
export const ZERO_UUID = "AAAAAAAAAAAAAAAAAAAAAA";

/** The topic id of `__cluster_metadata`, and the directory id that means "lost". */
export const ONE_UUID = "AAAAAAAAAAAAAAAAAAAAAQ";

/** The size of a uuid on the wire. */
export const UUID_BYTES = 16;
/** The length of a uuid's text form. */
export const UUID_CHARACTERS = 22;

/** Returns the text form of the 16 bytes at `offset`. */
export function uuidFromBytes(bytes: Uint8Array, offset = 0): string {
  if (offset < 0 || bytes.length - offset < UUID_BYTES) {
    throw new RangeError(`uuid: found ${bytes.length - offset} bytes, expected ${UUID_BYTES}.`);
  }
  return asBuffer(bytes).toString("base64url", offset, offset + UUID_BYTES);
}

/** Converts a uuid's text form to 16 bytes. */
export function uuidToBytes(text: string): Uint8Array {
  if (!isUuid(text)) {
    throw new TypeError(`uuid: found "${text}", expected 22 characters of URL-safe base64.`);
  }
  return Buffer.from(text, "base64url");
}

/** Returns whether `text` is a uuid in canonical form, which round-trips through bytes. */
export function isUuid(text: string): boolean {
  // The last character holds two bits of the last byte and four zero bits of padding.
  return text.length === UUID_CHARACTERS && /^[\w-]{21}[AQgw]$/.test(text);
}

/** Returns a random uuid whose text does not start with a dash. */
export function randomUuid(random: Pick<Random, "bytes">): string {
  for (;;) {
    const bytes = random.bytes(new Uint8Array(UUID_BYTES));
    // Version 4, variant 2, as Java's UUID.randomUUID.
    bytes[6] = (bytes[6]! & 0x0f) | 0x40;
    bytes[8] = (bytes[8]! & 0x3f) | 0x80;
    const text = uuidFromBytes(bytes);
    // Kafka's rule: a leading dash would look like a flag on a command line.
    if (!text.startsWith("-")) return text;
  }
}

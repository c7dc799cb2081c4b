// A base64 decoder for UUIDs. Buffer's decoder is a native call that takes several times as long,
// and a response has a UUID per topic. This matters in the small request and commit benchmarks.
import { UUID_BYTES, UUID_CHARACTERS } from "./uuid.ts";

const ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/** The 6-bit value of each character code, or -1 if it is not in the alphabet. */
const bitsOf = new Int8Array(128).fill(-1);
for (let bits = 0; bits < ALPHABET.length; bits += 1) bitsOf[ALPHABET.charCodeAt(bits)] = bits;

/** Writes a UUID as 16 bytes. Returns false if the text is not a valid UUID. */
export function putUuid(target: Buffer, start: number, text: string): boolean {
  if (text.length !== UUID_CHARACTERS) return false;
  let at = start;
  let accumulator = 0;
  let pendingBitCount = 0;
  for (let index = 0; index < UUID_CHARACTERS; index += 1) {
    const bits = bitsOf[text.charCodeAt(index)] ?? -1;
    // Fall back to Buffer, which also accepts + and /.
    if (bits < 0) return target.write(text, start, UUID_BYTES, "base64url") === UUID_BYTES;
    accumulator = (accumulator << 6) | bits;
    pendingBitCount += 6;
    if (pendingBitCount < 8) continue;
    pendingBitCount -= 8;
    target[at++] = accumulator >> pendingBitCount;
  }
  return true;
}

// Base64 for sixteen bytes. Buffer's own is a call into Node that takes several times as long, and
// a response has a UUID for each topic. It serves the rows of small requests and commits in
// the bench.
import { UUID_BYTES, UUID_CHARACTERS } from "./uuid.ts";

const ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/** The six bits of each character, by its code; -1 where it has none. */
const bitsOf = new Int8Array(128).fill(-1);
for (let bits = 0; bits < ALPHABET.length; bits += 1) bitsOf[ALPHABET.charCodeAt(bits)] = bits;

/** Writes the sixteen bytes of a UUID, and returns whether the text was one. */
export function putUuid(target: Buffer, start: number, text: string): boolean {
  if (text.length !== UUID_CHARACTERS) return false;
  let at = start;
  let held = 0;
  let heldCount = 0;
  for (let index = 0; index < UUID_CHARACTERS; index += 1) {
    const bits = bitsOf[text.charCodeAt(index)] ?? -1;
    // Buffer also takes the alphabet with + and /.
    if (bits < 0) return target.write(text, start, UUID_BYTES, "base64url") === UUID_BYTES;
    held = (held << 6) | bits;
    heldCount += 6;
    if (heldCount < 8) continue;
    heldCount -= 8;
    target[at++] = held >> heldCount;
  }
  return true;
}

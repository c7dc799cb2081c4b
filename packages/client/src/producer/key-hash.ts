import { murmur2 } from "@naru/protocol";

/** Reusable buffer for encoding string keys, so that hashing does not allocate. */
const scratch = Buffer.allocUnsafeSlow(1_024);

/** Returns the positive murmur2 hash of a serialized key (0 to 2^31 - 1), as in Kafka's clients. */
export function keyHash(key: Uint8Array | string): number {
  if (typeof key !== "string") return murmur2(key) & 0x7fff_ffff;
  // A UTF-16 code unit encodes to at most three bytes.
  if (key.length * 3 > scratch.length) return murmur2(Buffer.from(key)) & 0x7fff_ffff;
  return murmur2(scratch, writeText(key)) & 0x7fff_ffff;
}

/** Encodes text into `scratch`. A loop is faster than `Buffer.write` for short ASCII strings. */
function writeText(text: string): number {
  const length = text.length;
  if (length > 32) return scratch.write(text);
  for (let index = 0; index < length; index += 1) {
    const code = text.charCodeAt(index);
    if (code > 0x7f) return scratch.write(text);
    scratch[index] = code;
  }
  return length;
}

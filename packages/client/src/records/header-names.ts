// Most records repeat the same few header names, and comparing a name costs less than decoding it.

const SLOT_COUNT = 256;
const CACHED_LENGTH_MAX = 64;
const ASCII_MAX = 127;

const names = Array.from({ length: SLOT_COUNT }, () => "");

/** Decodes a header name from UTF-8. */
export function headerNameAt(bytes: Buffer, at: number, length: number): string {
  if (length <= 0) return "";

  const slot =
    (31 * length + 7 * bytes[at + (length >> 1)]! + bytes[at + length - 1]!) % SLOT_COUNT;
  const cached = names[slot]!;
  if (cached.length === length && isAsciiAt(bytes, at, cached)) return cached;

  const name = bytes.toString("utf8", at, at + length);
  if (length <= CACHED_LENGTH_MAX) names[slot] = name;
  return name;
}

function isAsciiAt(bytes: Buffer, at: number, text: string): boolean {
  for (let index = 0; index < text.length; index += 1) {
    const code = text.charCodeAt(index);
    if (code > ASCII_MAX || code !== bytes[at + index]) return false;
  }
  return true;
}

/**
 * The greedy match finder that lz4 and snappy share. One table maps the hash of four bytes to their
 * last position.
 */

export const MATCH_BYTES_MIN = 4;
/** lz4 requires that a block ends with literals, and that no match starts in its last 12 bytes. */
const LITERALS_AT_END = 5;
const NO_MATCH_AT_END = 12;
const HASH_BITS = 13;
/** The step size grows with every 2^6 bytes without a match, to skip incompressible data faster. */
const SKIP_BITS = 6;

const lastPositions = new Uint16Array(2 ** HASH_BITS);

/** Receives a run of literals, followed by a match of `bytes` bytes at `distance` bytes back. */
export type OnMatch = (
  literalsAt: number,
  matchAt: number,
  distance: number,
  bytes: number,
) => void;

/**
 * Reports the matches in at most 64 KiB of input, in order. Returns the position of the trailing
 * literals.
 */
export function findMatches(bytes: Uint8Array, onMatch: OnMatch): number {
  // Position 0 needs no special case, because every candidate's bytes are compared.
  lastPositions.fill(0);
  const matchEnd = bytes.length - LITERALS_AT_END;
  const searchEnd = bytes.length - NO_MATCH_AT_END;
  let literalsAt = 0;
  let at = 1;

  while (at <= searchEnd) {
    const word = wordAt(bytes, at);
    const hash = Math.imul(word, 0x9e37_79b1) >>> (32 - HASH_BITS);
    const earlier = lastPositions[hash]!;
    lastPositions[hash] = at;
    if (wordAt(bytes, earlier) !== word) {
      at += 1 + ((at - literalsAt) >> SKIP_BITS);
      continue;
    }

    let end = at + MATCH_BYTES_MIN;
    while (end < matchEnd && bytes[end] === bytes[end - at + earlier]) end += 1;
    onMatch(literalsAt, at, at - earlier, end - at);
    literalsAt = end;
    at = end;
  }

  return literalsAt;
}

function wordAt(bytes: Uint8Array, at: number): number {
  return bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);
}

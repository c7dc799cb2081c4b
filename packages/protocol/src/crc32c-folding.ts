/**
 * Computes the CRC-32C of long input with XOR only, 16 bytes at a time in WebAssembly. It is five
 * times as fast as the table-based CRC, which matters in the produce and client benchmarks.
 *
 * A CRC is the remainder of a division, so adding a multiple of its polynomial to the input does
 * not change it. x^209 + x^144 + x^54 + x^39 + x^14 + 1 is such a multiple, also with x^16 in place
 * of x, where one step is two bytes. A byte can therefore be replaced by 0 if it is XORed into the
 * five bytes at DISTANCES after it. Applied from front to back, this leaves zeros and a short
 * remainder with the same CRC. The table-based CRC then processes the remainder.
 *
 *   0         FRONT_AT   INPUT_AT
 *   ┌─────────┬──────────┬───────┬───────────────────────┬─────────┐
 *   │remainder│ zeros    │ zeros │ folded part           │ tail    │
 *   └─────────┴──────────┴───────┴───────────────────────┴─────────┘
 *                         pads to a multiple of 16        REMAINDER_BYTES
 */
import { crc32cInJavaScript } from "./crc32c-in-javascript.ts";
import { loadXorBlocks } from "./xor-blocks.ts";

const DISTANCES = [144, 54, 39, 14, 0].map((exponent) => 2 * (209 - exponent));
const BLOCK_BYTES = 16;
/** The largest distance, rounded up to whole blocks. */
const REMAINDER_BYTES = 432;
const FRONT_AT = REMAINDER_BYTES;
const INPUT_AT = FRONT_AT + REMAINDER_BYTES;
/** Longer input is processed in chunks of this size, which fit in the L1 cache. */
const CHUNK_BYTES = 32_768;
/** Below this size, the table-based CRC is just as fast. */
const FOLDED_BYTES_MIN = 640;
/** The seed that makes the initial CRC register 0, so that leading zeros have no effect. */
const ZERO_SEED = 0xffff_ffff;

/** Returns a `crc32c` implementation, or undefined if WebAssembly SIMD is unavailable. */
export function loadFoldingCrc32c(): typeof crc32cInJavaScript | undefined {
  const loaded = loadXorBlocks(DISTANCES.map((distance) => REMAINDER_BYTES - distance));
  if (loaded === undefined) return undefined;
  const { memory, xorBlocks } = loaded;
  const remainder = memory.subarray(0, REMAINDER_BYTES);

  function checksumChunk(bytes: Uint8Array, seed: number): number {
    if (bytes.length < FOLDED_BYTES_MIN) return crc32cInJavaScript(bytes, seed);
    const start = INPUT_AT + (-bytes.length & (BLOCK_BYTES - 1));
    const foldedEnd = start + bytes.length - REMAINDER_BYTES;
    for (let at = INPUT_AT; at < start; at += 1) memory[at] = 0;
    memory.set(bytes, start);
    // Starting from a seed is equivalent to XORing it into the first four bytes.
    for (let at = 0; at < 4; at += 1) memory[start + at]! ^= ~seed >>> (8 * at);
    xorBlocks(FRONT_AT, INPUT_AT, foldedEnd);
    // Fold the preceding bytes into the tail. The tail's own bytes are not folded further.
    memory.copyWithin(0, foldedEnd, foldedEnd + REMAINDER_BYTES);
    memory.fill(0, foldedEnd, foldedEnd + REMAINDER_BYTES);
    xorBlocks(foldedEnd - REMAINDER_BYTES, 0, REMAINDER_BYTES);
    return crc32cInJavaScript(remainder, ZERO_SEED);
  }

  return (bytes, seed = 0) => {
    if (bytes.length <= CHUNK_BYTES) return checksumChunk(bytes, seed);
    let crc = seed;
    for (let at = 0; at < bytes.length; at += CHUNK_BYTES)
      crc = checksumChunk(bytes.subarray(at, at + CHUNK_BYTES), crc);
    return crc;
  };
}

/**
 * CRC-32C of long input by exclusive or alone, 16 bytes at a time in WebAssembly. It serves the
 * bench rows of produced batches and of the client: five times as fast as the tables.
 *
 * A CRC is the remainder of a division, so adding a multiple of its polynomial to the input does
 * not change it. x^209 + x^144 + x^54 + x^39 + x^14 + 1 is such a multiple, also with x^16 in place
 * of x, where one step is two bytes. So a byte may be replaced by 0 when it is added to the five
 * bytes that lie DISTANCES behind it. Done from front to back, this leaves zeros and a short rest
 * with the same CRC, which the tables compute.
 *
 *   0         FRONT_AT   INPUT_AT
 *   ┌─────────┬──────────┬───────┬───────────────────────┬─────────┐
 *   │ the rest│ zeros    │ zeros │ folded part           │ its end │
 *   └─────────┴──────────┴───────┴───────────────────────┴─────────┘
 *                         up to a multiple of 16          REST_BYTES
 */
import { crc32cInJavaScript } from "./crc32c-in-javascript.ts";
import { loadXorBlocks } from "./xor-blocks.ts";

const DISTANCES = [144, 54, 39, 14, 0].map((exponent) => 2 * (209 - exponent));
const BLOCK_BYTES = 16;
/** The largest distance, in whole blocks. */
const REST_BYTES = 432;
const FRONT_AT = REST_BYTES;
const INPUT_AT = FRONT_AT + REST_BYTES;
/** Longer input goes in pieces, which stay in the processor's first cache. */
const PIECE_BYTES = 32_768;
/** The tables are as fast for less. */
const FOLDED_BYTES_MIN = 640;
/** The seed with which the tables begin at 0, so that zeros in front change nothing. */
const ZERO_SEED = 0xffff_ffff;

/** As `crc32c`; undefined where WebAssembly or its SIMD instructions are missing. */
export function loadFoldingCrc32c(): typeof crc32cInJavaScript | undefined {
  const loaded = loadXorBlocks(DISTANCES.map((distance) => REST_BYTES - distance));
  if (loaded === undefined) return undefined;
  const { memory, xorBlocks } = loaded;
  const rest = memory.subarray(0, REST_BYTES);

  function sumPiece(bytes: Uint8Array, seed: number): number {
    if (bytes.length < FOLDED_BYTES_MIN) return crc32cInJavaScript(bytes, seed);
    const start = INPUT_AT + (-bytes.length & (BLOCK_BYTES - 1));
    const foldedEnd = start + bytes.length - REST_BYTES;
    for (let at = INPUT_AT; at < start; at += 1) memory[at] = 0;
    memory.set(bytes, start);
    // A CRC that begins with some value equals one that has it added to its first four bytes.
    for (let at = 0; at < 4; at += 1) memory[start + at]! ^= ~seed >>> (8 * at);
    xorBlocks(FRONT_AT, INPUT_AT, foldedEnd);
    // The end gets the bytes before it, and passes nothing on.
    memory.copyWithin(0, foldedEnd, foldedEnd + REST_BYTES);
    memory.fill(0, foldedEnd, foldedEnd + REST_BYTES);
    xorBlocks(foldedEnd - REST_BYTES, 0, REST_BYTES);
    return crc32cInJavaScript(rest, ZERO_SEED);
  }

  return (bytes, seed = 0) => {
    if (bytes.length <= PIECE_BYTES) return sumPiece(bytes, seed);
    let crc = seed;
    for (let at = 0; at < bytes.length; at += PIECE_BYTES)
      crc = sumPiece(bytes.subarray(at, at + PIECE_BYTES), crc);
    return crc;
  };
}

import { loadFoldingCrc32c } from "./crc32c-folding.ts";
import { crc32cInJavaScript } from "./crc32c-in-javascript.ts";

/**
 * So many bytes are summed by the tables before WebAssembly is loaded. That takes memory and as
 * long as summing them, and a broker in a test or a short command seldom has more.
 */
const BEFORE_FOLDING_BYTES = 65_536;

let summedBytes = 0;
let sum: typeof crc32c = (bytes, seed) => {
  summedBytes += bytes.length;
  if (summedBytes <= BEFORE_FOLDING_BYTES) return crc32cInJavaScript(bytes, seed);
  sum = loadFoldingCrc32c() ?? crc32cInJavaScript;
  return sum(bytes, seed);
};

/**
 * CRC-32C (Castagnoli) of the bytes. `seed` is the CRC of the bytes before them, so that a CRC can
 * be continued over chunks.
 */
export function crc32c(bytes: Uint8Array, seed?: number): number {
  return sum(bytes, seed);
}

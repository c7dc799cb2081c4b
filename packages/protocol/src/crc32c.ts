import { loadFoldingCrc32c } from "./crc32c-folding.ts";
import { crc32cInJavaScript } from "./crc32c-in-javascript.ts";

/**
 * Bytes to checksum in JavaScript before loading WebAssembly. Loading costs memory and takes as
 * long as checksumming this much, which a test broker or a short command rarely exceeds.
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
 * Returns the CRC-32C (Castagnoli) of the bytes. To continue a CRC across chunks, pass the CRC of
 * the preceding bytes as `seed`.
 */
export function crc32c(bytes: Uint8Array, seed?: number): number {
  return sum(bytes, seed);
}

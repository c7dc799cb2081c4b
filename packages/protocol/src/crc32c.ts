import { loadFoldingCrc32c } from "./crc32c-folding.ts";
import { crc32cInJavaScript } from "./crc32c-in-javascript.ts";

/**
 * Bytes to checksum in JavaScript before loading WebAssembly. Loading costs memory and takes as
 * long as checksumming this much, which a test broker or a short command rarely exceeds.
 */
const WASM_THRESHOLD_BYTES = 65_536;

let checksummedBytes = 0;
let implementation: typeof crc32c = (bytes, seed) => {
  checksummedBytes += bytes.length;
  if (checksummedBytes <= WASM_THRESHOLD_BYTES) return crc32cInJavaScript(bytes, seed);
  implementation = loadFoldingCrc32c() ?? crc32cInJavaScript;
  return implementation(bytes, seed);
};

/**
 * Returns the CRC-32C (Castagnoli) of the bytes. To continue a CRC across chunks, pass the CRC of
 * the preceding bytes as `seed`.
 */
export function crc32c(bytes: Uint8Array, seed?: number): number {
  return implementation(bytes, seed);
}

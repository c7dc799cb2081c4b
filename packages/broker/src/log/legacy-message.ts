import { LOG_OVERHEAD_BYTES } from "@naru/protocol";

const CRC_AT = LOG_OVERHEAD_BYTES;
const CRC_INPUT_START = CRC_AT + 4;
/** The reversed CRC-32 polynomial, as in gzip. Magic 2 batches use CRC-32C instead. */
const POLYNOMIAL = 0xedb8_8320;

/**
 * Returns whether `bytes` are a complete message with magic 0 or 1. A magic 2 batch that a power
 * loss has partly zeroed can have a plausible length and magic, so the checksum decides.
 *
 *   ┌────────┬──────┬─────┬───────┬───────────────────────┐
 *   │ offset │ size │ crc │ magic │ attributes, key, ...  │   crc covers all that follows it
 *   └────────┴──────┴─────┴───────┴───────────────────────┘
 *    8        4      4     1
 */
export function isLegacyMessage(bytes: Uint8Array): boolean {
  if (bytes.length <= CRC_INPUT_START) return false;
  const storedCrc = new DataView(bytes.buffer, bytes.byteOffset).getUint32(CRC_AT);
  return storedCrc === crc32(bytes.subarray(CRC_INPUT_START));
}

/** Computed bit by bit, without a table, because this runs once at most. */
function crc32(bytes: Uint8Array): number {
  let crc = 0xffff_ffff;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ ((crc & 1) * POLYNOMIAL);
  }
  return (crc ^ 0xffff_ffff) >>> 0;
}

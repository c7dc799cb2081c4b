/**
 * Table-based CRC-32C in plain JavaScript, for short input and platforms without WebAssembly. Uses
 * slicing-by-16, which does 16 independent table lookups instead of 16 dependent ones.
 *
 * tables[k][b] is the CRC of byte b followed by k zero bytes.
 */

/** The Castagnoli polynomial, bits reversed. */
const POLYNOMIAL = 0x82f6_3b78;
const SLICES = 16;
const TABLE_ENTRIES = 256;

const tables = makeTables();

/** Like `crc32c`. `seed` is the CRC of the preceding bytes. */
export function crc32cInJavaScript(bytes: Uint8Array, seed = 0): number {
  const t = tables;
  const end = bytes.length;
  const slicedEnd = end - (end % SLICES);
  let crc = ~seed;
  let at = 0;

  // Entry b of table k is at k * 256 + b. A single array keeps the bounds checks cheap.
  for (; at < slicedEnd; at += SLICES) {
    crc =
      t[3840 + (bytes[at]! ^ (crc & 0xff))]! ^
      t[3584 + (bytes[at + 1]! ^ ((crc >>> 8) & 0xff))]! ^
      t[3328 + (bytes[at + 2]! ^ ((crc >>> 16) & 0xff))]! ^
      t[3072 + (bytes[at + 3]! ^ (crc >>> 24))]! ^
      t[2816 + bytes[at + 4]!]! ^
      t[2560 + bytes[at + 5]!]! ^
      t[2304 + bytes[at + 6]!]! ^
      t[2048 + bytes[at + 7]!]! ^
      t[1792 + bytes[at + 8]!]! ^
      t[1536 + bytes[at + 9]!]! ^
      t[1280 + bytes[at + 10]!]! ^
      t[1024 + bytes[at + 11]!]! ^
      t[768 + bytes[at + 12]!]! ^
      t[512 + bytes[at + 13]!]! ^
      t[256 + bytes[at + 14]!]! ^
      t[bytes[at + 15]!]!;
  }

  for (; at < end; at += 1) crc = t[(crc ^ bytes[at]!) & 0xff]! ^ (crc >>> 8);
  return ~crc >>> 0;
}

function makeTables(): Int32Array {
  const tables = new Int32Array(SLICES * TABLE_ENTRIES);
  for (let byte = 0; byte < TABLE_ENTRIES; byte += 1) {
    let crc = byte;
    for (let bit = 0; bit < 8; bit += 1)
      crc = (crc & 1) === 0 ? crc >>> 1 : (crc >>> 1) ^ POLYNOMIAL;
    tables[byte] = crc;
  }
  for (let at = TABLE_ENTRIES; at < tables.length; at += 1) {
    const before = tables[at - TABLE_ENTRIES]!;
    tables[at] = tables[before & 0xff]! ^ (before >>> 8);
  }
  return tables;
}

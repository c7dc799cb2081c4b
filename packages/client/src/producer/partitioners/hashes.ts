/** Returns zlib's CRC-32 (0 to 2^32 - 1), as used by librdkafka's `consistent` partitioner. */
export function crc32(bytes: Uint8Array): number {
  let crc = 0xffff_ffff;
  for (const byte of bytes) crc = (crc >>> 8) ^ crcTable[(crc ^ byte) & 0xff]!;
  return (crc ^ 0xffff_ffff) >>> 0;
}

const crcTable = Uint32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit += 1)
    crc = (crc & 1) === 1 ? (crc >>> 1) ^ 0xedb8_8320 : crc >>> 1;
  return crc;
});

/** Returns the absolute value of the signed 32-bit FNV-1a hash, as librdkafka and Sarama do. */
export function fnv1a(bytes: Uint8Array): number {
  let hash = 0x811c_9dc5 | 0;
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x0100_0193);
  return Math.abs(hash);
}

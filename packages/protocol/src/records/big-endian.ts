/**
 * Reads and writes the fixed-position integers of a batch with shifts, which avoids a DataView per
 * buffer and BigInt. An int64 outside the safe integer range is clamped, so a read never throws and
 * never rounds to a plausible value. `isSafeInt64At` detects clamping.
 */

const TWO_TO_32 = 4_294_967_296;
/** The high 32 bits of a safe integer range from -2^21 to 2^21 - 1. */
const HIGH_HALF_MAX = 0x1f_ffff;

/** Reads a signed 16-bit number. */
export function int16At(bytes: Uint8Array, offset: number): number {
  return ((bytes[offset]! << 24) >> 16) | bytes[offset + 1]!;
}

/** Reads a signed 32-bit number. */
export function int32At(bytes: Uint8Array, at: number): number {
  return (bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!;
}

/** Reads an unsigned 32-bit number. */
export function uint32At(bytes: Uint8Array, at: number): number {
  return int32At(bytes, at) >>> 0;
}

/** Reads a signed 64-bit number, clamped to the safe range. */
export function int64At(bytes: Uint8Array, offset: number): number {
  const high = int32At(bytes, offset);
  if (high > HIGH_HALF_MAX) return Number.MAX_SAFE_INTEGER;
  const value = high * TWO_TO_32 + uint32At(bytes, offset + 4);
  return value < Number.MIN_SAFE_INTEGER ? Number.MIN_SAFE_INTEGER : value;
}

/** Returns whether the int64 is a safe integer, which `int64At` reads exactly. */
export function isSafeInt64At(bytes: Uint8Array, offset: number): boolean {
  const high = int32At(bytes, offset);
  if (high < -HIGH_HALF_MAX - 1 || high > HIGH_HALF_MAX) return false;
  // -2^53 has the lowest high half and a low half of 0, and is just outside the safe range.
  return high > -HIGH_HALF_MAX - 1 || uint32At(bytes, offset + 4) > 0;
}

/** Writes the low 16 bits of a number. */
export function putInt16(bytes: Uint8Array, offset: number, value: number): void {
  bytes[offset] = value >>> 8;
  bytes[offset + 1] = value;
}

/** Writes the low 32 bits of a signed or unsigned number, such as a CRC. */
export function putInt32(bytes: Uint8Array, offset: number, value: number): void {
  bytes[offset] = value >>> 24;
  bytes[offset + 1] = value >>> 16;
  bytes[offset + 2] = value >>> 8;
  bytes[offset + 3] = value;
}

/** Writes a safe integer as 64 bits. */
export function putInt64(bytes: Uint8Array, offset: number, value: number): void {
  putInt32(bytes, offset, Math.floor(value / TWO_TO_32));
  putInt32(bytes, offset + 4, value % TWO_TO_32);
}

/** Reads a signed 64-bit number exactly. */
export function bigInt64At(bytes: Uint8Array, at: number): bigint {
  return (BigInt(int32At(bytes, at)) << 32n) | BigInt(uint32At(bytes, at + 4));
}

/** Writes a safe integer or a bigint as 64 bits. */
export function putInt64Wide(bytes: Uint8Array, offset: number, value: number | bigint): void {
  if (typeof value === "number") putInt64(bytes, offset, value);
  else new DataView(bytes.buffer, bytes.byteOffset, bytes.length).setBigInt64(offset, value);
}

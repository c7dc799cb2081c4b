/**
 * Zigzag varints, as used inside records: 7 bits per byte, least significant first, with the sign
 * in the lowest bit. A varint has at most 5 bytes and 32 bits, and a varlong 10 bytes and 64 bits.
 */

const VARLONG_BYTES_MAX = 10;

/** Returns the size of a 32-bit integer as a varint. */
export function varintBytes(value: number): number {
  const zigzag = ((value << 1) ^ (value >> 31)) >>> 0;
  if (zigzag < 0x4000) return zigzag < 0x80 ? 1 : 2;
  return Math.ceil((32 - Math.clz32(zigzag)) / 7);
}

/** Returns the size of a safe integer as a varlong. */
export function varlongBytes(value: number): number {
  if (value === (value | 0)) return varintBytes(value);
  let bytes = 1;
  // The first byte holds the sign and six bits of the magnitude.
  for (let rest = Math.floor(magnitudeOf(value) / 64); rest > 0; rest = Math.floor(rest / 128)) {
    bytes += 1;
  }
  return bytes;
}

/** Writes a 32-bit integer. Returns the next position. */
export function putVarint(bytes: Uint8Array, offset: number, value: number): number {
  let rest = ((value << 1) ^ (value >> 31)) >>> 0;
  while (rest > 0x7f) {
    bytes[offset] = (rest & 0x7f) | 0x80;
    offset += 1;
    rest >>>= 7;
  }
  bytes[offset] = rest;
  return offset + 1;
}

/** Writes a safe integer. Returns the next position. */
export function putVarlong(bytes: Uint8Array, offset: number, value: number): number {
  if (value === (value | 0)) return putVarint(bytes, offset, value);
  const sign = value < 0 ? 1 : 0;
  const magnitude = magnitudeOf(value);
  let low = ((magnitude % 64) << 1) | sign;
  let rest = Math.floor(magnitude / 64);
  while (rest > 0) {
    bytes[offset] = low | 0x80;
    offset += 1;
    low = rest % 128;
    rest = Math.floor(rest / 128);
  }
  bytes[offset] = low;
  return offset + 1;
}

/** Returns the zigzag value without its sign bit. Both 0, 1, 2 and -1, -2, -3 map to 0, 1, 2. */
function magnitudeOf(value: number): number {
  return value < 0 ? -(value + 1) : value;
}

/**
 * Reads consecutive varints without throwing. After truncated input or an overlong varint, `failed`
 * is true and all further reads return 0, so a caller only needs to check once per record.
 */
export class VarintCursor {
  bytes: Uint8Array;
  position: number;
  end: number;
  failed = false;

  constructor(bytes: Uint8Array, position = 0, end: number = bytes.length) {
    this.bytes = bytes;
    this.position = position;
    this.end = end;
  }

  /** Reads a 32-bit varint. */
  varint(): number {
    const { bytes, position } = this;
    // Most lengths and deltas have one or two bytes. Keep this path small, so that V8 inlines it.
    if (position + 1 >= this.end) return this.#varintSlowPath();
    const first = bytes[position]!;
    const second = first < 0x80 ? 0 : bytes[position + 1]!;
    if (second >= 0x80) return this.#varintSlowPath();
    this.position = position + 1 + (first >> 7);
    return (((first & 0x7f) >> 1) | (second << 6)) ^ -(first & 1);
  }

  #varintSlowPath(): number {
    const bytes = this.bytes;
    let zigzag = 0;
    for (let shift = 0; shift <= 28; shift += 7) {
      if (this.position >= this.end) return this.fail();
      const byte = bytes[this.position]!;
      this.position += 1;
      zigzag |= (byte & 0x7f) << shift;
      if (byte < 0x80) return (zigzag >>> 1) ^ -(zigzag & 1);
    }
    return this.fail();
  }

  /** Reads a 64-bit varlong. A value outside the safe range yields an inexact, unsafe integer. */
  varlong(): number {
    const bytes = this.bytes;
    if (this.position >= this.end) return this.fail();
    let byte = bytes[this.position]!;
    const sign = byte & 1;
    // Keep the sign bit separate, because a zigzag-encoded safe integer needs 54 bits.
    let magnitude = (byte & 0x7f) >> 1;
    let weight = 64;
    for (let count = 1; byte >= 0x80; count += 1) {
      this.position += 1;
      if (count === VARLONG_BYTES_MAX || this.position >= this.end) return this.fail();
      byte = bytes[this.position]!;
      magnitude += (byte & 0x7f) * weight;
      weight *= 128;
    }
    this.position += 1;
    return sign === 0 ? magnitude : -magnitude - 1;
  }

  /** Skips bytes. Sets `failed` if too few remain or the count is negative. */
  skip(count: number): void {
    if (count < 0 || count > this.end - this.position) this.fail();
    else this.position += count;
  }

  /** Marks the input as malformed, and skips to its end. */
  private fail(): number {
    this.failed = true;
    this.position = this.end;
    return 0;
  }
}

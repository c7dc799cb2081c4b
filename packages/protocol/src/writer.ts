/**
 * Writes Kafka's primitive types sequentially, and returns the result without copying it.
 *
 *   slab   [returned earlier   ][ this message, inline ...... ][ free ]
 *   cuts                                 ^ 9 MB of records go here, by reference
 *
 * Small values are copied into a slab. `bytes` and `records` of REFERENCE_BYTES or more are
 * referenced instead, and returned as separate chunks for a vectored write. The caller must not
 * modify them until the chunks are written. After `finish` or `toBytes`, the writer continues in
 * the rest of its slab and never modifies the returned bytes.
 *
 * A value that does not fit its type is a bug in the caller. It throws a TypeError instead of
 * wrapping.
 */
import { asBuffer, type FastBuffer } from "./node-buffer.ts";
import { INT64_MAX_SENTINEL, STRING_BYTES_MAX } from "./field-limits.ts";
import { putUuid } from "./put-uuid.ts";

const SLAB_BYTES = 32_768;

/** Byte arrays of at least this size are referenced instead of copied. */
export const REFERENCE_BYTES = 8_192;

/** Strings up to this length try an ASCII fast path first. */
const SHORT_CHARACTERS = 64;

/** Records to write, as one buffer or as consecutive chunks. */
export type RecordsDraft = Uint8Array | readonly Uint8Array[];

/** Writes the primitive types of Kafka's protocol. A value that is out of range throws. */
export class Writer {
  #slab: FastBuffer;
  #start = 0;
  #at = 0;
  /** The insertion point of each reference, relative to `#start`. */
  #referencePositions: number[] = [];
  #references: Uint8Array[] = [];
  #referenceBytes = 0;
  /** Inside a tagged field, everything is copied, because its size prefix may shift the data. */
  #openTags = 0;
  #frameStartBytes = 0;

  constructor(slabBytes: number = SLAB_BYTES) {
    this.#slab = newSlab(slabBytes);
  }

  /** Bytes written since the last `finish`, `toBytes` or `reset`, including references. */
  get size(): number {
    return this.#at - this.#start + this.#referenceBytes;
  }

  /** Writes one byte, 1 for true and 0 for false. */
  bool(value: boolean): void {
    if (typeof value !== "boolean") throw outOfRange("bool", value);
    this.#uint8(value ? 1 : 0);
  }

  /** Writes a signed 8-bit integer. */
  int8(value: number): void {
    if ((value << 24) >> 24 !== value) throw outOfRange("int8", value);
    this.#uint8(value);
  }

  /** Writes a signed big-endian 16-bit integer. */
  int16(value: number): void {
    if ((value << 16) >> 16 !== value) throw outOfRange("int16", value);
    this.#uint16(value);
  }

  /** Writes an unsigned big-endian 16-bit integer. */
  uint16(value: number): void {
    if ((value & 0xffff) !== value) throw outOfRange("uint16", value);
    this.#uint16(value);
  }

  /** Writes a signed big-endian 32-bit integer. */
  int32(value: number): void {
    if ((value | 0) !== value) throw outOfRange("int32", value);
    this.#put32(this.#advance(4), value);
  }

  /** Writes an unsigned big-endian 32-bit integer. */
  uint32(value: number): void {
    if (value >>> 0 !== value) throw outOfRange("uint32", value);
    this.#put32(this.#advance(4), value);
  }

  /** Writes a safe integer as a signed big-endian 64-bit integer. */
  int64(value: number): void {
    if (!Number.isSafeInteger(value)) throw outOfRange("int64", value);
    const at = this.#advance(8);
    this.#put32(at, Math.floor(value / 0x1_0000_0000));
    this.#put32(at + 4, value >>> 0);
  }

  /** Writes any int64, given as a safe integer or a bigint. */
  int64Wide(value: number | bigint): void {
    if (typeof value === "bigint") this.int64Bits(value);
    else this.int64(value);
  }

  /** Like `int64`, but writes INT64_MAX_SENTINEL as Long.MAX_VALUE. */
  int64OrMax(value: number): void {
    if (value === INT64_MAX_SENTINEL) this.int64Bits(0x7fff_ffff_ffff_ffffn);
    else this.int64(value);
  }

  /** Writes an opaque 64-bit value, such as a hash. */
  int64Bits(value: bigint): void {
    const at = this.#advance(8);
    this.#slab.writeBigInt64BE(value, at);
  }

  /** Writes a big-endian IEEE 754 double. */
  float64(value: number): void {
    if (typeof value !== "number") throw outOfRange("float64", value);
    const at = this.#advance(8);
    this.#slab.writeDoubleBE(value, at);
  }

  /** Writes the 16 bytes of an id in Kafka's URL-safe base64 form. */
  uuid(value: string): void {
    const at = this.#advance(16);
    if (!putUuid(this.#slab, at, value)) throw outOfRange("uuid", value);
  }

  /** Writes an unsigned varint of at most 32 bits. */
  uvarint(value: number): void {
    if (value >>> 0 !== value) throw outOfRange("uvarint", value);
    let at = this.#reserve(5);
    let rest = value;
    while (rest > 0x7f) {
      this.#slab[at++] = (rest & 0x7f) | 0x80;
      rest >>>= 7;
    }
    this.#slab[at++] = rest;
    this.#at = at;
  }

  /** Writes a UTF-8 string. Its length is a varint in flexible versions, and an int16 otherwise. */
  string(value: string, flexible: boolean): void {
    if (typeof value !== "string") throw outOfRange("string", value);
    if (value.length <= SHORT_CHARACTERS && this.#tryWriteAscii(value, flexible)) return;
    const length = Buffer.byteLength(value);
    if (length > STRING_BYTES_MAX) throw outOfRange("string", `${length} bytes`);
    if (flexible) this.uvarint(length + 1);
    else this.#uint16(length);
    const at = this.#advance(length);
    this.#slab.utf8Write(value, at, length);
  }

  /** Like `string`, but allows null. */
  nullableString(value: string | null, flexible: boolean): void {
    if (value !== null) this.string(value, flexible);
    else if (flexible) this.uvarint(0);
    else this.int16(-1);
  }

  /** Writes a byte array after its length. */
  bytes(value: Uint8Array, flexible: boolean): void {
    this.count(value.length, flexible);
    this.raw(value);
  }

  /** Like `bytes`, but allows null. */
  nullableBytes(value: Uint8Array | null, flexible: boolean): void {
    if (value === null) this.nullCount(flexible);
    else this.bytes(value, flexible);
  }

  /**
   * Writes records. Accepts chunks as read from a log, so that callers need not concatenate them.
   */
  records(value: RecordsDraft, flexible: boolean): void {
    if (ArrayBuffer.isView(value)) {
      this.bytes(value, flexible);
      return;
    }
    let length = 0;
    for (const piece of value) length += piece.length;
    this.count(length, flexible);
    for (const piece of value) this.raw(piece);
  }

  /** Like `records`, but allows null. */
  nullableRecords(value: RecordsDraft | null, flexible: boolean): void {
    if (value === null) this.nullCount(flexible);
    else this.records(value, flexible);
  }

  /** Writes bytes without a length prefix. Large arrays are referenced instead of copied. */
  raw(value: Uint8Array): void {
    if (value.length >= REFERENCE_BYTES && this.#openTags === 0) {
      this.#referencePositions.push(this.#at - this.#start);
      this.#references.push(value);
      this.#referenceBytes += value.length;
    } else {
      const at = this.#advance(value.length);
      this.#slab.set(value, at);
    }
  }

  /** Writes an array's element count. */
  count(count: number, flexible: boolean): void {
    if (flexible) this.uvarint(count + 1);
    else this.int32(count);
  }

  /** Writes the length prefix of a null array or null bytes. */
  nullCount(flexible: boolean): void {
    if (flexible) this.uvarint(0);
    else this.int32(-1);
  }

  /** Begins a tagged field. Pass the result to `endTag`, which writes the field's size. */
  beginTag(tag: number): number {
    this.uvarint(tag);
    this.#openTags += 1;
    return this.#advance(1) - this.#start;
  }

  /** Ends a tagged field, and fills in its size. */
  endTag(mark: number): void {
    this.#openTags -= 1;
    const begin = this.#start + mark + 1;
    const size = this.#at - begin;
    if (size < 0x80) {
      this.#slab[begin - 1] = size;
      return;
    }
    // The size needs more than the one reserved byte, so shift the field to fit it.
    const end = this.#at;
    const extra = uvarintBytes(size) - 1;
    this.#advance(extra);
    this.#slab.copyWithin(begin + extra, begin, end);
    this.#at = begin - 1;
    this.uvarint(size);
    this.#at = end + extra;
  }

  /** Begins a frame. Pass the result to `endFrame`, which writes the frame's size. */
  beginFrame(): number {
    this.#frameStartBytes = this.size;
    return this.reserveInt32();
  }

  /** Ends a frame, and fills in its size. */
  endFrame(mark: number): void {
    this.patchInt32(mark, this.size - this.#frameStartBytes - 4);
  }

  /** Writes four zero bytes. Pass the result to `patchInt32` to set them. */
  reserveInt32(): number {
    const at = this.#advance(4);
    this.#put32(at, 0);
    return at - this.#start;
  }

  /** Overwrites four bytes that were written earlier at `mark`. */
  patchInt32(mark: number, value: number): void {
    if ((value | 0) !== value) throw outOfRange("int32", value);
    this.#put32(this.#start + mark, value);
  }

  /** Returns the written bytes as ordered chunks, and starts a new message. */
  finish(): Uint8Array[] {
    const chunks: Uint8Array[] = [];
    let from = this.#start;
    for (let index = 0; index < this.#referencePositions.length; index += 1) {
      const insertAt = this.#start + this.#referencePositions[index]!;
      if (insertAt > from) chunks.push(this.#slab.subarray(from, insertAt));
      chunks.push(this.#references[index]!);
      from = insertAt;
    }
    if (this.#at > from) chunks.push(this.#slab.subarray(from, this.#at));
    this.#restart(this.#at);
    return chunks;
  }

  /** Like `finish`, but returns one buffer. Copies only if there were references. */
  toBytes(): Uint8Array {
    const size = this.size;
    const chunks = this.finish();
    if (chunks.length === 1) return chunks[0]!;
    const whole = new Uint8Array(size);
    let at = 0;
    for (const chunk of chunks) {
      whole.set(chunk, at);
      at += chunk.length;
    }
    return whole;
  }

  /** Discards the bytes written since the last `finish` or `toBytes`. */
  reset(): void {
    this.#restart(this.#start);
  }

  #restart(at: number): void {
    this.#start = at;
    this.#at = at;
    this.#openTags = 0;
    if (this.#referencePositions.length === 0) return;
    this.#referencePositions = [];
    this.#references = [];
    this.#referenceBytes = 0;
  }

  /** Writes a string with its length if it is pure ASCII. Otherwise returns false. */
  #tryWriteAscii(value: string, flexible: boolean): boolean {
    const length = value.length;
    const start = this.#reserve(length + 2);
    const slab = this.#slab;
    // With at most 64 characters, the compact length fits in one byte.
    let at = start + (flexible ? 1 : 2);
    for (let index = 0; index < length; index += 1) {
      const code = value.charCodeAt(index);
      if (code > 0x7f) return false;
      slab[at++] = code;
    }
    if (!flexible) slab[start] = 0;
    slab[flexible ? start : start + 1] = flexible ? length + 1 : length;
    this.#at = at;
    return true;
  }

  #uint8(value: number): void {
    // `#advance` may replace the slab, so it must be called first.
    const at = this.#advance(1);
    this.#slab[at] = value;
  }

  #uint16(value: number): void {
    const at = this.#advance(2);
    this.#slab[at] = value >>> 8;
    this.#slab[at + 1] = value;
  }

  #put32(at: number, value: number): void {
    const slab = this.#slab;
    slab[at] = value >>> 24;
    slab[at + 1] = value >>> 16;
    slab[at + 2] = value >>> 8;
    slab[at + 3] = value;
  }

  #advance(size: number): number {
    const at = this.#reserve(size);
    this.#at = at + size;
    return at;
  }

  /** Ensures capacity for `size` bytes without advancing. */
  #reserve(size: number): number {
    if (size > this.#slab.length - this.#at) this.#grow(size);
    return this.#at;
  }

  #grow(size: number): void {
    const used = this.#at - this.#start;
    const slab = newSlab(Math.max(SLAB_BYTES, 2 * (used + size)));
    slab.set(this.#slab.subarray(this.#start, this.#at));
    this.#slab = slab;
    this.#start = 0;
    this.#at = used;
  }
}

/** Allocates outside Node's shared pool, which the returned chunks would otherwise retain. */
function newSlab(size: number): FastBuffer {
  return asBuffer(Buffer.allocUnsafeSlow(size));
}

function uvarintBytes(value: number): number {
  let bytes = 1;
  for (let rest = value; rest > 0x7f; rest >>>= 7) bytes += 1;
  return bytes;
}

function outOfRange(type: string, value: unknown): TypeError {
  return new TypeError(`${type}: found ${String(value)}, which does not fit.`);
}

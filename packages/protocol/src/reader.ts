/**
 * Reads Kafka's primitive types sequentially from one frame or record.
 *
 * Invariants, for any input:
 *   - nothing is read past the end, and allocation is bounded by the input: an array's count is at
 *     most (remaining bytes) / (minimum element size)
 *   - per reader, array elements <= elementsMax and unknown tags <= TAGGED_FIELDS_MAX
 *   - invalid input throws a DecodeError that names the message, version and field
 *
 * `bytes` and `records` are views that share the frame's memory and lifetime. Each method takes the
 * field's name only for error messages. `flexible` selects compact lengths, an unsigned varint of
 * length + 1, instead of classic ones (KIP-482).
 */
import { DecodeError } from "./decode-error.ts";
import { INT64_MAX_SENTINEL, STRING_BYTES_MAX } from "./field-limits.ts";
import { asBuffer } from "./node-buffer.ts";
import { textAt, uuidAt } from "./string-cache.ts";
import { NO_UNKNOWN_TAGS, type UnknownTaggedField } from "./tagged-fields.ts";

/** The default maximum number of array elements that one reader decodes. */
export const ELEMENTS_MAX = 1_000_000;

/** Maximum number of unknown or repeated tagged fields that one reader accepts. */
export const TAGGED_FIELDS_MAX = 100_000;

/** Options of a `Reader`. */
export interface ReaderOptions {
  /** Maximum total number of array elements. A client that trusts its broker may raise it. */
  readonly elementsMax?: number;
  /** Returns views of the input's own class, which is cheaper. By default, views are Buffers. */
  readonly keepsClass?: boolean;
}

/** Reads the primitive types of Kafka's protocol. `field` names the value in a `DecodeError`. */
export class Reader {
  readonly #bytes: Uint8Array;
  readonly #end: number;
  #at = 0;
  #messageName = "message";
  #version = -1;
  #elementsLeft: number;
  #tagsLeft = TAGGED_FIELDS_MAX;

  constructor(bytes: Uint8Array, options: ReaderOptions = {}) {
    this.#bytes = options.keepsClass === true ? bytes : asBuffer(bytes);
    this.#end = bytes.length;
    this.#elementsLeft = options.elementsMax ?? ELEMENTS_MAX;
  }

  /** The number of unread bytes. As in Kafka, bytes after a request's body are ignored. */
  get remaining(): number {
    return this.#end - this.#at;
  }

  /** Bytes read so far. */
  get position(): number {
    return this.#at;
  }

  /** Sets the message name for errors, and throws if the version is out of range. */
  begin(message: string, version: number, low: number, high: number): void {
    this.#messageName = message;
    this.#version = version;
    if (version < low || version > high || !Number.isInteger(version)) {
      throw this.error("version", `found ${version}, expected ${low} to ${high}`);
    }
  }

  /** Creates a DecodeError for `field`, for callers that do their own validation. */
  error(field: string, finding: string): DecodeError {
    const version = this.#version < 0 ? "" : ` v${this.#version}`;
    return new DecodeError(`${this.#messageName}${version}: ${field}: ${finding}.`);
  }

  /** Reads one byte. Any value other than 0 is true. */
  bool(field: string): boolean {
    return this.#bytes[this.#advance(field, 1)] !== 0;
  }

  /** Reads a signed 8-bit integer. */
  int8(field: string): number {
    return (this.#bytes[this.#advance(field, 1)]! << 24) >> 24;
  }

  /** Reads a signed big-endian 16-bit integer. */
  int16(field: string): number {
    return (this.uint16(field) << 16) >> 16;
  }

  /** Returns the next int16 without advancing. */
  peekInt16(field: string): number {
    const at = this.#at;
    const value = this.int16(field);
    this.#at = at;
    return value;
  }

  /** Reads an unsigned big-endian 16-bit integer. */
  uint16(field: string): number {
    const at = this.#advance(field, 2);
    return (this.#bytes[at]! << 8) | this.#bytes[at + 1]!;
  }

  /** Reads a signed big-endian 32-bit integer. */
  int32(field: string): number {
    const at = this.#advance(field, 4);
    const bytes = this.#bytes;
    return (bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!;
  }

  /** Reads an unsigned big-endian 32-bit integer. */
  uint32(field: string): number {
    return this.int32(field) >>> 0;
  }

  /** Reads an int64 as a safe integer. Throws beyond 2^53 instead of rounding. */
  int64(field: string): number {
    const high = this.int32(field);
    const value = high * 0x1_0000_0000 + this.uint32(field);
    if (!Number.isSafeInteger(value)) throw this.#unsafeIntegerError(field);
    return value;
  }

  /** Like `int64`, but returns INT64_MAX_SENTINEL for Long.MAX_VALUE. */
  int64OrMax(field: string): number {
    const high = this.int32(field);
    const low = this.uint32(field);
    if (high === 0x7fff_ffff && low === 0xffff_ffff) return INT64_MAX_SENTINEL;
    const value = high * 0x1_0000_0000 + low;
    if (!Number.isSafeInteger(value)) throw this.#unsafeIntegerError(field);
    return value;
  }

  /** Like `int64`, but clamps a value beyond 2^53 to the nearest safe integer. */
  int64Clamped(field: string): number {
    const high = this.int32(field);
    const value = high * 0x1_0000_0000 + this.uint32(field);
    return Number.isSafeInteger(value) ? value : Math.sign(value) * Number.MAX_SAFE_INTEGER;
  }

  /** Reads any int64, as a number if it is a safe integer and as a bigint otherwise. */
  int64Wide(field: string): number | bigint {
    const high = this.int32(field);
    const value = high * 0x1_0000_0000 + this.uint32(field);
    return Number.isSafeInteger(value) ? value : asBuffer(this.#bytes).readBigInt64BE(this.#at - 8);
  }

  /** Reads an opaque 64-bit value, such as a hash. */
  int64Bits(field: string): bigint {
    return asBuffer(this.#bytes).readBigInt64BE(this.#advance(field, 8));
  }

  /** Reads a big-endian IEEE 754 double. */
  float64(field: string): number {
    return asBuffer(this.#bytes).readDoubleBE(this.#advance(field, 8));
  }

  /** Reads 16 bytes, and returns them in Kafka's URL-safe base64 form. */
  uuid(field: string): string {
    return uuidAt(this.#bytes, this.#advance(field, 16));
  }

  /** Reads an unsigned varint of at most 32 bits. */
  uvarint(field: string): number {
    let value = 0;
    for (let shift = 0; shift < 28; shift += 7) {
      const byte = this.#bytes[this.#advance(field, 1)]!;
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
    const last = this.#bytes[this.#advance(field, 1)]!;
    if (last > 0x0f) throw this.error(field, "found a varint of more than 32 bits");
    return value + last * 0x1000_0000;
  }

  /** Reads a UTF-8 string. Its length is a varint in flexible versions, and an int16 otherwise. */
  string(field: string, flexible: boolean): string {
    const length = flexible ? this.uvarint(field) - 1 : this.int16(field);
    if (length < 0) throw this.#nullError(field);
    return this.#readText(field, length);
  }

  /** Like `string`, but allows null. */
  nullableString(field: string, flexible: boolean): string | null {
    const length = flexible ? this.uvarint(field) - 1 : this.int16(field);
    return length < 0 ? null : this.#readText(field, length);
  }

  /** Returns a view into the frame, without copying. */
  bytes(field: string, flexible: boolean): Uint8Array {
    const length = flexible ? this.uvarint(field) - 1 : this.int32(field);
    if (length < 0) throw this.#nullError(field);
    return this.#readView(field, length);
  }

  /** Returns null or a view into the frame, without copying. */
  nullableBytes(field: string, flexible: boolean): Uint8Array | null {
    const length = flexible ? this.uvarint(field) - 1 : this.int32(field);
    return length < 0 ? null : this.#readView(field, length);
  }

  /** Reads the presence marker of a nullable struct. A negative marker means null. */
  isPresent(field: string): boolean {
    return this.int8(field) >= 0;
  }

  /** Reads an array's count. `elementBytes` is the minimum size of one element. */
  count(field: string, flexible: boolean, elementBytes: number): number {
    const count = this.nullableCount(field, flexible, elementBytes);
    if (count < 0) throw this.#nullError(field);
    return count;
  }

  /** Like `count`, but returns -1 for a null array. */
  nullableCount(field: string, flexible: boolean, elementBytes: number): number {
    const count = flexible ? this.uvarint(field) - 1 : this.int32(field);
    if (count < 0) return -1;
    if (count * elementBytes > this.remaining) {
      const max = Math.floor(this.remaining / elementBytes);
      throw this.error(
        field,
        `found a count of ${count}, expected at most ${max}: ${this.remaining} bytes remain and an element takes ${elementBytes} or more`,
      );
    }
    this.#elementsLeft -= count;
    if (this.#elementsLeft < 0) {
      throw this.error(field, `found a count of ${count}, which is over the budget of elements`);
    }
    return count;
  }

  /**
   * Reads a struct's tagged field count. Fields in excess of `knownCount` are unknown or repeated,
   * and count towards TAGGED_FIELDS_MAX.
   */
  tagCount(knownCount: number): number {
    const count = this.uvarint("tagged fields");
    // A tagged field takes at least two bytes, for its tag and its size.
    if (count * 2 > this.remaining) {
      const finding = `found a count of ${count}, with ${this.remaining} bytes remaining`;
      throw this.error("tagged fields", finding);
    }
    if (count > knownCount) {
      this.#tagsLeft -= count - knownCount;
      if (this.#tagsLeft < 0) {
        throw this.error("tagged fields", `found more than ${TAGGED_FIELDS_MAX} unknown ones`);
      }
    }
    return count;
  }

  /** Reads the size of a tagged field, and returns the position at which the field ends. */
  tagEnd(): number {
    const size = this.uvarint("tagged field's size");
    return this.#advance("tagged field", size, 0) + size;
  }

  /** Checks that a known tagged field was read exactly to its declared end. */
  closeTag(tag: number, end: number): void {
    if (this.#at === end) return;
    throw this.error(`tagged field ${tag}`, `read up to ${this.#at}, expected to end at ${end}`);
  }

  /** Skips one unknown tagged field. */
  skipTag(end: number): void {
    this.#at = end;
  }

  /** Appends a copy of one unknown tagged field to `fields`, and advances past it. */
  keepTag(
    fields: readonly UnknownTaggedField[],
    tag: number,
    end: number,
  ): readonly UnknownTaggedField[] {
    const data = Uint8Array.prototype.slice.call(this.#bytes, this.#at, end);
    this.#at = end;
    const field = { tag, data };
    if (fields === NO_UNKNOWN_TAGS) return [field];
    // Append in place, because copying the array for each of 100,000 fields is quadratic.
    (fields as UnknownTaggedField[]).push(field);
    return fields;
  }

  /** Skips all tagged fields of a struct that defines none. */
  skipTags(): void {
    for (let left = this.tagCount(0); left > 0; left -= 1) {
      this.uvarint("tag");
      this.skipTag(this.tagEnd());
    }
  }

  /** Copies all tagged fields of a struct that defines none. */
  keepTags(): readonly UnknownTaggedField[] {
    let kept = NO_UNKNOWN_TAGS;
    for (let left = this.tagCount(0); left > 0; left -= 1) {
      const tag = this.uvarint("tag");
      kept = this.keepTag(kept, tag, this.tagEnd());
    }
    return kept;
  }

  /** Checks that `size` bytes remain, advances by `step`, and returns the previous position. */
  #advance(field: string, size: number, step = size): number {
    const at = this.#at;
    if (size > this.#end - at) throw this.#truncatedError(field, size);
    this.#at = at + step;
    return at;
  }

  #readText(field: string, length: number): string {
    if (length > STRING_BYTES_MAX) {
      throw this.error(field, `found ${length} bytes, expected at most ${STRING_BYTES_MAX}`);
    }
    const start = this.#advance(field, length);
    return textAt(this.#bytes, start, start + length);
  }

  #readView(field: string, length: number): Uint8Array {
    const start = this.#advance(field, length);
    return this.#bytes.subarray(start, start + length);
  }

  #truncatedError(field: string, size: number): DecodeError {
    const finding = `found ${this.remaining} bytes after byte ${this.#at}, expected ${size}`;
    return this.error(field, finding);
  }

  #nullError(field: string): DecodeError {
    return this.error(field, "found null, expected a value");
  }

  #unsafeIntegerError(field: string): DecodeError {
    const value = asBuffer(this.#bytes).readBigInt64BE(this.#at - 8);
    return this.error(field, `found ${value}, expected an integer within 2^53`);
  }
}

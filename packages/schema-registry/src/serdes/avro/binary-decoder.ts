/**
 * Reads the primitives of Avro's binary encoding:
 *
 *   int, long       a zigzag varint
 *   float, double   IEEE 754, little-endian
 *   bytes, string   a length, and that many bytes
 *   array, map      blocks of a count and that many items, until a count of 0
 *
 * Nulls and empty records take no space, so five bytes can announce a billion values. Items and
 * records therefore count against a budget. As in Java, invalid UTF-8 is replaced, not rejected.
 */
const BUDGET = { values: 200_000, valuesPerByte: 2 };
/** Seven bytes of a varint have 49 bits. Eight would not be exact in a number. */
const EXACT_WEIGHT_MAX = 2 ** 42;

/** A position in one key or value. Throws a RangeError for corrupt data. */
export class BinaryDecoder {
  position: number;
  readonly #bytes: Buffer;
  #valuesLeft: number;

  constructor(bytes: Buffer, position: number) {
    this.position = position;
    this.#bytes = bytes;
    this.#valuesLeft = BUDGET.values + BUDGET.valuesPerByte * bytes.length;
  }

  get remainingBytes(): number {
    return this.#bytes.length - this.position;
  }

  byte(): number {
    return this.#bytes[this.#advance(1)]!;
  }

  int(): number {
    let bits = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = this.byte();
      if (shift === 28 && byte > 0x0f) throw new RangeError("an int has more than 32 bits");
      bits |= (byte & 0x7f) << shift;
      if (byte < 0x80) return (bits >>> 1) ^ -(bits & 1);
    }
  }

  long(): bigint {
    let low = 0;
    for (let weight = 1; weight <= EXACT_WEIGHT_MAX; weight *= 0x80) {
      const byte = this.byte();
      low += (byte & 0x7f) * weight;
      if (byte < 0x80) return BigInt(low & 1 ? -(low + 1) / 2 : low / 2);
    }
    let bits = BigInt(low);
    for (let shift = 49n; ; shift += 7n) {
      const byte = this.byte();
      if (shift === 63n && byte > 1) throw new RangeError("a long has more than 64 bits");
      bits |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return (bits >> 1n) ^ -(bits & 1n);
    }
  }

  float(): number {
    return this.#bytes.readFloatLE(this.#advance(4));
  }

  double(): number {
    return this.#bytes.readDoubleLE(this.#advance(8));
  }

  /** Returns a copy, so that a value does not retain a whole fetch response. */
  fixed(sizeBytes: number): Buffer {
    return Buffer.from(this.#bytes.subarray(this.#advance(sizeBytes), this.position));
  }

  string(): string {
    return this.#bytes.toString(undefined, this.#advance(this.length()), this.position);
  }

  length(): number {
    const length = this.int();
    if (length < 0) throw new RangeError("a length is negative");
    return length;
  }

  /** Reads the index of an enum symbol or a union branch, and returns that item. */
  choice<Item>(items: readonly Item[]): Item {
    const index = this.int();
    if (index >= 0 && index < items.length) return items[index]!;
    throw new RangeError(`an enum or a union has no index ${index}`);
  }

  /** A negative count is followed by the size of the block. */
  blockCount(): number {
    const count = this.int();
    if (count < 0) this.long();
    this.spend(Math.abs(count));
    return Math.abs(count);
  }

  spend(valueCount: number): void {
    this.#valuesLeft -= valueCount;
    if (this.#valuesLeft >= 0) return;
    throw new RangeError(
      `the data announces more than ${BUDGET.values} values plus ${BUDGET.valuesPerByte} per byte`,
    );
  }

  /** Returns the previous position. */
  #advance(sizeBytes: number): number {
    const start = this.position;
    if (sizeBytes > this.remainingBytes) throw new RangeError("the data is truncated");
    this.position = start + sizeBytes;
    return start;
  }
}

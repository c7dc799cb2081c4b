import { int32At, int64At, type Bytes } from "./bytes.ts";

/**
 * Reads Java's `ByteBuffer` formats. Throws a RangeError if a length exceeds the remaining bytes.
 */
export class BytesReader {
  readonly #bytes: Bytes;
  #position = 0;

  constructor(bytes: Bytes) {
    this.#bytes = bytes;
  }

  take(length: number): Bytes {
    const remaining = this.#bytes.length - this.#position;
    if (length < 0 || length > remaining) {
      throw new RangeError(
        `a field at byte ${this.#position} has ${length} bytes, expected 0 to ${remaining}.`,
      );
    }
    this.#position += length;
    return this.#bytes.slice(this.#position - length, this.#position);
  }

  int32(): number {
    return int32At(this.take(4), 0);
  }

  int64(): number {
    return int64At(this.take(8), 0);
  }

  lengthPrefixed(length = this.int32()): Bytes | null {
    return length === -1 ? null : this.take(length);
  }

  /**
   * Reads a count followed by that many items. Does not preallocate, as the count may be corrupt.
   */
  list<Item>(read: () => Item): Item[] {
    const items: Item[] = [];
    for (let remaining = this.int32(); remaining > 0; remaining -= 1) items.push(read());
    return items;
  }
}

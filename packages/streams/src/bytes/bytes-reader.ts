import { int32At, int64At, type Bytes } from "./bytes.ts";

/**
 * Reads Java's `ByteBuffer` formats. Throws a RangeError if a length exceeds the remaining bytes.
 */
export class BytesReader {
  readonly #bytes: Bytes;
  #at = 0;

  constructor(bytes: Bytes) {
    this.#bytes = bytes;
  }

  take(length: number): Bytes {
    const left = this.#bytes.length - this.#at;
    if (length < 0 || length > left) {
      throw new RangeError(
        `a field at byte ${this.#at} has ${length} bytes, expected 0 to ${left}.`,
      );
    }
    this.#at += length;
    return this.#bytes.slice(this.#at - length, this.#at);
  }

  int32(): number {
    return int32At(this.take(4), 0);
  }

  int64(): number {
    return int64At(this.take(8), 0);
  }

  sized(length = this.int32()): Bytes | null {
    return length === -1 ? null : this.take(length);
  }

  /**
   * Reads a count followed by that many items. Does not preallocate, as the count may be corrupt.
   */
  list<Item>(read: () => Item): Item[] {
    const items: Item[] = [];
    for (let left = this.int32(); left > 0; left -= 1) items.push(read());
    return items;
  }
}

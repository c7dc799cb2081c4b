/** The smallest buffer: an idle log holds little. */
const SMALLEST_BYTES = 16_384;
/** The largest buffer that is kept. Larger ones are allocated for one use. */
const LARGEST_POOLED_BYTES = 4_194_304;

/**
 * Buffers by powers of two. The first touch of fresh memory costs more than the read that fills it,
 * so nothing on the path of a record allocates: it borrows here and gives back.
 */
export class BufferPool {
  readonly #free = new Map<number, Uint8Array[]>();
  /** Its owner may change it. */
  freeBytesMax: number;
  #freeBytes = 0;

  constructor(options: { freeBytesMax: number }) {
    this.freeBytesMax = options.freeBytesMax;
  }

  /** A buffer of at least `bytes`. Its content is left over from the last use. */
  take(bytes: number): Uint8Array {
    const size = sizeFor(bytes);
    const buffer = this.#free.get(size)?.pop();
    if (buffer === undefined) return this.#allocate(size);
    this.#freeBytes -= size;
    return buffer;
  }

  give(buffer: Uint8Array): void {
    const size = buffer.length;
    if (size > LARGEST_POOLED_BYTES || this.#freeBytes + size > this.freeBytesMax) return;
    const list = this.#free.get(size);
    if (list === undefined) this.#free.set(size, [buffer]);
    else list.push(buffer);
    this.#freeBytes += size;
  }

  #allocate(size: number): Uint8Array {
    // Free buffers of sizes that nobody asks for any more must leave room for this one.
    for (const list of this.#free.values()) {
      while (list.length > 0 && this.#freeBytes + size > this.freeBytesMax)
        this.#freeBytes -= list.pop()!.length;
    }
    // Not zeroed, and a plain array: `slice` of a Buffer would be a view.
    return new Uint8Array(Buffer.allocUnsafeSlow(size).buffer);
  }
}

function sizeFor(bytes: number): number {
  if (bytes <= SMALLEST_BYTES) return SMALLEST_BYTES;
  return 2 ** Math.ceil(Math.log2(bytes));
}

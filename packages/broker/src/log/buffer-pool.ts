/** The smallest buffer: an idle log holds little. */
const SMALLEST_BYTES = 16_384;
/** Smaller buffers are halves, quarters and so on of one of this size. */
const BLOCK_BYTES = 1_048_576;
/** The largest buffer that is kept. Larger ones are allocated for one use. */
const LARGEST_POOLED_BYTES = 4_194_304;

/**
 * Buffers by powers of two. The first touch of fresh memory costs more than the read that fills it,
 * so nothing on the path of a record allocates: it borrows here and gives back.
 *
 * A buffer is cut in two when smaller ones are needed, and two free halves are one again (buddy
 * allocation). So the same memory serves a thousand quiet logs and then a busy one; a buffer that
 * was dropped for its size would stay until the next full garbage collection.
 */
export class BufferPool {
  /** Its owner may change it. Halves are kept beyond it, until their whole block is free. */
  freeBytesMax: number;
  #freeBytes = 0;
  /** By size. The last one is taken first: the processor's cache may still have it. */
  readonly #free = new Map<number, Uint8Array[]>();
  readonly #halves = new WeakMap<Uint8Array, { whole: Uint8Array; other: Uint8Array }>();

  constructor(options: { freeBytesMax: number }) {
    this.freeBytesMax = options.freeBytesMax;
  }

  /** A buffer of at least `bytes`. Its content is left over from the last use. */
  take(bytes: number): Uint8Array {
    const size = sizeFor(bytes);
    const buffer = this.#free.get(size)?.at(-1);
    if (buffer !== undefined && this.#remove(buffer)) return buffer;
    return size < BLOCK_BYTES ? this.#cut(this.take(2 * size)) : this.#allocate(size);
  }

  /** Takes back a buffer that `take` gave. */
  give(buffer: Uint8Array): void {
    const size = buffer.length;
    const half = this.#halves.get(buffer);
    if (half !== undefined && this.#remove(half.other)) return this.give(half.whole);
    const hasRoom = size <= LARGEST_POOLED_BYTES && this.#freeBytes + size <= this.freeBytesMax;
    if (half !== undefined || hasRoom) this.#add(buffer);
  }

  /** Returns the first half, and keeps the second. */
  #cut(whole: Uint8Array): Uint8Array {
    const first = whole.subarray(0, whole.length / 2);
    const second = whole.subarray(whole.length / 2);
    this.#halves.set(first, { whole, other: second });
    this.#halves.set(second, { whole, other: first });
    this.#add(second);
    return first;
  }

  #allocate(size: number): Uint8Array {
    // Free buffers of sizes that nobody asks for any more must leave room for this one.
    for (const [freeSize, buffers] of this.#free) {
      if (freeSize < BLOCK_BYTES) continue;
      while (buffers.length > 0 && this.#freeBytes + size > this.freeBytesMax)
        this.#freeBytes -= buffers.pop()!.length;
    }
    // Not zeroed, and a plain array: `slice` of a Buffer would be a view.
    return new Uint8Array(Buffer.allocUnsafeSlow(size).buffer);
  }

  #add(buffer: Uint8Array): void {
    const buffers = this.#free.get(buffer.length);
    if (buffers === undefined) this.#free.set(buffer.length, [buffer]);
    else buffers.push(buffer);
    this.#freeBytes += buffer.length;
  }

  /** Returns whether the buffer was free. */
  #remove(buffer: Uint8Array): boolean {
    const buffers = this.#free.get(buffer.length) ?? [];
    const at = buffers.lastIndexOf(buffer);
    if (at === -1) return false;
    buffers.splice(at, 1);
    this.#freeBytes -= buffer.length;
    return true;
  }
}

function sizeFor(bytes: number): number {
  if (bytes <= SMALLEST_BYTES) return SMALLEST_BYTES;
  return 2 ** Math.ceil(Math.log2(bytes));
}

/** The minimum buffer size. It is small, so that an idle log uses little memory. */
const SMALLEST_BYTES = 16_384;
/** Smaller buffers are made by repeatedly halving a block of this size. */
const BLOCK_BYTES = 1_048_576;
/** The maximum size of a pooled buffer. Larger buffers are allocated for a single use. */
const LARGEST_POOLED_BYTES = 4_194_304;

type Halves = readonly [first: Uint8Array, second: Uint8Array];

/**
 * A pool of buffers whose sizes are powers of two. The page faults of newly allocated memory cost
 * more than the read that fills it, so the hot path borrows buffers instead of allocating them.
 *
 * The pool uses buddy allocation: it splits a buffer when a smaller one is needed, and merges two
 * free halves. The same memory can thus serve a thousand quiet logs and later a single busy one.
 * Dropping buffers of an unused size instead would hold their memory until the next full garbage
 * collection.
 */
export class BufferPool {
  /**
   * The limit on free memory, which the owner may change. Split buffers are kept even above the
   * limit, until their whole block is free.
   */
  freeBytesMax: number;
  #freeBytes = 0;
  /**
   * Free buffers by size. Each list is LIFO, since a recent buffer may still be in the CPU cache.
   */
  readonly #free = new Map<number, Uint8Array[]>();
  readonly #buddies = new WeakMap<Uint8Array, { whole: Uint8Array; other: Uint8Array }>();
  /**
   * The views of each buffer that was ever split. New views for every split would stay in
   * `#buddies` until a full garbage collection, and its table would grow to many megabytes.
   */
  readonly #halves = new WeakMap<Uint8Array, Halves>();

  constructor(options: { freeBytesMax: number }) {
    this.freeBytesMax = options.freeBytesMax;
  }

  /** Returns a buffer of at least `bytes` bytes. The buffer is not zeroed. */
  take(bytes: number): Uint8Array {
    const size = sizeFor(bytes);
    const buffer = this.#free.get(size)?.at(-1);
    if (buffer !== undefined && this.#remove(buffer)) return buffer;
    return size < BLOCK_BYTES ? this.#split(this.take(2 * size)) : this.#allocate(size);
  }

  /** Returns a buffer from `take` to the pool. */
  release(buffer: Uint8Array): void {
    const size = buffer.length;
    const half = this.#buddies.get(buffer);
    if (half !== undefined && this.#remove(half.other)) return this.release(half.whole);
    const hasCapacity = size <= LARGEST_POOLED_BYTES && this.#freeBytes + size <= this.freeBytesMax;
    if (half !== undefined || hasCapacity) this.#add(buffer);
  }

  /** Splits a buffer. Returns the first half, and adds the second to the free list. */
  #split(whole: Uint8Array): Uint8Array {
    const [first, second] = this.#halves.get(whole) ?? this.#createHalves(whole);
    this.#add(second);
    return first;
  }

  #createHalves(whole: Uint8Array): Halves {
    const first = whole.subarray(0, whole.length / 2);
    const second = whole.subarray(whole.length / 2);
    this.#buddies.set(first, { whole, other: second });
    this.#buddies.set(second, { whole, other: first });

    const halves = [first, second] as const;
    this.#halves.set(whole, halves);
    return halves;
  }

  #allocate(size: number): Uint8Array {
    // Drop free buffers of other sizes, so that the pool can keep the new one when it is released.
    for (const [freeSize, buffers] of this.#free) {
      if (freeSize < BLOCK_BYTES) continue;
      while (buffers.length > 0 && this.#freeBytes + size > this.freeBytesMax)
        this.#freeBytes -= buffers.pop()!.length;
    }
    // Use a plain Uint8Array, because `slice` on a Buffer returns a view instead of a copy.
    return new Uint8Array(Buffer.allocUnsafeSlow(size).buffer);
  }

  #add(buffer: Uint8Array): void {
    const buffers = this.#free.get(buffer.length);
    if (buffers === undefined) this.#free.set(buffer.length, [buffer]);
    else buffers.push(buffer);
    this.#freeBytes += buffer.length;
  }

  /** Removes a buffer from its free list. Returns false if it was not free. */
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

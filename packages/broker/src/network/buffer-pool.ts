const SMALLEST_BYTES = 1_024;

/**
 * Pools buffers for partial frames and responses, because page faults on fresh memory cost more
 * than copying into reused memory.
 *
 * Sizes are powers of two. At most `retainBytesMax` bytes of unused buffers are retained.
 */
export class BufferPool {
  /** Total size of the buffers in use. */
  usedBytes = 0;
  retainedBytes = 0;
  readonly #retainBytesMax: number;
  readonly #free = new Map<number, Uint8Array[]>();

  constructor(retainBytesMax: number) {
    this.#retainBytesMax = retainBytesMax;
  }

  /** Returns a buffer of at least `bytes`. Its contents are uninitialized. */
  take(bytes: number): Uint8Array {
    const size = sizeFor(bytes);
    this.usedBytes += size;
    const buffer = this.#free.get(size)?.pop();
    // Not zeroed. Wrapped in a plain Uint8Array, whose views are cheaper than a Buffer's.
    if (buffer === undefined) return new Uint8Array(Buffer.allocUnsafeSlow(size).buffer);
    this.retainedBytes -= size;
    return buffer;
  }

  /** Returns a buffer to the pool. No view of it may remain in use. */
  release(buffer: Uint8Array): void {
    const size = buffer.length;
    this.usedBytes -= size;
    if (this.retainedBytes + size > this.#retainBytesMax) return;
    this.retainedBytes += size;
    const free = this.#free.get(size);
    if (free === undefined) this.#free.set(size, [buffer]);
    else free.push(buffer);
  }
}

function sizeFor(bytes: number): number {
  if (bytes <= SMALLEST_BYTES) return SMALLEST_BYTES;
  return 2 ** Math.ceil(Math.log2(bytes));
}

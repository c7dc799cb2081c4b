// Copies small keys and values a few kilobytes at a time, because one `Buffer.copy` per record
// costs more than decoding the record. Measured by the "client, consume" benchmark.

/** Less than half of Node's buffer pool, so that it is pooled like any other small buffer. */
const BLOCK_BYTES = 4_000;
const SMALL_BYTES_MAX = 1_000;

/** Copies parts of one batch. Two copies of the same part may share their memory. */
export class PayloadCopies {
  readonly #batch: Buffer;
  /** The range of the batch that was copied last. */
  #from = 0;
  #to = 0;
  /** The memory of that copy, and the difference between its positions and those of the batch. */
  #memory: ArrayBufferLike | undefined;
  #shift = 0;

  constructor(batch: Buffer) {
    this.#batch = batch;
  }

  copy(at: number, length: number): Buffer {
    if (length > SMALL_BYTES_MAX) return copyOf(this.#batch, at, length);
    if (this.#memory === undefined || at < this.#from || at + length > this.#to) {
      const block = copyOf(this.#batch, at, Math.min(BLOCK_BYTES, this.#batch.length - at));
      this.#from = at;
      this.#to = at + block.length;
      this.#memory = block.buffer;
      this.#shift = block.byteOffset - at;
    }
    return Buffer.from(this.#memory, at + this.#shift, length);
  }

  /** Releases the last copy if it has no bytes after `end`. It retains a slab of Node's pool. */
  releaseUpTo(end: number): void {
    if (this.#to <= end) this.#memory = undefined;
  }
}

/** Returns a copy whose bytes are not shared with any other copy. */
export function copyOf(bytes: Buffer, at: number, length: number): Buffer {
  const copy = Buffer.allocUnsafe(length);
  bytes.copy(copy, 0, at, at + length);
  return copy;
}

/** Returns whether `length` bytes are nearly all that `bytes` retains, so a copy frees nothing. */
export function fillsItsBuffer(bytes: Uint8Array, length: number = bytes.length): boolean {
  return length >= 0.9 * bytes.buffer.byteLength;
}

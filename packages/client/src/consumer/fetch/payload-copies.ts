// Copies of small keys and values, made some thousand bytes at a time: a call of `Buffer.copy` for
// each costs more than reading its record. It serves the row "client, consume" of the bench.

/** Less than half of Node's pool, so that it comes from there, as a small copy of its own would. */
const STRETCH_BYTES = 4_000;
const SMALL_BYTES_MAX = 500;

/** Copies parts of one batch. Two copies of the same part may share their memory. */
export class PayloadCopies {
  readonly #batch: Buffer;
  /** The stretch of the batch that was copied last. */
  #from = 0;
  #to = 0;
  /** Where the copy is, and by how much its positions lie behind those of the batch. */
  #memory: ArrayBufferLike | undefined;
  #shift = 0;

  constructor(batch: Buffer) {
    this.#batch = batch;
  }

  copy(at: number, length: number): Buffer {
    if (length > SMALL_BYTES_MAX) return copyOf(this.#batch, at, length);
    if (this.#memory === undefined || at < this.#from || at + length > this.#to) {
      const stretch = copyOf(this.#batch, at, Math.min(STRETCH_BYTES, this.#batch.length - at));
      this.#from = at;
      this.#to = at + stretch.length;
      this.#memory = stretch.buffer;
      this.#shift = stretch.byteOffset - at;
    }
    return Buffer.from(this.#memory, at + this.#shift, length);
  }
}

/** A copy that shares its bytes with no other. */
export function copyOf(bytes: Buffer, at: number, length: number): Buffer {
  const copy = Buffer.allocUnsafe(length);
  bytes.copy(copy, 0, at, at + length);
  return copy;
}

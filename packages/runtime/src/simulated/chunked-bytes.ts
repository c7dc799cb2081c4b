/** The size of a file's first chunk. Each further chunk doubles, up to the maximum. */
const CHUNK_BYTES_MIN = 4096;
const CHUNK_BYTES_MAX = 1_048_576;

/** The contents of an in-memory file. It grows by adding chunks, without copying. */
export class ChunkedBytes {
  readonly #chunks: Uint8Array[] = [];
  /** The file position of each chunk. */
  readonly #starts: number[] = [];
  #capacity = 0;
  #length = 0;

  get length(): number {
    return this.#length;
  }

  /** Writes at a position, and extends the file if necessary. A gap reads as zeros. */
  write(position: number, bytes: Uint8Array): void {
    const end = position + bytes.byteLength;
    this.#reserve(end);
    let copiedBytes = 0;
    for (let at = this.#chunkAt(position); copiedBytes < bytes.byteLength; at += 1) {
      const chunk = this.#chunks[at]!;
      const from = position + copiedBytes - this.#starts[at]!;
      const part = bytes.subarray(copiedBytes, copiedBytes + chunk.byteLength - from);
      chunk.set(part, from);
      copiedBytes += part.byteLength;
    }
    this.#length = Math.max(this.#length, end);
  }

  /** Reads into `target` from `position`. Returns the number of bytes read. */
  read(target: Uint8Array, position: number): number {
    const bytes = Math.max(0, Math.min(target.byteLength, this.#length - position));
    let copiedBytes = 0;
    for (let at = this.#chunkAt(position); copiedBytes < bytes; at += 1) {
      const from = position + copiedBytes - this.#starts[at]!;
      const part = this.#chunks[at]!.subarray(from, from + bytes - copiedBytes);
      target.set(part, copiedBytes);
      copiedBytes += part.byteLength;
    }
    return bytes;
  }

  /** Truncates the file, or extends it with zeros. */
  truncate(length: number): void {
    if (length > this.#length) {
      this.#reserve(length);
    } else {
      while (this.#starts.length > 0 && this.#starts.at(-1)! >= length) {
        this.#capacity = this.#starts.pop()!;
        this.#chunks.pop();
      }
      // Bytes past the new end must read as zeros if the file grows again.
      if (this.#capacity > length) this.#chunks.at(-1)!.fill(0, length - this.#starts.at(-1)!);
    }
    this.#length = length;
  }

  /** Returns a contiguous copy. */
  toBytes(): Uint8Array {
    const bytes = new Uint8Array(this.#length);
    this.read(bytes, 0);
    return bytes;
  }

  copy(): ChunkedBytes {
    const copy = new ChunkedBytes();
    copy.write(0, this.toBytes());
    return copy;
  }

  #reserve(bytes: number): void {
    while (this.#capacity < bytes) {
      const previous = this.#chunks.at(-1)?.byteLength ?? CHUNK_BYTES_MIN / 2;
      const size = Math.min(previous * 2, CHUNK_BYTES_MAX);
      this.#chunks.push(new Uint8Array(size));
      this.#starts.push(this.#capacity);
      this.#capacity += size;
    }
  }

  #chunkAt(position: number): number {
    let low = 0;
    let high = this.#starts.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#starts[middle]! <= position) low = middle + 1;
      else high = middle;
    }
    return Math.max(0, low - 1);
  }
}

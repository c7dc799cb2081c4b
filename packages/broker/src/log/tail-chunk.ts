import { batchBaseOffset, batchLastOffset, batchLengthBytes } from "@naru/protocol";

/** The interval of the chunk's sparse index, which limits the batches scanned per offset lookup. */
const INDEX_INTERVAL_BYTES = 4096;

/** A buffer of consecutive, complete batches in one log's tail. */
export class TailChunk {
  readonly buffer: Uint8Array;
  readonly startOffset: number;
  /** Removes the chunk from its log's tail. */
  readonly evict: () => void;
  usedBytes = 0;
  /** The number of bytes that have been written to the file. */
  writtenBytes = 0;
  /** Reference count: one for the tail, and one for each read or write that is using the buffer. */
  refCount = 1;
  readonly #indexOffsets: number[] = [];
  readonly #indexPositions: number[] = [];

  constructor(buffer: Uint8Array, startOffset: number, evict: () => void) {
    this.buffer = buffer;
    this.startOffset = startOffset;
    this.evict = evict;
  }

  get freeBytes(): number {
    return this.buffer.length - this.usedBytes;
  }

  /**
   * Appends a copy of a batch and returns its position. The caller sets the header's base offset.
   */
  add(batch: Uint8Array, baseOffset: number): number {
    const position = this.usedBytes;
    this.buffer.set(batch, position);
    this.usedBytes += batch.length;
    const lastIndexed = this.#indexPositions.at(-1) ?? -INDEX_INTERVAL_BYTES;
    if (position - lastIndexed >= INDEX_INTERVAL_BYTES) {
      this.#indexOffsets.push(baseOffset);
      this.#indexPositions.push(position);
    }
    return position;
  }

  dropUnwritten(): void {
    this.usedBytes = this.writtenBytes;
    while ((this.#indexPositions.at(-1) ?? -1) >= this.usedBytes) {
      this.#indexPositions.pop();
      this.#indexOffsets.pop();
    }
  }

  /** Returns the position of the batch that contains `offset`, or else of the next batch. */
  positionOf(offset: number): number {
    let position = this.#floorPosition(this.#indexOffsets, offset);
    while (position < this.writtenBytes && batchLastOffset(this.buffer, position) < offset) {
      position += batchLengthBytes(this.buffer, position);
    }
    return position;
  }

  /**
   * Returns the end position of the longest run of batches from `start` that is within both limits.
   */
  endWithin(start: number, limits: { bytes: number; maxOffset: number }): number {
    const bytesEnd = Math.min(this.writtenBytes, start + limits.bytes);
    const byBytes = this.#floorPosition(this.#indexPositions, bytesEnd);
    const byOffset = this.#floorPosition(this.#indexOffsets, limits.maxOffset);
    let end = Math.max(start, Math.min(byBytes, byOffset));
    while (end < bytesEnd) {
      const next = end + batchLengthBytes(this.buffer, end);
      if (next > bytesEnd || batchLastOffset(this.buffer, end) >= limits.maxOffset) break;
      end = next;
    }
    return end;
  }

  /**
   * Returns the size of the batch at `position`, or 0 unless it is written and below `maxOffset`.
   */
  batchBytesAt(position: number, maxOffset: number): number {
    if (position >= this.writtenBytes) return 0;
    if (batchBaseOffset(this.buffer, position) >= maxOffset) return 0;
    return batchLastOffset(this.buffer, position) < maxOffset
      ? batchLengthBytes(this.buffer, position)
      : 0;
  }

  /** Returns the position of the last index entry whose key is at or below `limit`. */
  #floorPosition(keys: readonly number[], limit: number): number {
    let low = 0;
    let high = keys.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (keys[middle]! <= limit) low = middle + 1;
      else high = middle;
    }
    return low === 0 ? 0 : this.#indexPositions[low - 1]!;
  }
}

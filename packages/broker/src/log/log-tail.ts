import { assert } from "@naru/runtime";

import type { HotTail } from "./hot-tail.ts";
import { TailChunk } from "./tail-chunk.ts";

const FIRST_CHUNK_BYTES = 16_384;
const CHUNK_BYTES_MAX = 1_048_576;

/** The result of a read from the tail. `chunks` must be released after `views` have been sent. */
export interface TailRead {
  readonly views: Uint8Array[];
  readonly chunks: TailChunk[];
  readonly bytes: number;
}

/**
 * One log's part of the hot tail: contiguous chunks up to the log end offset. Its last bytes may be
 * staged, which means appended but not yet written to the file.
 */
export class LogTail {
  readonly #hotTail: HotTail;
  readonly #chunks: TailChunk[] = [];
  #stagedBytes = 0;
  /** The tail must not serve batches below this offset, because compaction has replaced them. */
  #cleanedOffset = 0;

  constructor(hotTail: HotTail) {
    this.#hotTail = hotTail;
  }

  get stagedBytes(): number {
    return this.#stagedBytes;
  }

  /** Whether staged bytes, which cannot be evicted, exceed the budget of all tails. */
  get isOverBudget(): boolean {
    return this.#hotTail.isOverBudget;
  }

  /** The first offset that can be read from the tail; `logEndOffset` when the tail is empty. */
  startOffset(logEndOffset: number): number {
    return Math.max(this.#chunks[0]?.startOffset ?? logEndOffset, this.#cleanedOffset);
  }

  /** Copies a batch to the end of the tail. Returns its chunk and its position in that chunk. */
  stage(batch: Uint8Array, baseOffset: number): { chunk: TailChunk; position: number } {
    const chunk = this.#chunkFor(batch.length, baseOffset);
    this.#adjustStagedBytes(batch.length);
    return { chunk, position: chunk.add(batch, baseOffset) };
  }

  /** Returns views of the staged bytes, in order. */
  staged(): Uint8Array[] {
    const views: Uint8Array[] = [];
    for (let index = this.#firstStaged(); index < this.#chunks.length; index += 1) {
      const chunk = this.#chunks[index]!;
      views.push(chunk.buffer.subarray(chunk.writtenBytes, chunk.usedBytes));
    }
    return views;
  }

  /** Prevents reuse of the staged bytes' buffers until `release` is called. */
  retainStaged(): TailChunk[] {
    const chunks = this.#chunks.slice(this.#firstStaged());
    for (const chunk of chunks) this.#hotTail.retain(chunk);
    return chunks;
  }

  /** Marks the first `bytes` staged bytes as written to the file. */
  markWritten(bytes = this.#stagedBytes): void {
    for (let index = this.#firstStaged(), left = bytes; left > 0; index += 1) {
      const chunk = this.#chunks[index]!;
      const takenBytes = Math.min(left, chunk.usedBytes - chunk.writtenBytes);
      chunk.writtenBytes += takenBytes;
      left -= takenBytes;
    }
    this.#adjustStagedBytes(-bytes);
    this.#hotTail.evictOverBudget();
  }

  /** Fills `target` with the last written bytes. Returns false if some of them were evicted. */
  copyLast(target: Uint8Array): boolean {
    let left = target.length;
    for (let index = this.#chunks.length - 1; index >= 0 && left > 0; index -= 1) {
      const { buffer, writtenBytes } = this.#chunks[index]!;
      const takenBytes = Math.min(left, writtenBytes);
      left -= takenBytes;
      target.set(buffer.subarray(writtenBytes - takenBytes, writtenBytes), left);
    }
    return left === 0;
  }

  /** Discards the staged bytes after a failed write. */
  dropStaged(): void {
    for (const chunk of this.#chunks) chunk.dropUnwritten();
    while (this.#chunks.at(-1)?.usedBytes === 0) this.#hotTail.remove(this.#chunks.pop()!);
    this.#adjustStagedBytes(-this.#stagedBytes);
  }

  /** Drops everything, after a truncation. */
  clear(): void {
    assert(this.#stagedBytes === 0, "a tail is cleared only when all of it is written");
    this.#cleanedOffset = 0;
    for (const chunk of this.#chunks.splice(0)) this.#hotTail.remove(chunk);
  }

  /** Drops the bytes below `offset`, which the cleaner has replaced in the files. */
  evictBelow(offset: number): void {
    this.#cleanedOffset = Math.max(this.#cleanedOffset, offset);
    while (this.#chunks.length > 1 && this.#chunks[1]!.startOffset <= offset) {
      this.#hotTail.remove(this.#chunks.shift()!);
    }
  }

  /** Reads complete batches from the one that contains `startOffset`, which must be in the tail. */
  read(options: {
    startOffset: number;
    maxOffset: number;
    maxBytes: number;
    minOneBatch: boolean;
  }): TailRead {
    const read = { views: [] as Uint8Array[], chunks: [] as TailChunk[], bytes: 0 };
    let index = this.#chunks.findLastIndex((chunk) => chunk.startOffset <= options.startOffset);
    let start = this.#chunks[index]!.positionOf(options.startOffset);

    for (; index < this.#chunks.length; index += 1, start = 0) {
      const chunk = this.#chunks[index]!;
      const limits = { bytes: options.maxBytes - read.bytes, maxOffset: options.maxOffset };
      let end = chunk.endWithin(start, limits);
      if (end === start && read.bytes === 0 && options.minOneBatch) {
        end = start + chunk.batchBytesAt(start, options.maxOffset);
      }

      if (end > start) {
        read.views.push(chunk.buffer.subarray(start, end));
        read.chunks.push(chunk);
        this.#hotTail.retain(chunk);
        read.bytes += end - start;
      }
      if (end < chunk.writtenBytes || chunk.writtenBytes < chunk.usedBytes) break;
    }

    return read;
  }

  release(chunks: readonly TailChunk[]): void {
    for (const chunk of chunks) this.#hotTail.release(chunk);
  }

  #adjustStagedBytes(deltaBytes: number): void {
    this.#stagedBytes += deltaBytes;
    this.#hotTail.stagedBytes += deltaBytes;
  }

  #chunkFor(bytes: number, baseOffset: number): TailChunk {
    const last = this.#chunks.at(-1);
    if (last !== undefined && last.freeBytes >= bytes) return last;
    const next = last === undefined ? FIRST_CHUNK_BYTES : last.buffer.length * 2;
    const size = Math.max(bytes, Math.min(next, CHUNK_BYTES_MAX));
    const chunk = new TailChunk(this.#hotTail.pool.take(size), baseOffset, () =>
      this.#evict(chunk),
    );
    this.#chunks.push(chunk);
    this.#hotTail.add(chunk);
    return chunk;
  }

  #evict(chunk: TailChunk): void {
    // Skip a new chunk, which is still empty, so that adding it cannot evict it.
    if (chunk.usedBytes === 0 || this.#chunks[0] !== chunk) return;
    this.#chunks.shift();
    this.#hotTail.remove(chunk);
  }

  #firstStaged(): number {
    let index = this.#chunks.length;
    while (
      index > 0 &&
      this.#chunks[index - 1]!.writtenBytes < this.#chunks[index - 1]!.usedBytes
    ) {
      index -= 1;
    }
    return index;
  }
}

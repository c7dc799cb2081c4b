import { BufferPool } from "./buffer-pool.ts";
import type { TailChunk } from "./tail-chunk.ts";

/** Free memory that the pool keeps beyond the tail's budget, for bursts of reads. */
const SPARE_BYTES = 16_777_216;

/**
 * An in-memory cache of the newest bytes of all logs, with one shared budget. Appended batches are
 * written to their files from here, and served to readers from here.
 *
 * The oldest chunk of any log is evicted first. Chunks with unwritten bytes cannot be evicted, and
 * an evicted chunk's buffer is not reused while it is being sent.
 */
export class HotTail {
  readonly pool = new BufferPool({ freeBytesMax: SPARE_BYTES });
  /** The bytes of all logs that are appended, but not written to their files yet. */
  stagedBytes = 0;
  readonly #budgetBytes: number;
  /** Oldest first. */
  readonly #chunks = new Set<TailChunk>();
  #bytes = 0;

  constructor(budgetBytes: number) {
    this.#budgetBytes = budgetBytes;
  }

  /** Total size of the cached chunks. */
  get bytes(): number {
    return this.#bytes;
  }

  get isOverBudget(): boolean {
    return this.#bytes > this.#budgetBytes;
  }

  add(chunk: TailChunk): void {
    this.#chunks.add(chunk);
    this.#adjustSize(chunk.buffer.length);
    this.evictOverBudget();
  }

  /** Drops a chunk that its log no longer reads from. */
  remove(chunk: TailChunk): void {
    if (!this.#chunks.delete(chunk)) return;
    this.#adjustSize(-chunk.buffer.length);
    this.release(chunk);
  }

  retain(chunk: TailChunk): void {
    chunk.refCount += 1;
  }

  release(chunk: TailChunk): void {
    chunk.refCount -= 1;
    if (chunk.refCount === 0) this.pool.release(chunk.buffer);
  }

  /**
   * Evicts chunks until the tail is within its budget. Called after adding a chunk and after a
   * write.
   */
  evictOverBudget(): void {
    if (this.#bytes <= this.#budgetBytes) return;
    for (const chunk of this.#chunks) {
      if (this.#bytes <= this.#budgetBytes) return;
      if (chunk.writtenBytes === chunk.usedBytes) chunk.evict();
    }
  }

  /**
   * Updates the size, and lets the pool keep the unused part of the budget. Otherwise a deleted
   * log's buffers would await garbage collection while the next log allocates new ones.
   */
  #adjustSize(deltaBytes: number): void {
    this.#bytes += deltaBytes;
    this.pool.freeBytesMax = SPARE_BYTES + Math.max(0, this.#budgetBytes - this.#bytes);
  }
}

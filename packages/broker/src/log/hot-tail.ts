import { BufferPool } from "./buffer-pool.ts";
import type { TailChunk } from "./tail-chunk.ts";

/** Free buffers that are kept beyond the tail's budget: enough for the reads of a busy moment. */
const SPARE_BYTES = 16_777_216;

/**
 * The newest bytes of all logs, held in memory within one budget: what was appended is written to
 * the file from here and sent to readers from here. The oldest chunk of any log is evicted first. A
 * chunk that is being sent lives until it is sent, and one that is not written yet cannot be
 * evicted.
 */
export class HotTail {
  readonly pool = new BufferPool({ freeBytesMax: SPARE_BYTES });
  readonly #budgetBytes: number;
  /** Oldest first. */
  readonly #chunks = new Set<TailChunk>();
  #bytes = 0;

  constructor(budgetBytes: number) {
    this.#budgetBytes = budgetBytes;
  }

  /** Memory of the chunks that are in a tail now. */
  get bytes(): number {
    return this.#bytes;
  }

  get isOverBudget(): boolean {
    return this.#bytes > this.#budgetBytes;
  }

  add(chunk: TailChunk): void {
    this.#chunks.add(chunk);
    this.#count(chunk.buffer.length);
    this.makeRoom();
  }

  /** Drops a chunk that its log no longer reads from. */
  remove(chunk: TailChunk): void {
    if (!this.#chunks.delete(chunk)) return;
    this.#count(-chunk.buffer.length);
    this.release(chunk);
  }

  retain(chunk: TailChunk): void {
    chunk.users += 1;
  }

  release(chunk: TailChunk): void {
    chunk.users -= 1;
    if (chunk.users === 0) this.pool.give(chunk.buffer);
  }

  /**
   * Evicts chunks until the tail is within its budget. Called for a new chunk, and after a write.
   */
  makeRoom(): void {
    if (this.#bytes <= this.#budgetBytes) return;
    for (const chunk of this.#chunks) {
      if (this.#bytes <= this.#budgetBytes) return;
      if (chunk.writtenBytes === chunk.usedBytes) chunk.evict();
    }
  }

  /**
   * The pool keeps what the tail does not use of its budget. Buffers of a deleted log would else be
   * garbage, beside which the next log allocates its own.
   */
  #count(moreBytes: number): void {
    this.#bytes += moreBytes;
    this.pool.freeBytesMax = SPARE_BYTES + Math.max(0, this.#budgetBytes - this.#bytes);
  }
}

import { RecordBatchBuilder } from "@naru/protocol";

const SPARE_BUILDER_COUNT_MAX = 256;
const SPARE_LARGE_BYTES_MAX = 8 * 1_048_576;

interface BatchMemoryOptions {
  readonly bufferMemory: number;
  readonly batchSize: number;
  readonly grownBatchSize: number;
}

/**
 * Accounts for `buffer.memory`, which limits queued and in-flight batches together. Builders are
 * pooled, because the page faults of a new buffer cost more than filling it.
 */
export class BatchMemory {
  readonly #options: BatchMemoryOptions;
  readonly #spare: RecordBatchBuilder[] = [];
  /** Pooled separately: a small batch in a large buffer would use more than it has reserved. */
  readonly #spareLarge: RecordBatchBuilder[] = [];
  #spareLargeBytes = 0;
  #usedBytes = 0;

  constructor(options: BatchMemoryOptions) {
    this.#options = options;
  }

  get usedBytes(): number {
    return this.#usedBytes;
  }

  /** Returns false if too little memory is free. The first reservation always succeeds. */
  reserve(bytes: number): boolean {
    if (this.#usedBytes > 0 && this.#usedBytes + bytes > this.#options.bufferMemory) return false;
    this.#usedBytes += bytes;
    return true;
  }

  release(bytes: number): void {
    this.#usedBytes -= bytes;
  }

  acquireBuilder(): RecordBatchBuilder {
    return this.#spare.pop() ?? new RecordBatchBuilder(this.#options.batchSize);
  }

  /** Returns a builder for a grown batch or a large record, with little unused capacity. */
  acquireLargeBuilder(bytes: number): RecordBatchBuilder {
    const at = this.#spareLarge.findLastIndex(
      ({ capacityBytes }) => capacityBytes >= bytes && capacityBytes <= 2 * bytes,
    );
    return at === -1 ? new RecordBatchBuilder(bytes) : this.#removeLarge(at);
  }

  /** Pools a builder whose bytes are no longer read, unless it is oversized or the pool is full. */
  recycle(builder: RecordBatchBuilder): void {
    const { batchSize, grownBatchSize } = this.#options;
    if (builder.capacityBytes <= 2 * batchSize) {
      if (this.#spare.length < SPARE_BUILDER_COUNT_MAX) this.#spare.push(builder);
    } else if (builder.capacityBytes <= 2 * grownBatchSize) {
      this.#spareLarge.push(builder);
      this.#spareLargeBytes += builder.capacityBytes;
      while (this.#spareLargeBytes > SPARE_LARGE_BYTES_MAX) this.#removeLarge(0);
    }
  }

  #removeLarge(at: number): RecordBatchBuilder {
    const builder = this.#spareLarge.splice(at, 1)[0]!;
    this.#spareLargeBytes -= builder.capacityBytes;
    return builder;
  }
}

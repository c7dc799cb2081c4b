/** Five batches of this size in flight carry 30 MB/s over a 40 ms round trip. */
const GROWN_BYTES_MAX = 262_144;
/** The buffer must hold five in-flight batches, plus those that are being filled. */
const BATCHES_PER_BUFFER = 8;

/** Growth stops here. A share consumer may acquire whole batches, and polls 500 by default. */
export const GROWN_RECORD_COUNT_MAX = 500;

interface GrowthSettings {
  readonly acks: -1 | 0 | 1;
  readonly maxRequestSize: number;
  readonly bufferMemory: number;
}

/** Returns the size to which batches may grow when `batch.size` is not set, or 0. */
export function grownBatchBytes({ acks, maxRequestSize, bufferMemory }: GrowthSettings): number {
  // With acks=0, a batch above the topic's `max.message.bytes` would be lost without an error.
  if (acks === 0) return 0;
  return Math.min(GROWN_BYTES_MAX, maxRequestSize, Math.floor(bufferMemory / BATCHES_PER_BUFFER));
}

/**
 * Limits the growth of one topic's batches. Metadata does not include `max.message.bytes`, and
 * reading it needs another ACL, so the producer infers it from produce responses.
 */
export class BatchGrowth {
  /** Maximum batch size before compression. */
  bytesMax: number;
  #acceptedBytes: number;

  constructor({ batchSize, grownBatchSize }: { batchSize: number; grownBatchSize: number }) {
    this.bytesMax = grownBatchSize;
    this.#acceptedBytes = batchSize;
  }

  /** Whether the topic is known to accept a batch of this size on the wire. */
  isKnownToFit(wireBytes: number): boolean {
    return wireBytes <= this.#acceptedBytes;
  }

  onAccepted(wireBytes: number): void {
    this.#acceptedBytes = Math.max(this.#acceptedBytes, wireBytes);
  }

  /**
   * Lowers the limit after a batch was rejected as too large. `uncompressedBytes` is its
   * uncompressed size.
   */
  onTooLarge(uncompressedBytes: number): void {
    this.bytesMax = Math.min(this.bytesMax, uncompressedBytes >> 1);
    this.#acceptedBytes = 0;
  }
}

import type { CompressionType } from "@naru/protocol";

/** Lower bound of the estimate. It limits an uncompressed batch to eight times `batch.size`. */
const RATIO_MIN = 1 / 8;
/** Safety margin for records that compress worse than earlier ones. */
const MARGIN = 1.05;
const STEP_DOWN = 0.005;
const STEP_UP = 0.05;

/**
 * Estimates the compression ratio from earlier batches, so that a full batch compresses to about
 * `batch.size`. As in Kafka's producer, the estimate rises quickly and falls slowly.
 */
export class CompressionRatio {
  readonly #isCompressed: boolean;
  #ratio = 1;

  constructor(type: CompressionType) {
    this.#isCompressed = type !== "none";
  }

  get estimate(): number {
    return this.#isCompressed ? Math.min(1, this.#ratio * MARGIN) : 1;
  }

  observe(uncompressedBytes: number, compressedBytes: number): void {
    if (!this.#isCompressed) return;
    const observed = compressedBytes / uncompressedBytes;
    this.#ratio =
      observed > this.#ratio
        ? Math.min(1, Math.max(this.#ratio + STEP_UP, observed))
        : Math.max(RATIO_MIN, this.#ratio - STEP_DOWN, observed);
  }
}

import type { WriteOutcome, Written } from "@naru/client/parts";
import type { RecordMetadata } from "../../types/index.js";

/** Collects the per-partition results of one send, and completes when all have arrived. */
export class SendOutcome implements WriteOutcome {
  /** Whether any message of the send is, or may later be, in the log. */
  mayHaveBeenWritten = false;
  readonly #results: RecordMetadata[] = [];
  readonly #onEnd: (error: Error | undefined, results: RecordMetadata[]) => void;
  #error: Error | undefined;
  /** Number of pending writes, plus one until all writes have been started. */
  #pendingCount = 1;

  constructor(onEnd: (error: Error | undefined, results: RecordMetadata[]) => void) {
    this.#onEnd = onEnd;
  }

  /** Registers another pending write. */
  addPendingWrite(): this {
    this.#pendingCount += 1;
    return this;
  }

  written({ topic, partition, baseOffset, logAppendTimeMs, logStartOffset }: Written): void {
    this.mayHaveBeenWritten = true;
    this.#results.push({
      topicName: topic,
      partition,
      errorCode: 0,
      baseOffset: String(baseOffset),
      logAppendTime: String(logAppendTimeMs),
      logStartOffset: String(logStartOffset),
    });
    this.countCompletion();
  }

  /**
   * Records a failed write. Also called instead of `countCompletion` if no write could be started.
   */
  failed(error: Error, mayHaveBeenWritten = false): void {
    this.mayHaveBeenWritten ||= mayHaveBeenWritten;
    this.#error ??= error;
    this.countCompletion();
  }

  /** Counts one completion. The sender also calls it once after starting all writes. */
  countCompletion(): void {
    this.#pendingCount -= 1;
    if (this.#pendingCount > 0) return;
    if (this.#results.length > 1)
      this.#results.sort((a, b) =>
        a.topicName === b.topicName
          ? a.partition - b.partition
          : a.topicName.localeCompare(b.topicName),
      );
    this.#onEnd(this.#error, this.#results);
  }
}

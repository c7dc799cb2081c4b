import type { WriteOutcome, Written } from "@naru/client/parts";
import type { RecordMetadata } from "../../types/index.js";

/** Gathers the writes of one send, one for each partition, and ends when all have. */
export class SendOutcome implements WriteOutcome {
  readonly #results: RecordMetadata[] = [];
  readonly #onEnd: (error: Error | undefined, results: RecordMetadata[]) => void;
  #error: Error | undefined;
  /** Writes without an outcome, and one more until all were made. */
  #openCount = 1;

  constructor(onEnd: (error: Error | undefined, results: RecordMetadata[]) => void) {
    this.#onEnd = onEnd;
  }

  /** One more write is made. */
  expect(): this {
    this.#openCount += 1;
    return this;
  }

  written({ topic, partition, baseOffset, logAppendTimeMs, logStartOffset }: Written): void {
    this.#results.push({
      topicName: topic,
      partition,
      errorCode: 0,
      baseOffset: String(baseOffset),
      logAppendTime: String(logAppendTimeMs),
      logStartOffset: String(logStartOffset),
    });
    this.done();
  }

  /** A write has failed, or, in place of `done`, none could be made. */
  failed(error: Error): void {
    this.#error ??= error;
    this.done();
  }

  /** All writes were made. */
  done(): void {
    this.#openCount -= 1;
    if (this.#openCount > 0) return;
    if (this.#results.length > 1)
      this.#results.sort((a, b) =>
        a.topicName === b.topicName
          ? a.partition - b.partition
          : a.topicName.localeCompare(b.topicName),
      );
    this.#onEnd(this.#error, this.#results);
  }
}

import type { Kafka } from "@naru/client";
import { FilterMatcher, type DeadLetterFilter } from "./select.ts";
import { DeadLetter } from "./dead-letter.ts";
import { redrive, type Redriven, type RedriveOptions } from "./redrive.ts";
import { settle, type SettleOptions } from "./settle.ts";
import { summaryOf, type DeadLetterSummary } from "./summary.ts";
import { unhandledPartitions } from "./unhandled-partitions.ts";
import { UnhandledReader } from "./unhandled-reader.ts";

/**
 * The pending records of a dead-letter topic: those not yet redriven or discarded. Progress is
 * committed for the group `<topic>.redrive`. No record is deleted from the topic.
 */
export class DeadLetters implements AsyncIterable<DeadLetter> {
  readonly topic: string;
  readonly #kafka: Kafka;

  constructor(kafka: Kafka, topic: string) {
    this.#kafka = kafka;
    this.topic = topic;
  }

  /** Returns the number of pending dead letters, the time of the oldest, and their errors. */
  summary(): Promise<DeadLetterSummary> {
    return summaryOf(this.#kafka, this.topic);
  }

  [Symbol.asyncIterator](): AsyncGenerator<DeadLetter> {
    return this.letters();
  }

  /** Iterates over the matching dead letters, partition by partition, without changing anything. */
  async *letters(
    filter: DeadLetterFilter & { readonly signal?: AbortSignal | undefined } = {},
  ): AsyncGenerator<DeadLetter> {
    const matcher = new FilterMatcher(filter);
    await using reader = new UnhandledReader(this.#kafka);
    for (const partition of await unhandledPartitions(this.#kafka, this.topic)) {
      for await (const records of reader.read(partition, filter.signal)) {
        for (const record of records) {
          const letter = new DeadLetter(record);
          if (matcher.accept(letter)) yield letter;
          if (matcher.isLimitReached) return;
        }
      }
    }
  }

  /**
   * Sends the matching dead letters to their first retry topic, as if they had just failed for the
   * first time. With `to`, sends them to that topic in their original form.
   *
   * Rejects with a DeadLettersError. The codes IN_USE, NO_RECORD, NO_RETRY_TOPIC and TOO_SCATTERED
   * mean that nothing was sent. INTERRUPTED means that the redrive stopped partway. After a crash,
   * at most 500 records are sent twice and none is lost. With `rate`, at most the records of one
   * second are sent twice.
   */
  redrive(options: RedriveOptions = {}): Promise<Redriven> {
    return redrive(this.#kafka, this.topic, options);
  }

  /** Marks the matching dead letters as handled. Resolves to their number. */
  discard(options: SettleOptions = {}): Promise<number> {
    return settle(this.#kafka, this.topic, options, {});
  }
}

/**
 * Opens a dead-letter topic: `await deadLetters(kafka, "email.send.dlt").redrive()`.
 *
 * @example
 * ```ts
 * import { Kafka } from "naru/client";
 * import { deadLetters } from "naru/listener";
 *
 * await using kafka = new Kafka({ bootstrapServers: "localhost:9092" });
 * const letters = deadLetters(kafka, "emails-dlt");
 * for await (const { failure } of letters) console.log(failure?.message);
 * await letters.redrive({ error: "TimeoutException" });
 * ```
 */
export function deadLetters(kafka: Kafka, topic: string): DeadLetters {
  return new DeadLetters(kafka, topic);
}

import type { Kafka } from "@naru/client";
import { toError } from "@naru/runtime";
import { ForwardingProducer } from "../attempts/forwarding-producer.ts";
import { DeadLetter } from "./dead-letter.ts";
import { DeadLettersError } from "./dead-letters-error.ts";
import { RedrivePace } from "./redrive-pace.ts";
import { redrivenRecord } from "./redriven-record.ts";
import { Routes } from "./routes.ts";
import { resendTooLarge, sendAtOnce, sendPaced, type CopyOf } from "./send-batch.ts";
import { settle, type SettleOptions } from "./settle.ts";
import { BATCH_RECORDS_MAX } from "./unhandled-reader.ts";

/** Options for sending dead letters back for processing. */
export interface RedriveOptions extends SettleOptions {
  /** The destination topic. Default: the first retry topic of each record. */
  readonly to?: string | undefined;
  /** Maximum records per second, spaced evenly. May be a fraction. Default: no limit. */
  readonly rate?: number | undefined;
  /** Called during the redrive with the number of records sent and selected. */
  readonly onProgress?: ((sent: number, total: number) => void) | undefined;
}

/** The result of a redrive. */
export interface Redriven {
  readonly count: number;
  /** The number of records sent to each topic. */
  readonly topics: Readonly<Record<string, number>>;
}

/** Sends dead letters to their first retry topic, or to the topic `to`. */
export async function redrive(
  kafka: Kafka,
  topic: string,
  { to, rate, onProgress, ...options }: RedriveOptions,
): Promise<Redriven> {
  if (to === topic) {
    throw new TypeError(`to: ${to} is the dead-letter topic itself. Choose another topic.`);
  }

  const { clock } = kafka.runtime;
  const { signal } = options;
  const pace = rate === undefined ? undefined : new RedrivePace(rate, clock, signal);
  const batchRecordsMax = pace?.batchRecordsMax ?? BATCH_RECORDS_MAX;
  const routes = new Routes(kafka, to);
  const chosen = new TopicCounts();
  const sent = new TopicCounts();
  let hasBegun = false;
  const producer = new ForwardingProducer(kafka);
  const copyOf: CopyOf = async (record) => {
    const letter = new DeadLetter(record);
    return redrivenRecord(letter, await routes.of(letter), clock.nowMs());
  };

  try {
    await settle(kafka, topic, options, {
      batchRecordsMax,
      onSelected: async (letter) => {
        if (letter.isPlaceAlone) throw noRecordError(letter);
        chosen.add((await routes.of(letter)).topic);
      },
      processBatch: async (records) => {
        hasBegun = true;
        const { copies, failures } = await (pace === undefined
          ? sendAtOnce(producer, records, copyOf)
          : sendPaced(producer, records, copyOf, pace));
        const failure = await resendTooLarge(producer, records, { copies, failures });
        for (const copy of copies.slice(0, failure?.index)) sent.add(copy.topic);
        onProgress?.(sent.count, chosen.count);

        const isAborted = failure === undefined && copies.length < records.length;
        return isAborted ? { index: copies.length, error: signal?.reason } : failure;
      },
    });

    const { count, topics } = options.dryRun === true ? chosen : sent;
    return { count, topics };
  } catch (error) {
    if (!hasBegun) throw error;
    // An abort is reported only after the records that were sent are committed.
    const repeatedMax = error === signal?.reason ? 0 : batchRecordsMax;
    throw interruptedError(topic, `${sent.count} of ${chosen.count}`, repeatedMax, error);
  } finally {
    await producer.close();
  }
}

/** Counts records by topic. */
class TopicCounts implements Redriven {
  readonly topics: Record<string, number> = {};
  count = 0;

  add(topic: string): void {
    this.count += 1;
    this.topics[topic] = (this.topics[topic] ?? 0) + 1;
  }
}

function noRecordError({ record, origin }: DeadLetter): DeadLettersError {
  const { topic, partition, offset } = record;
  return new DeadLettersError(
    "NO_RECORD",
    `${topic}-${partition} at offset ${offset}: the dead letter has neither key nor ` +
      `value, and only refers to ${origin?.topic}-${origin?.partition} at offset ` +
      `${origin?.offset}. Nothing was sent. To make the share group copy records, set ` +
      "errors.deadletterqueue.copy.record.enable.",
  );
}

function interruptedError(
  topic: string,
  countText: string,
  repeatedMax: number,
  cause: unknown,
): DeadLettersError {
  const repeatsText =
    repeatedMax === 0 ? "" : `, and the next redrive may send up to ${repeatedMax} a second time`;
  return new DeadLettersError(
    "INTERRUPTED",
    `dead letters of ${topic}: ${countText} were redriven. The rest are still pending${repeatsText}. ` +
      toError(cause).message,
    { cause },
  );
}

import type { Kafka, PartialFailureError, ProducerRecord } from "@naru/client";
import { toError } from "@naru/runtime";
import { isTooLarge } from "@naru/client/parts";
import { ForwardingProducer } from "../attempts/forwarding-producer.ts";
import type { RawRecord } from "../delivery/delivery.ts";
import { DeadLetter } from "./dead-letter.ts";
import { DeadLettersError } from "./dead-letters-error.ts";
import { redrivenRecord } from "./redriven-record.ts";
import { Routes } from "./routes.ts";
import { settle, type SettleOptions, type BatchFailure } from "./settle.ts";
import { BATCH_RECORDS_MAX } from "./unhandled-reader.ts";

/** Options for sending dead letters back for processing. */
export interface RedriveOptions extends SettleOptions {
  /** The destination topic. Default: the first retry topic of each record. */
  readonly to?: string | undefined;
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
  { to, onProgress, ...options }: RedriveOptions,
): Promise<Redriven> {
  if (to === topic) {
    throw new TypeError(`to: ${to} is the dead-letter topic itself. Choose another topic.`);
  }

  const { clock } = kafka.runtime;
  const routes = new Routes(kafka, to);
  const chosen = new TopicCounts();
  const sent = new TopicCounts();
  let hasBegun = false;
  const producer = new ForwardingProducer(kafka);

  try {
    await settle(kafka, topic, options, {
      onSelected: async (letter) => {
        if (letter.isPlaceAlone) throw noRecordError(letter);
        chosen.add((await routes.of(letter)).topic);
      },
      processBatch: async (records) => {
        hasBegun = true;
        const copies = records.map(async (record) => {
          const letter = new DeadLetter(record);
          return redrivenRecord(letter, await routes.of(letter), clock.nowMs());
        });
        const all = await Promise.all(copies);
        const failure = await send(producer, records, all);
        for (const copy of all.slice(0, failure?.index)) sent.add(copy.topic);
        onProgress?.(sent.count, chosen.count);
        return failure;
      },
    });

    const { count, topics } = options.dryRun === true ? chosen : sent;
    return { count, topics };
  } catch (error) {
    throw hasBegun ? interruptedError(topic, `${sent.count} of ${chosen.count}`, error) : error;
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

/** Sends the copies. Returns the first failure with its offset, since it may recur on every run. */
async function send(
  producer: ForwardingProducer,
  records: readonly RawRecord[],
  copies: readonly ProducerRecord[],
): Promise<BatchFailure | undefined> {
  const failures = await producer
    .producer()
    .send(copies)
    .then(
      () => [],
      (error: unknown) => (error as Partial<PartialFailureError>).failures ?? [[0, error] as const],
    );
  for (const [index, failure] of [...failures].sort(([a], [b]) => a - b)) {
    try {
      if (!isTooLarge(failure)) throw failure;
      const record = copies[index]!;
      await producer.send([
        { record, compression: "gzip" },
        { record, compression: "zstd" },
      ]);
    } catch (error) {
      const cause = toError(error);
      const { topic, partition, offset } = records[index]!;
      const location = `${topic}-${partition} at offset ${offset}`;
      return { index, error: new Error(`${location} was not sent: ${cause.message}`, { cause }) };
    }
  }

  return undefined;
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

function interruptedError(topic: string, countText: string, cause: unknown): DeadLettersError {
  return new DeadLettersError(
    "INTERRUPTED",
    `dead letters of ${topic}: ${countText} were redriven. The rest are still pending, ` +
      `although up to ${BATCH_RECORDS_MAX} of them may also have been sent. ` +
      toError(cause).message,
    { cause },
  );
}

import type { Kafka } from "@naru/client";
import { DeadLetterHeaders } from "@naru/protocol/dead-letter-headers";
import { committedRecords, writtenRecordOf, type WrittenRecord } from "../written-records.ts";
import { nameOf } from "./handler-log.ts";
import { TOPIC } from "./writer.ts";

export const DEAD_LETTER_TOPIC = `${TOPIC}-dlt`;
/** The topics that a failing record passes, in order. */
export const CHAIN: readonly string[] = [
  TOPIC,
  `${TOPIC}-retry-500`,
  `${TOPIC}-retry-1000`,
  DEAD_LETTER_TOPIC,
];

/** A record of a retry topic or of the dead-letter topic. */
export interface ForwardedRecord extends WrittenRecord {
  readonly key: string | null;
  /** The name of the source record, according to the headers. */
  readonly origin: string;
  /** The message of the error in the headers. */
  readonly failure: string | undefined;
}

export async function forwardedRecords(kafka: Kafka): Promise<ForwardedRecord[]> {
  const names = (await kafka.admin().listTopics()).map(({ name }) => name);
  const topics = names.filter((name) => CHAIN.indexOf(name) > 0);
  if (topics.length === 0) return [];

  return (await committedRecords(kafka, topics)).map((record) => {
    const { origin, failure } = new DeadLetterHeaders(record.headers);
    const written = writtenRecordOf(record);
    return {
      ...written,
      key: record.key?.toString() ?? null,
      origin: origin ? nameOf({ ...written, ...origin } as WrittenRecord) : "no record",
      failure: failure?.message,
    };
  });
}

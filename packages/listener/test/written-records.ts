import type { ConsumerRecord, Kafka } from "@naru/client";

export interface RecordLocation {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

/** A record as its producer wrote it. */
export interface WrittenRecord extends RecordLocation {
  readonly message: string;
  /** The row that the record updates, from its "row" header. A record without one has its own. */
  readonly row: string | undefined;
  readonly timestamp: number;
}

type AnyRecord = RecordLocation & Pick<ConsumerRecord, "headers" | "timestamp" | "value">;

export function writtenRecordOf(record: AnyRecord): WrittenRecord {
  const { topic, partition, offset, timestamp, headers, value } = record;
  const row = headers.get("row")?.toString();
  return { topic, partition, offset, timestamp, row, message: String(value) };
}

/** Returns the committed records of the topic. */
export async function writtenRecords(kafka: Kafka, topic: string): Promise<WrittenRecord[]> {
  return (await committedRecords(kafka, [topic])).map(writtenRecordOf);
}

/** Returns the committed records of the topics, with their keys and headers. */
export async function committedRecords(kafka: Kafka, topics: string[]): Promise<ConsumerRecord[]> {
  await using consumer = kafka.consumer({
    topics,
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
  });
  const found: ConsumerRecord[] = [];
  for await (const record of consumer.records({ until: "end" })) found.push(record);
  return found;
}

import {
  serdes,
  topic as typedTopic,
  type ConsumerRecord,
  type Kafka,
  type ListedOffset,
  type ListOffsetsOptions,
  type Topic,
  type TopicPartition,
} from "@naru/client";
import type { TestRecord, TestRecordOf } from "./test-record.ts";

const SHOWN_CHARACTERS_MAX = 200;
const READER_OPTIONS = {
  autoOffsetReset: "earliest",
  isolationLevel: "read_committed",
  allowAutoCreateTopics: false,
} as const;

/** Returns a topic's committed records, ordered by partition and offset. */
export async function readRecords<T extends string | Topic>(
  kafka: Kafka,
  topic: T,
): Promise<TestRecordOf<T>[]> {
  const topicWithSerdes: Topic =
    typeof topic === "string"
      ? typedTopic(topic, { key: serdes.string, value: serdes.string })
      : topic;
  const consumer = kafka.consumer({ ...READER_OPTIONS, topics: [topicWithSerdes] });
  const records = [];
  try {
    for await (const record of consumer.records({ until: "stable" }))
      records.push(toTestRecord(record));
  } finally {
    await consumer.close();
  }
  return records.toSorted(
    (a, b) => a.partition - b.partition || a.offset - b.offset,
  ) as TestRecordOf<T>[];
}

/** Returns the end offsets of all partitions of the topics. */
export async function endOffsets(
  kafka: Kafka,
  topics: readonly string[],
  options?: ListOffsetsOptions,
): Promise<ListedOffset[]> {
  if (topics.length === 0) return [];
  const admin = kafka.admin();
  const queries = (await admin.describeTopics(topics)).flatMap(({ name, partitions }) =>
    partitions.map(({ partition }) => ({ topic: name, partition, spec: "latest" as const })),
  );
  return admin.listOffsets(queries, options);
}

/** Describes the first committed record from an offset up to `endOffset`, if there is one. */
export async function describeNextRecord(
  kafka: Kafka,
  from: TopicPartition & { readonly offset: number },
  endOffset = Infinity,
): Promise<string | undefined> {
  const consumer = kafka.consumer(READER_OPTIONS);
  try {
    await consumer.assign([from]);
    consumer.seek(from);
    for await (const record of consumer.records({ until: "stable" }))
      return record.offset < endOffset ? describeRecord(record) : undefined;
    return undefined;
  } finally {
    await consumer.close();
  }
}

/** Describes a record for an error message. */
export function describeRecord({
  topic,
  partition,
  offset,
  key,
  value,
}: Omit<TestRecord<unknown, unknown>, "headers">): string {
  return `${topic}-${partition} at offset ${offset} (key ${formatValue(key)}, value ${formatValue(value)})`;
}

/** Describes a transaction that has ended, but whose markers are not written yet. */
export async function completingTransaction(kafka: Kafka): Promise<string | undefined> {
  const [found] = await kafka
    .admin()
    .listTransactions({ states: ["PrepareCommit", "PrepareAbort"] });
  return found && `Transaction ${found.transactionalId} is still in state ${found.state}.`;
}

function toTestRecord(
  record: ConsumerRecord<string, unknown, unknown>,
): TestRecord<unknown, unknown> {
  const { topic, partition, offset, timestamp, key, value } = record;
  const headers = Object.fromEntries(
    record.headers.map(([name, bytes]) => [name, bytes?.toString() ?? null]),
  );
  return { topic, partition, offset, timestamp, key, value, headers };
}

function formatValue(value: unknown): string {
  const text = JSON.stringify(
    Buffer.isBuffer(value) ? value.toString() : (value ?? null),
    (_, each: unknown) => (typeof each === "bigint" ? String(each) : each),
  );
  return text.length > SHOWN_CHARACTERS_MAX ? `${text.slice(0, SHOWN_CHARACTERS_MAX)}...` : text;
}

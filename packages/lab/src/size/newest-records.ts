import type { ConsumerRecord, Kafka, TopicPartition } from "@naru/client";

const RECORD_COUNT = 1_000;

/** Reads about 1,000 of a topic's newest records, without a group. Throws if there are none. */
export async function newestRecords(
  kafka: Kafka,
  partitions: readonly TopicPartition[],
  signal: AbortSignal,
): Promise<ConsumerRecord[]> {
  await using consumer = kafka.consumer({
    groupId: null,
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
  });
  const ends = await consumer.endOffsets(partitions, { signal });
  await consumer.assign(partitions);
  const countEach = Math.ceil(RECORD_COUNT / partitions.length);
  for (const end of ends) consumer.seek({ ...end, offset: Math.max(0, end.offset - countEach) });
  const records: ConsumerRecord[] = [];
  for await (const record of consumer.records({ until: "stable", signal })) records.push(record);
  if (records.length > 0) return records;
  throw new Error(`topic ${partitions[0]?.topic} has no records to use for the measurement.`);
}

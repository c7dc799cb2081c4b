import { TOPIC_ID } from "../records/record-data.ts";
import { firstAndLastOf } from "./batch-ends.ts";
import type { TopicPartition } from "./topic-partition.ts";

/** A seek target: a consumed record or batch, or an offset. */
export type Place =
  | (TopicPartition & { readonly offset: number })
  | (TopicPartition & { readonly records: readonly { readonly offset: number }[] });

/** Returns the offset to seek to. Throws a RangeError for an invalid offset. */
export function firstOffsetOf(target: Place): number {
  const offset =
    "records" in target ? (firstAndLastOf(target.records).first?.offset ?? 0) : target.offset;
  if (Number.isSafeInteger(offset) && offset >= 0) return offset;
  throw new RangeError(
    `${target.topic}-${target.partition}: the offset is ${offset} of type ` +
      `${typeof offset}, expected a non-negative integer. To seek to the start or end of a ` +
      "partition, use seekToBeginning or seekToEnd.",
  );
}

/** Returns the offset of the last record that a commit covers. */
export function lastOffsetOf(target: Place): number {
  return "records" in target ? (firstAndLastOf(target.records).last?.offset ?? -1) : target.offset;
}

/** Returns false for a record or batch that was read from an earlier topic of the same name. */
export function isOfTopic(target: Place, topicId: string | undefined): boolean {
  const record = "records" in target ? (firstAndLastOf(target.records).first ?? {}) : target;
  const readId: unknown = Reflect.get(record, TOPIC_ID);
  return readId === undefined || topicId === undefined || readId === topicId;
}

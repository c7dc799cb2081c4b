import type { TopicPartition } from "./topic-partition.ts";

/** Where to go on: a record or batch that was read, or an offset. */
export type Place =
  | (TopicPartition & { readonly offset: number })
  | (TopicPartition & { readonly records: readonly { readonly offset: number }[] });

/** The offset that a seek goes to. Throws a RangeError for one that no log has. */
export function firstOffsetOf(place: Place): number {
  const offset = "records" in place ? (place.records[0]?.offset ?? 0) : place.offset;
  if (Number.isSafeInteger(offset) && offset >= 0) return offset;
  throw new RangeError(
    `${place.topic}-${place.partition}: the offset is ${offset} of type ${typeof offset}, expected a whole ` +
      `number from 0. The ends of a log are reached by seekToBeginning and seekToEnd.`,
  );
}

/** The offset of the last record that a commit covers. */
export function lastOffsetOf(place: Place): number {
  return "records" in place ? (place.records.at(-1)?.offset ?? -1) : place.offset;
}

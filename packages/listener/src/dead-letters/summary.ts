import type { Kafka } from "@naru/client";
import { DeadLetter } from "./dead-letter.ts";
import { unhandledPartitions, type UnhandledPartition } from "./unhandled-partitions.ts";
import { UnhandledReader } from "./unhandled-reader.ts";

/** Maximum number of records read for a summary, divided among the partitions. */
const READ_COUNT_MAX = 10_000;

/** A summary of the pending dead letters of a topic. */
export interface DeadLetterSummary {
  readonly topic: string;
  /** The number of pending dead letters. */
  readonly count: number;
  /** When the oldest was dead-lettered, in ms since the epoch. Undefined if there are none. */
  readonly oldest: number | undefined;
  /** Counts by error class, most frequent first. */
  readonly errors: readonly { readonly name: string; readonly count: number }[];
  /**
   * Whether all dead letters were read. If false, `errors` covers only the oldest, and `count` may
   * include aborted records and transaction markers.
   */
  readonly isExact: boolean;
}

/** The error name for dead letters without error headers. */
const UNKNOWN_ERROR = "unknown";

/** Summarizes the pending dead letters. Reads only about the first READ_COUNT_MAX of them. */
export async function summaryOf(kafka: Kafka, topic: string): Promise<DeadLetterSummary> {
  const all = await unhandledPartitions(kafka, topic);
  const partitions = all.filter(({ offset, end }) => offset < end);

  const errors = new Map<string, number>();
  let [count, oldest, isExact] = [0, Infinity, true];
  await using reader = new UnhandledReader(kafka);
  for (const partition of partitions) {
    const partitionLimit = Math.ceil(READ_COUNT_MAX / partitions.length);
    let readCount = 0;
    for await (const records of reader.read(partition)) {
      for (const record of records) {
        const name = new DeadLetter(record).failure?.name ?? UNKNOWN_ERROR;
        errors.set(name, (errors.get(name) ?? 0) + 1);
        oldest = Math.min(oldest, record.timestamp);
      }
      readCount += records.length;
      if (readCount < partitionLimit) continue;

      const unreadCount = countUnhandledFrom(records.at(-1)!.offset + 1, partition);
      count += unreadCount;
      isExact &&= unreadCount === 0;
      break;
    }
    count += readCount;
  }

  return {
    topic,
    count,
    oldest: count === 0 ? undefined : oldest,
    errors: Array.from(errors, ([name, occurrences]) => ({ name, count: occurrences })).toSorted(
      (a, b) => b.count - a.count || (a.name < b.name ? -1 : 1),
    ),
    isExact,
  };
}

/** Counts unhandled offsets from `offset` on. Without transactions, each is one dead letter. */
function countUnhandledFrom(offset: number, { handledRanges, end }: UnhandledPartition): number {
  const handledCount = handledRanges.reduce(
    (sum, { from, to }) => sum + Math.max(0, Math.min(to, end) - Math.max(from, offset)),
    0,
  );
  return Math.max(0, end - offset - handledCount);
}

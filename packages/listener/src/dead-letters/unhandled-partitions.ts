import type { Kafka, TopicPartition } from "@naru/client";
import { decodeOffsetMetadata, type OffsetRange } from "@naru/client/parts";

/** A partition of a dead-letter topic, and which of its records were redriven or discarded. */
export interface UnhandledPartition extends TopicPartition {
  /** All dead letters before this offset are handled. */
  readonly offset: number;
  /** The handled ranges after `offset`. */
  readonly handledRanges: readonly OffsetRange[];
  /** Records from this offset on are new, or not yet committed. */
  readonly end: number;
  /** Whether the redrive group has an offset here. Its lag shows monitors the unhandled records. */
  readonly hasCommittedOffset: boolean;
}

/** Returns the group whose offsets record the redriven and discarded dead letters of a topic. */
export function redriveGroupOf(topic: string): string {
  return `${topic}.redrive`;
}

/** Returns the current state of all partitions of a dead-letter topic. */
export async function unhandledPartitions(
  kafka: Kafka,
  topic: string,
): Promise<UnhandledPartition[]> {
  const admin = kafka.admin();
  const { partitions: all } = await admin.describeTopic(topic);
  const partitions = all.map(({ partition }) => ({ topic, partition }));

  const [starts, ends, committed] = await Promise.all([
    admin.listOffsets(partitions.map((each) => ({ ...each, spec: "earliest" }))),
    admin.listOffsets(partitions, { isolationLevel: "read_committed" }),
    admin.listConsumerGroupOffsets({ groupId: redriveGroupOf(topic), partitions }),
  ]);
  return partitions.map((topicPartition, index) => {
    const groupOffset = committed[index]!;
    // Retention may have deleted more than was redriven.
    const offset = Math.max(groupOffset.offset, starts[index]!.offset);
    const handledRanges = decodeOffsetMetadata(groupOffset.offset, groupOffset.metadata)
      .filter(({ to }) => to > offset)
      .map(({ from, to }) => ({ from: Math.max(from, offset), to }));

    return {
      ...topicPartition,
      offset,
      handledRanges,
      end: ends[index]!.offset,
      hasCommittedOffset: groupOffset.offset >= 0,
    };
  });
}

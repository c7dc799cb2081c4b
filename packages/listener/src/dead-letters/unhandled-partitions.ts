import type { Kafka, TopicPartition } from "@naru/client";
import { decodeNote, type OffsetRange } from "../delivery/offset-note.ts";

/** A partition of dead letters, and which of them were redriven or discarded. */
export interface WaitingPartition extends TopicPartition {
  /** None before it waits. */
  readonly offset: number;
  /** Those beyond it that wait no longer. */
  readonly done: readonly OffsetRange[];
  /** What comes from there on is news, or not committed yet. */
  readonly end: number;
  /** Whether the group has an offset there, whose lag tells monitors what waits. */
  readonly isKnown: boolean;
}

/** The group that has committed what was redriven or discarded of a topic. */
export function redriveGroupOf(topic: string): string {
  return `${topic}.redrive`;
}

/** All partitions of a topic, as they are now. */
export async function waitingPartitions(kafka: Kafka, topic: string): Promise<WaitingPartition[]> {
  const admin = kafka.admin();
  const { partitions: all } = await admin.describeTopic(topic);
  const partitions = all.map(({ partition }) => ({ topic, partition }));
  const [starts, ends, committed] = await Promise.all([
    admin.listOffsets(partitions.map((each) => ({ ...each, spec: "earliest" }))),
    admin.listOffsets(partitions, { isolationLevel: "read_committed" }),
    admin.listConsumerGroupOffsets({ groupId: redriveGroupOf(topic), partitions }),
  ]);
  return partitions.map((place, index) => {
    const group = committed[index]!;
    // Retention may have deleted more than was redriven.
    const offset = Math.max(group.offset, starts[index]!.offset);
    const done = decodeNote(group.offset, group.metadata)
      .filter(({ to }) => to > offset)
      .map(({ from, to }) => ({ from: Math.max(from, offset), to }));
    return { ...place, offset, done, end: ends[index]!.offset, isKnown: group.offset >= 0 };
  });
}

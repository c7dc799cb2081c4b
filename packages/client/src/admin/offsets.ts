import type { Cluster } from "../cluster/cluster.ts";
import { queryLeaders } from "../consumer/list-offsets.ts";
import { comparePartitions } from "./calls/by-topic.ts";

/**
 * The offset to look up: earliest, latest, the highest timestamp, or the first record at or after a
 * time.
 */
export type OffsetSpec = "latest" | "earliest" | "max-timestamp" | { readonly timestampMs: number };

export interface ListOffsetsOptions {
  /** With `read_committed`, the latest offset is the last stable offset. */
  readonly isolationLevel?: "read_uncommitted" | "read_committed";
}

const timestamps = { latest: -1, earliest: -2, "max-timestamp": -3 } as const;

/** Returns an offset for each partition of a topic, or -1 if no record matches. */
export async function listOffsets(
  cluster: Cluster,
  topicName: string,
  spec: OffsetSpec,
  options: ListOffsetsOptions = {},
): Promise<Map<number, number>> {
  const isCommittedOnly = options.isolationLevel === "read_committed";
  return cluster.withRetries(`offsets of ${topicName}`, async () => {
    const topic = await cluster.topic(topicName);
    const timestamp = typeof spec === "string" ? timestamps[spec] : spec.timestampMs;
    const queries = topic.partitions.map(({ index }) => {
      return { topic: topicName, partition: index, timestamp };
    });

    const { found, error } = await queryLeaders(cluster, queries, { isCommittedOnly });
    if (error !== undefined) throw error;
    return new Map(
      found.sort(comparePartitions).map(({ partition, offset }) => [partition, offset]),
    );
  });
}

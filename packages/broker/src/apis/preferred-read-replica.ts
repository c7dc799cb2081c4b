import type { BrokersImage } from "../metadata/brokers-image.ts";
import type { Partition } from "../partition/partition.ts";

/** A consumer that fetches from a leader. */
export interface RackAwareConsumer {
  /** Its `client.rack`. */
  readonly rack: string;
  readonly listenerName: string;
  readonly fetchOffset: number;
}

/**
 * Selects a follower for a consumer to read from, like Kafka's RackAwareReplicaSelector (KIP-392).
 * Picks the most caught-up in-sync follower in the consumer's rack that has the fetch offset.
 * Returns undefined if there is none, or if the leader is in that rack.
 */
export function preferredReadReplica(
  partition: Partition,
  brokers: BrokersImage,
  { rack, listenerName, fetchOffset }: RackAwareConsumer,
): number | undefined {
  if (brokers.get(partition.leaderId)?.rack === rack) return undefined;
  return partition.inSync.followersCovering(fetchOffset).find((id) => {
    const broker = brokers.get(id);
    return broker?.rack === rack && broker.endpoints.some(({ name }) => name === listenerName);
  });
}

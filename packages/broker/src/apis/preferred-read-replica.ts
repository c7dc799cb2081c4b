import type { BrokersImage } from "../metadata/brokers-image.ts";
import type { Partition } from "../partition/partition.ts";

/** A consumer that fetches from a leader. */
export interface RackedConsumer {
  /** Its `client.rack`. */
  readonly rack: string;
  readonly listenerName: string;
  readonly fetchOffset: number;
}

/**
 * The follower that a consumer should read from, as Kafka's RackAwareReplicaSelector chooses it
 * (KIP-392): in sync, in the consumer's rack, holding the offset, and furthest ahead. undefined
 * when there is none, or the leader is in that rack.
 */
export function preferredReadReplica(
  partition: Partition,
  brokers: BrokersImage,
  { rack, listenerName, fetchOffset }: RackedConsumer,
): number | undefined {
  if (brokers.get(partition.leaderId)?.rack === rack) return undefined;
  return partition.inSync.holdersOf(fetchOffset).find((id) => {
    const broker = brokers.get(id);
    return broker?.rack === rack && broker.endpoints.some(({ name }) => name === listenerName);
  });
}

import { changedPartitions, type MetadataDelta, type PartitionDelta } from "./metadata-delta.ts";
import { lostReplicas, NO_LEADER } from "./partition-image.ts";

/**
 * How a leader was chosen. The last known leader is an unclean choice that the controller makes on
 * its own (KIP-966). Any other unclean election was configured or requested.
 */
export type Election = "clean" | "last-known-leader" | "unclean";

/** Returns the kind of election in a change, or undefined when no leader was elected. */
export function electionOf({ before, after }: PartitionDelta): Election | undefined {
  const { leader } = after;
  if (before === undefined || leader === NO_LEADER || leader === before.leader) return undefined;
  if (before.elr.includes(leader)) return "clean";
  if (lostReplicas(before).includes(leader)) return "unclean";
  // A reassignment can add a replica to the ISR and elect it in the same change.
  if (before.isr.includes(leader) || after.leaderRecoveryState !== "RECOVERING") return "clean";
  return before.lastKnownElr.includes(leader) ? "last-known-leader" : "unclean";
}

/** The latest requested unclean election of each partition that this process has seen. */
export class UncleanElections {
  readonly #epochs = new Map<string, Map<number, number>>();

  applyDelta(delta: MetadataDelta): void {
    for (const { id } of delta.topics.deleted) this.#epochs.delete(id);
    for (const change of changedPartitions(delta)) {
      if (electionOf(change) !== "unclean") continue;
      const epochs = this.#epochs.get(change.topic.id) ?? new Map<number, number>();
      this.#epochs.set(change.topic.id, epochs.set(change.partition, change.after.leaderEpoch));
    }
  }

  /** Returns the leader epoch that the election started, or -1. */
  epochOf(topicId: string, partition: number): number {
    return this.#epochs.get(topicId)?.get(partition) ?? -1;
  }
}

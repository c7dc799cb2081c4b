/**
 * Pure rules for when an offline replica comes back online, and for electing a leader when the last
 * eligible replica is corrupt.
 *
 * A broker takes a replica offline by assigning it to Kafka's LOST directory (KIP-858). The
 * controller never elects such a replica. It comes back online once it cannot be elected by
 * mistake:
 *
 *   another replica leads       it is outside the ISR, and rejoins like any follower
 *   it is intact and eligible   it only resigned, and the partition needs it
 *   no replica is eligible      every broker compares all logs, and the most complete one leads
 *
 * Kafka has no request to elect a specific replica, and an unclean election picks the first online
 * one. The replicas that precede the most complete one therefore go offline, and it then requests
 * the election.
 *
 * Not protected: if the most complete replica fails between its request and the election, a later
 * one in the assignment is elected.
 */
import {
  LOST_DIRECTORY,
  lostReplicas,
  NO_LEADER,
  type PartitionImage,
} from "../metadata/partition-image.ts";

/** The end of a replica's log. `epoch` is that of its last record, or -1 when it has none. */
export interface LogEnd {
  readonly brokerId: number;
  readonly epoch: number;
  readonly offset: number;
}

export type OfflineStep = "wait" | "go-online" | "go-offline" | "elect";

/** The local state of this broker's replica. */
export interface LocalReplica {
  readonly brokerId: number;
  /** Whether it went offline because its disk was full or stalled, without losing any records. */
  readonly hasResigned: boolean;
  readonly isDiskWritable: boolean;
}

/** Returns the next step for this broker's replica. After "compare", call `stepAfterComparison`. */
export function offlineStep(
  partition: PartitionImage,
  localReplica: LocalReplica,
): OfflineStep | "compare" {
  const { leader, isr, elr } = partition;
  const lost = lostReplicas(partition);
  const isLost = lost.includes(localReplica.brokerId);
  if (leader !== NO_LEADER) {
    return isLost && (localReplica.isDiskWritable || !localReplica.hasResigned)
      ? "go-online"
      : "wait";
  }

  // A broker with a corrupt log registers as unclean, which removes it from the ELR. Without ELR,
  // the last ISR member stays in the ISR even if it has lost records.
  const isEligible =
    elr.includes(localReplica.brokerId) ||
    (localReplica.hasResigned && isr.includes(localReplica.brokerId));
  if (isLost && isEligible) return "go-online";

  const isStuck =
    needsReview(partition) && elr.length === 0 && isr.every((id) => lost.includes(id));
  return isStuck ? "compare" : "wait";
}

/** Returns whether a partition has an offline replica, or awaits its election after a rebuild. */
export function needsReview(partition: PartitionImage): boolean {
  return partition.directories.includes(LOST_DIRECTORY) || isRebuilt(partition);
}

/**
 * Returns whether a partition has had no leader since its quorum was rebuilt. A controller always
 * remembers the last leader. The running replicas may all be on new disks, so the comparison waits
 * for the others even if unclean elections are enabled.
 */
export function isRebuilt({ isr, elr, lastKnownElr }: PartitionImage): boolean {
  return isr.length + elr.length + lastKnownElr.length === 0;
}

/** Returns the next step, given the log ends of the replicas in the order of their assignment. */
export function stepAfterComparison(
  partition: PartitionImage,
  brokerId: number,
  ends: readonly LogEnd[],
): OfflineStep {
  const lost = lostReplicas(partition);
  const online = ends.filter((end) => !lost.includes(end.brokerId));
  // Among equal logs, the first online replica wins. If all are empty after a rebuild, each one
  // volunteers, because only its own broker knows whether it is intact.
  const volunteers = ends.filter(
    (end) => end.brokerId === brokerId && end.offset === 0 && isRebuilt(partition),
  );
  const best = [...online, ...volunteers, ...ends].reduce((leading, other) =>
    isAhead(other, leading) ? other : leading,
  );

  if (best.brokerId === brokerId) {
    if (lost.includes(brokerId)) return "go-online";
    return online[0] === best ? "elect" : "wait";
  }

  const precedingReplicas = ends.slice(0, ends.indexOf(best)).filter((end) => online.includes(end));
  return precedingReplicas.some((end) => end.brokerId === brokerId) ? "go-offline" : "wait";
}

/** Compares by epoch first, because a later epoch's leader had all earlier committed records. */
function isAhead(candidate: LogEnd, other: LogEnd): boolean {
  const isByEpoch = candidate.epoch !== other.epoch && candidate.epoch >= 0 && other.epoch >= 0;
  return isByEpoch ? candidate.epoch > other.epoch : candidate.offset > other.offset;
}

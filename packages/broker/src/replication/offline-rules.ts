/**
 * When an offline replica returns, and who leads when the last eligible replica is damaged. Pure.
 *
 * A broker takes a replica offline by assigning it to Kafka's LOST directory (KIP-858). No
 * controller elects such a replica. It returns once it can no longer be elected by mistake:
 *
 *   another replica leads       it is outside the ISR, and joins like any follower
 *   it is intact and eligible   it had only resigned, and the partition needs it
 *   no replica is eligible      every broker compares all logs, and the most complete one leads
 *
 * Kafka has no request that elects a given replica: an unclean election takes the first one that is
 * online. So the replicas before the most complete one go offline, and it requests the election.
 *
 * Not protected: if the most complete replica fails between its request and the election, a later
 * one in the assignment is elected.
 */
import { lostReplicas, NO_LEADER, type PartitionImage } from "../metadata/partition-image.ts";

/** The end of a replica's log. `epoch` is that of its last record, or -1 when it has none. */
export interface LogEnd {
  readonly brokerId: number;
  readonly epoch: number;
  readonly offset: number;
}

export type OfflineStep = "wait" | "go-online" | "go-offline" | "elect";

/** What a broker knows about its own replica. */
export interface OwnReplica {
  readonly brokerId: number;
  /** It went offline because its disk was full or hung, and has lost nothing. */
  readonly hasResigned: boolean;
  readonly isDiskWritable: boolean;
}

/** Returns the next step for this broker's replica; "compare" calls for `afterComparison`. */
export function offlineStep(partition: PartitionImage, own: OwnReplica): OfflineStep | "compare" {
  const { leader, isr, elr } = partition;
  const lost = lostReplicas(partition);
  const isLost = lost.includes(own.brokerId);
  if (leader !== NO_LEADER) {
    return isLost && (own.isDiskWritable || !own.hasResigned) ? "go-online" : "wait";
  }
  // A damaged broker registers as unclean, which removes it from the ELR. Without ELR, the last
  // member stays in the ISR whatever it has lost.
  const isEligible = elr.includes(own.brokerId) || (own.hasResigned && isr.includes(own.brokerId));
  if (isLost && isEligible) return "go-online";
  const isStuck = lost.length > 0 && elr.length === 0 && isr.every((id) => lost.includes(id));
  return isStuck ? "compare" : "wait";
}

/** Returns the next step, given the log ends of the replicas in the order of their assignment. */
export function afterComparison(
  partition: PartitionImage,
  brokerId: number,
  ends: readonly LogEnd[],
): OfflineStep {
  const lost = lostReplicas(partition);
  const online = ends.filter((end) => !lost.includes(end.brokerId));
  // Of equal logs, the first one that is online wins.
  const best = [...online, ...ends].reduce((one, other) => (holdsMore(other, one) ? other : one));
  if (best.brokerId === brokerId) {
    if (lost.includes(brokerId)) return "go-online";
    return online[0] === best ? "elect" : "wait";
  }
  const before = ends.slice(0, ends.indexOf(best)).filter((end) => online.includes(end));
  return before.some((end) => end.brokerId === brokerId) ? "go-offline" : "wait";
}

/** The leader of a later epoch had all committed records of the earlier ones. */
function holdsMore(one: LogEnd, other: LogEnd): boolean {
  const isByEpoch = one.epoch !== other.epoch && one.epoch >= 0 && other.epoch >= 0;
  return isByEpoch ? one.epoch > other.epoch : one.offset > other.offset;
}

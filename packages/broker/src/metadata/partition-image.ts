import { ZERO_UUID } from "@naru/protocol";
import type { UnknownTaggedField } from "@naru/protocol";
import type { PartitionChangeRecord } from "@naru/protocol/messages/partition-change-record";
import type {
  PartitionRecord,
  PartitionRecordDraft,
} from "@naru/protocol/messages/partition-record";

/** The value for "no leader". */
export const NO_LEADER = -1;
/** In a PartitionChangeRecord, leaves the leader and the leader epoch unchanged. */
export const NO_LEADER_CHANGE = -2;

/** Kafka's MIGRATING directory id, used for replicas in old records that have no directory ids. */
const DIRECTORY_NOT_KNOWN = ZERO_UUID;

/** Kafka's directory id for an offline replica (KIP-858), which is not eligible for election. */
export const LOST_DIRECTORY = "AAAAAAAAAAAAAAAAAAAAAg";

export type LeaderRecoveryState = "RECOVERED" | "RECOVERING";

/** The metadata of one partition. */
export interface PartitionImage {
  /** The assigned replicas. The first is the preferred leader. */
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  /** The directory of each replica, in the order of `replicas`. */
  readonly directories: readonly string[];
  readonly removing: readonly number[];
  readonly adding: readonly number[];
  /** -1 when there is no leader. */
  readonly leader: number;
  readonly leaderRecoveryState: LeaderRecoveryState;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  /**
   * Eligible leader replicas (KIP-966): outside the ISR, but known to have all committed records.
   */
  readonly elr: readonly number[];
  /** The last known leader, while the partition has no leader. */
  readonly lastKnownElr: readonly number[];
  readonly unknownTags: readonly UnknownTaggedField[];
}

/** Returns the replicas that their brokers have taken offline. */
export function lostReplicas({ replicas, directories }: PartitionImage): number[] {
  return replicas.filter((_, index) => directories[index] === LOST_DIRECTORY);
}

export function partitionImageOf(record: PartitionRecord): PartitionImage {
  return {
    replicas: record.replicas,
    isr: record.isr,
    directories: directoriesFor(record.replicas, record.directories),
    removing: record.removingReplicas,
    adding: record.addingReplicas,
    leader: record.leader,
    leaderRecoveryState: recoveryStateOf(record.leaderRecoveryState),
    leaderEpoch: record.leaderEpoch,
    partitionEpoch: record.partitionEpoch,
    elr: record.eligibleLeaderReplicas ?? [],
    lastKnownElr: record.lastKnownElr ?? [],
    unknownTags: record.unknownTaggedFields,
  };
}

/**
 * Applies a change record to a partition. Every change bumps the partition epoch. A change that
 * sets the leader, even to the current one, also bumps the leader epoch.
 */
export function applyPartitionChange(
  before: PartitionImage,
  change: PartitionChangeRecord,
): PartitionImage {
  const replicas = change.replicas ?? before.replicas;
  const changesLeader = change.leader !== NO_LEADER_CHANGE;

  return {
    replicas,
    isr: change.isr ?? before.isr,
    directories: directoriesFor(replicas, change.directories ?? before.directories),
    removing: change.removingReplicas ?? before.removing,
    adding: change.addingReplicas ?? before.adding,
    leader: changesLeader ? change.leader : before.leader,
    leaderRecoveryState:
      change.leaderRecoveryState === -1
        ? before.leaderRecoveryState
        : recoveryStateOf(change.leaderRecoveryState),
    leaderEpoch: changesLeader ? before.leaderEpoch + 1 : before.leaderEpoch,
    partitionEpoch: before.partitionEpoch + 1,
    elr: change.eligibleLeaderReplicas ?? before.elr,
    lastKnownElr: change.lastKnownElr ?? before.lastKnownElr,
    unknownTags: before.unknownTags,
  };
}

/** Returns the PartitionRecord that reproduces a partition. */
export function partitionRecordOf(
  partitionRef: { readonly topicId: string; readonly partitionId: number },
  partition: PartitionImage,
): PartitionRecordDraft {
  return {
    ...partitionRef,
    replicas: [...partition.replicas],
    isr: [...partition.isr],
    removingReplicas: [...partition.removing],
    addingReplicas: [...partition.adding],
    leader: partition.leader,
    leaderRecoveryState: recoveryStateNumber(partition.leaderRecoveryState),
    leaderEpoch: partition.leaderEpoch,
    partitionEpoch: partition.partitionEpoch,
    directories: [...partition.directories],
    eligibleLeaderReplicas: partition.elr.length === 0 ? null : [...partition.elr],
    lastKnownElr: partition.lastKnownElr.length === 0 ? null : [...partition.lastKnownElr],
    unknownTaggedFields: partition.unknownTags,
  };
}

export function recoveryStateNumber(state: LeaderRecoveryState): number {
  return state === "RECOVERING" ? 1 : 0;
}

export function recoveryStateOf(state: number): LeaderRecoveryState {
  return state === 1 ? "RECOVERING" : "RECOVERED";
}

function directoriesFor(
  replicas: readonly number[],
  directories: readonly string[],
): readonly string[] {
  // Records before version 1 have no directories.
  return directories.length === replicas.length
    ? directories
    : replicas.map((_, index) => directories[index] ?? DIRECTORY_NOT_KNOWN);
}

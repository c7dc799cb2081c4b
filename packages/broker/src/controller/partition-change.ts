/**
 * Computes a partition's leader, ISR and ELR after a change, and the resulting change record.
 *
 * A replica can be elected cleanly if it is active (registered, unfenced, not shutting down, and in
 * an online directory) and in the ISR, or in the ELR when the ISR is empty. Candidates are tried in
 * this order:
 *
 * 1. the current leader
 * 2. the replicas, in assignment order
 * 3. the last known leader, if ELR is enabled and both the ISR and the ELR are empty
 * 4. any active replica, if unclean.leader.election.enable is set
 *
 * Electing a replica outside the ISR and ELR is unclean. The ISR shrinks to the new leader, and the
 * partition is RECOVERING until the leader reports that it has recovered.
 *
 * Without ELR, the last ISR member stays in the ISR when its broker goes down, because it has every
 * committed record. With ELR (KIP-966), it moves to the ELR and the ISR can be empty.
 *
 * If the new ISR allows a reassignment to complete, it completes in the same change.
 */
import type { PartitionChangeRecordDraft } from "@naru/protocol/messages/partition-change-record";
import { PARTITION_RECORD_VERSION } from "../metadata/feature-levels.ts";
import { draftRecord, type MetadataRecordDraft } from "../metadata/metadata-record.ts";
import type { PartitionImage } from "../metadata/partition-image.ts";
import { NO_LEADER, NO_LEADER_CHANGE, recoveryStateNumber } from "../metadata/partition-image.ts";
import type { LeaderRecoveryState } from "../metadata/partition-image.ts";
import { maybeCompleteReassignment, type Placement } from "./reassignment.ts";

/** The target state of a partition. */
export interface PartitionTarget {
  readonly isr: readonly number[];
  readonly leaderRecoveryState?: LeaderRecoveryState;
  /** Replicas that restarted after an unclean shutdown and may have lost acknowledged records. */
  readonly uncleanReplicas?: readonly number[];
  /** The new replica assignment. Undefined keeps the current one. */
  readonly placement?: Placement;
  /** Whether to move leadership to the preferred (first) replica if it is eligible. */
  readonly isPreferredElection?: boolean;
}

export interface ElectionRules {
  readonly isAcceptable: (replica: number) => boolean;
  readonly elrEnabled: boolean;
  readonly uncleanElection: boolean;
  readonly minIsr: number;
}

type Change = Omit<PartitionChangeRecordDraft, "topicId" | "partitionId">;
type MutableChange = { -readonly [Key in keyof Change]: Change[Key] };

/**
 * Returns the change that brings a partition to its target state, or undefined if none is needed.
 */
export function partitionChange(
  partition: PartitionImage,
  target: PartitionTarget,
  rules: ElectionRules,
): Change | undefined {
  const { next, isr: targetIsr } = applyReassignment(partition, target, rules);
  const elected = applyElection(next, { ...target, isr: targetIsr }, rules);
  const { isr, elr, leader, isUnclean } = elected;

  const change = placementChange(partition, next);
  if (leader !== partition.leader) change.leader = leader;
  if (!areEqual(elr, partition.elr)) change.eligibleLeaderReplicas = elr;
  const isValidIsr = isr.length > 0 || rules.elrEnabled;
  if (isValidIsr && (isUnclean || !areEqual(isr, partition.isr))) change.isr = isr;

  const lastKnown = lastKnownLeader(partition, change, rules);
  if (lastKnown !== undefined) change.lastKnownElr = lastKnown;

  const recovery = isUnclean ? "RECOVERING" : target.leaderRecoveryState;
  if (recovery !== undefined && recovery !== partition.leaderRecoveryState) {
    change.leaderRecoveryState = recoveryStateNumber(recovery);
  }

  return Object.keys(change).length === 0 ? undefined : change;
}

/**
 * Applies the target assignment and completes the reassignment if possible, before the election.
 */
function applyReassignment(
  partition: PartitionImage,
  target: PartitionTarget,
  { minIsr }: ElectionRules,
): { readonly next: PartitionImage; readonly isr: readonly number[] } {
  const { placement, isr } = maybeCompleteReassignment(
    target.placement ?? partition,
    target.isr,
    minIsr,
  );
  return { next: { ...partition, ...placement }, isr };
}

/** Wraps a change in a PartitionChangeRecord. */
export function partitionChangeRecord(
  target: { readonly topicId: string; readonly partitionId: number },
  change: Change,
): MetadataRecordDraft {
  return draftRecord("PartitionChangeRecord", PARTITION_RECORD_VERSION, { ...target, ...change });
}

function placementChange(before: PartitionImage, after: PartitionImage): MutableChange {
  const change: MutableChange = {};
  if (!areEqual(after.replicas, before.replicas)) change.replicas = after.replicas;
  if (!areEqual(after.directories, before.directories)) change.directories = after.directories;
  if (!areEqual(after.adding, before.adding)) change.addingReplicas = after.adding;
  if (!areEqual(after.removing, before.removing)) change.removingReplicas = after.removing;
  // Removing a replica bumps the leader epoch, which fences requests from that replica.
  const removesReplica = before.replicas.some((id) => !after.replicas.includes(id));
  if (removesReplica) change.leader = before.leader;
  return change;
}

interface ElectedLeader {
  readonly leader: number;
  /** Whether the new leader was elected outside ISR and ELR, and may lack committed records. */
  readonly isUnclean: boolean;
}

/** Elects a leader for the target state. After an unclean election, the ISR is just the leader. */
function applyElection(
  partition: PartitionImage,
  target: PartitionTarget,
  rules: ElectionRules,
): ElectedLeader & { readonly isr: readonly number[]; readonly elr: readonly number[] } {
  const { isr } = target;
  const elr = targetElr(partition, target, rules);
  const elected = elect(partition, { ...target, elr }, rules);
  const { leader } = elected;
  if (leader === partition.leader) return { leader, isUnclean: false, isr, elr };
  if (elected.isUnclean) return { ...elected, isr: [leader], elr: [] };
  if (!elr.includes(leader)) return { ...elected, isr, elr };
  return { ...elected, isr: [leader], elr: elr.filter((replica) => replica !== leader) };
}

/**
 * Computes the new ELR. A replica that leaves the ISR remains eligible if the new ISR is smaller
 * than min.insync.replicas.
 */
function targetElr(
  partition: PartitionImage,
  target: PartitionTarget,
  rules: ElectionRules,
): readonly number[] {
  if (!rules.elrEnabled || target.isr.length >= rules.minIsr) return [];
  const candidates = new Set([...partition.elr, ...partition.isr]);
  return [...candidates].filter(
    (replica) =>
      partition.replicas.includes(replica) &&
      !target.isr.includes(replica) &&
      !target.uncleanReplicas?.includes(replica),
  );
}

function elect(
  partition: PartitionImage,
  target: PartitionTarget & { readonly elr: readonly number[] },
  rules: ElectionRules,
): ElectedLeader {
  const { isr, elr } = target;
  const isClean = (replica: number): boolean =>
    (isr.includes(replica) || (isr.length === 0 && elr.includes(replica))) &&
    rules.isAcceptable(replica);
  const preferred = target.isPreferredElection === true ? partition.replicas.slice(0, 1) : [];
  const clean = [...preferred, partition.leader, ...partition.replicas].find(isClean);
  if (clean !== undefined) return { leader: clean, isUnclean: false };

  const [lastKnown, ...rest] = partition.lastKnownElr;
  const hasNoOtherCandidate = isr.length === 0 && elr.length === 0 && rest.length === 0;
  if (
    rules.elrEnabled &&
    hasNoOtherCandidate &&
    lastKnown !== undefined &&
    rules.isAcceptable(lastKnown)
  ) {
    return { leader: lastKnown, isUnclean: true };
  }

  const unclean = rules.uncleanElection ? partition.replicas.find(rules.isAcceptable) : undefined;
  return unclean === undefined
    ? { leader: NO_LEADER, isUnclean: false }
    : { leader: unclean, isUnclean: true };
}

/**
 * Returns the new last known leader, or undefined if it is unchanged. With ELR enabled, it is set
 * when the ISR becomes empty and cleared when the partition has a leader again.
 */
function lastKnownLeader(
  partition: PartitionImage,
  change: Change,
  rules: ElectionRules,
): readonly number[] | undefined {
  if (!rules.elrEnabled) return partition.lastKnownElr.length > 0 ? [] : undefined;
  const isKnown = areEqual(partition.lastKnownElr, [partition.leader]);
  // If the partition is already leaderless, the last known leader is unchanged.
  if (change.isr?.length === 0 && partition.leader !== NO_LEADER) {
    return isKnown ? undefined : [partition.leader];
  }
  const leader = change.leader ?? NO_LEADER_CHANGE;
  const hasLeader = leader >= 0 || (leader === NO_LEADER_CHANGE && partition.leader !== NO_LEADER);
  return hasLeader && partition.lastKnownElr.length > 0 ? [] : undefined;
}

function areEqual<Item>(a: readonly Item[], b: readonly Item[]): boolean {
  return a.length === b.length && a.every((element, index) => element === b[index]);
}

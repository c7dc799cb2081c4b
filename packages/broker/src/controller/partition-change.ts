/**
 * The leader of a partition after a change of its replicas' states, and the record of that change.
 *
 *   a replica may be elected cleanly when it is active (registered, unfenced, not leaving, its
 *   directory online) and in the ISR, or in the ELR when the ISR is empty
 *
 *   order: the present leader, then the replicas as assigned, then (ELR on, ISR and ELR empty) the
 *   last known leader, then (unclean.leader.election.enable) any active replica
 *
 * An election outside of ISR and ELR is unclean: the ISR becomes the new leader alone, and the
 * partition is RECOVERING until its leader says otherwise.
 *
 * Without ELR the last member of an ISR stays in it when its broker goes away, because it has every
 * committed record. With ELR (KIP-966) it moves to the ELR, and the ISR may be empty.
 *
 * A move to other brokers that can complete with the new ISR completes in the same change.
 */
import type { PartitionChangeRecordDraft } from "@naru/protocol/messages/partition-change-record";
import { PARTITION_RECORD_VERSION } from "../metadata/feature-levels.ts";
import { draftRecord, type MetadataRecordDraft } from "../metadata/metadata-record.ts";
import type { PartitionImage } from "../metadata/partition-image.ts";
import { NO_LEADER, NO_LEADER_CHANGE, recoveryStateNumber } from "../metadata/partition-image.ts";
import type { LeaderRecoveryState } from "../metadata/partition-image.ts";
import { whenComplete, type Placement } from "./reassignment.ts";

/** The wanted state of a partition. */
export interface PartitionTarget {
  readonly isr: readonly number[];
  readonly leaderRecoveryState?: LeaderRecoveryState;
  /** The broker came back from an unclean shutdown, and may have lost acknowledged records. */
  readonly uncleanReplicas?: readonly number[];
  /** The new replicas; undefined to keep the present ones. */
  readonly placement?: Placement;
  /** The first replica takes over from the present leader, if it may lead. */
  readonly prefersFirst?: boolean;
}

export interface ElectionRules {
  readonly isAcceptable: (replica: number) => boolean;
  readonly elrEnabled: boolean;
  readonly uncleanElection: boolean;
  readonly minIsr: number;
}

type Change = Omit<PartitionChangeRecordDraft, "topicId" | "partitionId">;
type ChangeToMake = { -readonly [Key in keyof Change]: Change[Key] };

/** The change that brings a partition to its target; undefined when it is there already. */
export function partitionChange(
  partition: PartitionImage,
  target: PartitionTarget,
  rules: ElectionRules,
): Change | undefined {
  const { next, isr: wantedIsr } = afterMove(partition, target, rules);
  const elected = afterElection(next, { ...target, isr: wantedIsr }, rules);
  const { isr, elr, leader, isUnclean } = elected;
  const change = placementChange(partition, next);
  if (leader !== partition.leader) change.leader = leader;
  if (!same(elr, partition.elr)) change.eligibleLeaderReplicas = elr;
  const mayBeIsr = isr.length > 0 || rules.elrEnabled;
  if (mayBeIsr && (isUnclean || !same(isr, partition.isr))) change.isr = isr;
  const lastKnown = lastKnownLeader(partition, change, rules);
  if (lastKnown !== undefined) change.lastKnownElr = lastKnown;
  const recovery = isUnclean ? "RECOVERING" : target.leaderRecoveryState;
  if (recovery !== undefined && recovery !== partition.leaderRecoveryState) {
    change.leaderRecoveryState = recoveryStateNumber(recovery);
  }
  return Object.keys(change).length === 0 ? undefined : change;
}

/** The partition with its new replicas and their ISR, before a leader is elected. */
function afterMove(
  partition: PartitionImage,
  target: PartitionTarget,
  { minIsr }: ElectionRules,
): { readonly next: PartitionImage; readonly isr: readonly number[] } {
  const { placement, isr } = whenComplete(target.placement ?? partition, target.isr, minIsr);
  return { next: { ...partition, ...placement }, isr };
}

/** A change as the record that is written. */
export function partitionChangeRecord(
  at: { readonly topicId: string; readonly partitionId: number },
  change: Change,
): MetadataRecordDraft {
  return draftRecord("PartitionChangeRecord", PARTITION_RECORD_VERSION, { ...at, ...change });
}

function placementChange(before: PartitionImage, after: PartitionImage): ChangeToMake {
  const change: ChangeToMake = {};
  if (!same(after.replicas, before.replicas)) change.replicas = after.replicas;
  if (!same(after.directories, before.directories)) change.directories = after.directories;
  if (!same(after.adding, before.adding)) change.addingReplicas = after.adding;
  if (!same(after.removing, before.removing)) change.removingReplicas = after.removing;
  // A removed replica needs a new leader epoch, so that the old one is no longer accepted.
  const hasLeft = before.replicas.some((id) => !after.replicas.includes(id));
  if (hasLeft) change.leader = before.leader;
  return change;
}

interface Elected {
  readonly leader: number;
  /** Whether the new leader was elected outside ISR and ELR, and may lack committed records. */
  readonly isUnclean: boolean;
}

/** The target with its elected leader. After an unclean election the leader is the whole ISR. */
function afterElection(
  partition: PartitionImage,
  target: PartitionTarget,
  rules: ElectionRules,
): Elected & { readonly isr: readonly number[]; readonly elr: readonly number[] } {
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
 * The new ELR: replicas that leave the ISR while it is smaller than min.insync.replicas stay
 * eligible.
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
): Elected {
  const { isr, elr } = target;
  const isClean = (replica: number): boolean =>
    (isr.includes(replica) || (isr.length === 0 && elr.includes(replica))) &&
    rules.isAcceptable(replica);
  const preferred = target.prefersFirst === true ? partition.replicas.slice(0, 1) : [];
  const clean = [...preferred, partition.leader, ...partition.replicas].find(isClean);
  if (clean !== undefined) return { leader: clean, isUnclean: false };
  const [lastKnown, ...more] = partition.lastKnownElr;
  const nobodyElse = isr.length === 0 && elr.length === 0 && more.length === 0;
  if (rules.elrEnabled && nobodyElse && lastKnown !== undefined && rules.isAcceptable(lastKnown)) {
    return { leader: lastKnown, isUnclean: true };
  }
  const unclean = rules.uncleanElection ? partition.replicas.find(rules.isAcceptable) : undefined;
  return unclean === undefined
    ? { leader: NO_LEADER, isUnclean: false }
    : { leader: unclean, isUnclean: true };
}

/**
 * The last known leader, with ELR on: noted when the ISR becomes empty, cleared when there is a
 * leader.
 */
function lastKnownLeader(
  partition: PartitionImage,
  change: Change,
  rules: ElectionRules,
): readonly number[] | undefined {
  if (!rules.elrEnabled) return partition.lastKnownElr.length > 0 ? [] : undefined;
  const isKnown = same(partition.lastKnownElr, [partition.leader]);
  // Without a present leader, the last known one stays as it is.
  if (change.isr?.length === 0 && partition.leader !== NO_LEADER) {
    return isKnown ? undefined : [partition.leader];
  }
  const leader = change.leader ?? NO_LEADER_CHANGE;
  const leads = leader >= 0 || (leader === NO_LEADER_CHANGE && partition.leader !== NO_LEADER);
  return leads && partition.lastKnownElr.length > 0 ? [] : undefined;
}

function same<Item>(a: readonly Item[], b: readonly Item[]): boolean {
  return a.length === b.length && a.every((element, index) => element === b[index]);
}

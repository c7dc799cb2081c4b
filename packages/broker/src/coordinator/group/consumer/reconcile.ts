import type { PartitionsByTopic } from "./assignor.ts";
import type { ConsumerMember } from "./consumer-member.ts";
import { noPartitions, type OwnedPartitions } from "./owned-partitions.ts";

/** The inputs to one reconciliation step of a member. */
export interface ReconcileInputs {
  readonly target: PartitionsByTopic;
  readonly targetEpoch: number;
  readonly hasSubscriptionChanged: boolean;
  /** The owned partitions that the member reported, or null if the request omits them. */
  readonly reported: PartitionsByTopic | null;
  /** Whether the member subscribes to the topic, and the topic exists. */
  isSubscribed(topicId: string): boolean;
  /** Whether any member owns the partition or has yet to confirm its revocation. */
  isHeld(topicId: string, partition: number): boolean;
}

/**
 * Computes a member's next reconciliation step towards its target, once per heartbeat:
 *
 * 1. The member revokes partitions that are not in its target. It stays at its old epoch, in
 *    UNREVOKED_PARTITIONS.
 * 2. Once it confirms the revocation, it moves to the target epoch and receives the target
 *    partitions that are free.
 * 3. It is in UNRELEASED_PARTITIONS while other members hold the rest, and STABLE once it owns all.
 */
export function reconcile(member: ConsumerMember, inputs: ReconcileInputs): ConsumerMember {
  switch (member.state) {
    case "STABLE":
      if (member.memberEpoch !== inputs.targetEpoch) return computeNextAssignment(member, inputs);
      return inputs.hasSubscriptionChanged ? revokeUnsubscribed(member, inputs) : member;
    case "UNREVOKED_PARTITIONS":
      if (!mayOwnAny(member.pendingRevocation, inputs.reported))
        return computeNextAssignment(member, inputs);
      return inputs.hasSubscriptionChanged ? revokeUnsubscribed(member, inputs) : member;
    case "UNRELEASED_PARTITIONS":
      return computeNextAssignment(member, inputs);
    case "UNKNOWN":
      // A member in an unknown state passes validation only if it owns no partitions.
      return computeNextAssignment({ ...member, memberEpoch: inputs.targetEpoch }, inputs);
  }
}

function computeNextAssignment(member: ConsumerMember, inputs: ReconcileInputs): ConsumerMember {
  const { assigned, revoked } = split(member.assigned, (topicId, partition) =>
    isInTarget(inputs, topicId, partition),
  );
  if (revoked.size > 0 && mayOwnAny(revoked, inputs.reported)) {
    return {
      ...withMemberEpoch(member, member.memberEpoch),
      state: "UNREVOKED_PARTITIONS",
      assigned,
      pendingRevocation: revoked,
    };
  }

  const { all, hasUnreleased } = withFreePartitions(member, assigned, inputs);
  return {
    ...withMemberEpoch(member, inputs.targetEpoch),
    state: hasUnreleased ? "UNRELEASED_PARTITIONS" : "STABLE",
    assigned: all,
    pendingRevocation: noPartitions,
  };
}

/** Revokes partitions of unsubscribed topics immediately, without waiting for a new target. */
function revokeUnsubscribed(member: ConsumerMember, inputs: ReconcileInputs): ConsumerMember {
  const { assigned, revoked } = split(member.assigned, (topicId) => inputs.isSubscribed(topicId));
  if (revoked.size === 0) return member;
  const pendingRevocation = mergePartitions(member.pendingRevocation, revoked);
  const next = { ...withMemberEpoch(member, member.memberEpoch), assigned };
  return mayOwnAny(pendingRevocation, inputs.reported)
    ? { ...next, state: "UNREVOKED_PARTITIONS", pendingRevocation }
    : next;
}

/**
 * Returns the kept partitions plus the target partitions that no other member holds. The added
 * partitions get the target epoch.
 */
function withFreePartitions(
  member: ConsumerMember,
  kept: OwnedPartitions,
  inputs: ReconcileInputs,
): { all: OwnedPartitions; hasUnreleased: boolean } {
  const { target, targetEpoch } = inputs;
  const all = new Map(kept);
  let hasUnreleased = false;
  for (const [topicId, partitions] of target) {
    if (!inputs.isSubscribed(topicId)) continue;

    const free = new Map<number, number>();
    for (const partition of partitions) {
      if (kept.get(topicId)?.has(partition) === true) continue;
      const isOwned = member.pendingRevocation.get(topicId)?.has(partition) === true;
      if (inputs.isHeld(topicId, partition) && !isOwned) hasUnreleased = true;
      else free.set(partition, targetEpoch);
    }
    if (free.size > 0) all.set(topicId, new Map([...(kept.get(topicId) ?? []), ...free]));
  }

  return { all, hasUnreleased };
}

function isInTarget(inputs: ReconcileInputs, topicId: string, index: number): boolean {
  return inputs.target.get(topicId)?.has(index) === true && inputs.isSubscribed(topicId);
}

function split(
  owned: OwnedPartitions,
  isKept: (topicId: string, partition: number) => boolean,
): { assigned: OwnedPartitions; revoked: OwnedPartitions } {
  const assigned = new Map<string, Map<number, number>>();
  const revoked = new Map<string, Map<number, number>>();
  for (const [topicId, partitions] of owned) {
    for (const [partition, epoch] of partitions) {
      const destination = isKept(topicId, partition) ? assigned : revoked;
      let epochs = destination.get(topicId);
      if (epochs === undefined) destination.set(topicId, (epochs = new Map()));
      epochs.set(partition, epoch);
    }
  }
  return { assigned, revoked };
}

function mergePartitions(a: OwnedPartitions, b: OwnedPartitions): OwnedPartitions {
  const all = new Map(a);
  for (const [topicId, partitions] of b) {
    all.set(topicId, new Map([...(a.get(topicId) ?? []), ...partitions]));
  }
  return all;
}

/**
 * Returns whether the member may still own any of these partitions. If it did not report its
 * partitions, it is assumed to own them.
 */
function mayOwnAny(owned: OwnedPartitions, reported: PartitionsByTopic | null): boolean {
  if (reported === null) return true;
  for (const [topicId, partitions] of reported) {
    const ownedPartitions = owned.get(topicId);
    if (ownedPartitions === undefined) continue;
    for (const partition of partitions) if (ownedPartitions.has(partition)) return true;
  }
  return false;
}

/** Sets the member epoch and keeps the previous one, in case the response is lost. */
function withMemberEpoch(member: ConsumerMember, memberEpoch: number): ConsumerMember {
  return { ...member, memberEpoch, previousMemberEpoch: member.memberEpoch };
}

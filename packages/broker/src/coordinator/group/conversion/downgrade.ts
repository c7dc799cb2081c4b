import { EMPTY_BYTES } from "@naru/protocol";
import { assert } from "@naru/runtime";
import { chooseProtocol } from "../classic/choose-protocol.ts";
import { groupRecord } from "../classic/classic-group-record.ts";
import { ClassicGroup } from "../classic/classic-group.ts";
import { metadataOf, type ClassicMember } from "../classic/classic-member.ts";
import { prepareRebalance } from "../classic/rebalance.ts";
import { renewSession } from "../classic/sessions.ts";
import { consumerGroupTombstones } from "../consumer/consumer-group-records.ts";
import type { ConsumerGroup } from "../consumer/consumer-group.ts";
import type { ConsumerMember } from "../consumer/consumer-member.ts";
import { endConsumerSession } from "../consumer/consumer-sessions.ts";
import type { GroupShardState } from "../group-shard-state.ts";
import type { GroupContext } from "../group-step.ts";
import { writeAssignment } from "./consumer-protocol.ts";

/**
 * Returns whether the group can be downgraded to a classic group once the members in
 * `leavingMembers` have left and `joiningCount` classic members have joined.
 */
export function canDowngrade(
  { config }: GroupShardState,
  { members }: ConsumerGroup,
  {
    leavingMembers,
    joiningCount,
  }: { readonly leavingMembers: readonly ConsumerMember[]; readonly joiningCount: number },
): boolean {
  const removed = new Set(leavingMembers.map(({ memberId }) => memberId));
  const remaining = [...members.values()].filter(({ memberId }) => !removed.has(memberId));
  const count = remaining.length + joiningCount;
  const { consumerMigrationPolicy: policy } = config;
  return (
    count > 0 &&
    remaining.every(({ classic }) => classic !== null) &&
    (policy === "DOWNGRADE" || policy === "BIDIRECTIONAL") &&
    count <= config.groupSizeMax
  );
}

/**
 * Downgrades a group to a classic group when its last consumer protocol member leaves. The group
 * epoch becomes the generation id, and each member's target becomes its assignment. If `reason` is
 * set, the group rebalances immediately.
 */
export function convertToClassicGroup(
  context: GroupContext,
  group: ConsumerGroup,
  conversion: {
    readonly leavingMembers: readonly ConsumerMember[];
    readonly generationId: number;
    readonly reason: string | undefined;
  },
): void {
  const { state, step } = context;
  const { leavingMembers, generationId, reason } = conversion;
  const { groupId } = group;
  const removed = new Set(leavingMembers.map(({ memberId }) => memberId));
  const converted = classicGroupFrom(state, group, removed, generationId);

  for (const memberId of group.members.keys()) endConsumerSession(step, group, memberId);
  for (const record of consumerGroupTombstones(group)) step.write(record);

  const assignments = Array.from(
    converted.members.values(),
    ({ memberId, assignment }) => [memberId, assignment] as const,
  );
  step.write(groupRecord(converted, step.nowMs, new Map(assignments)));

  const classic = state.getOrCreateClassicGroup(groupId);
  for (const member of classic.members.values()) {
    // The record stores only one protocol per member. Keep the others in memory for later
    // rebalances.
    member.protocols = converted.members.get(member.memberId)!.protocols;
    renewSession(step, classic, member);
  }

  step.logInfo(`group ${groupId} was converted to a classic group.`);
  if (reason !== undefined) prepareRebalance(context, classic, reason);
}

function classicGroupFrom(
  { topics }: GroupShardState,
  group: ConsumerGroup,
  removed: ReadonlySet<string>,
  generationId: number,
): ClassicGroup {
  const converted = new ClassicGroup(group.groupId);
  converted.generationId = generationId;
  converted.protocolType = "consumer";
  for (const member of group.members.values()) {
    if (!removed.has(member.memberId)) converted.add(toClassicMember(member));
  }

  converted.protocolName = chooseProtocol(converted);
  for (const member of converted.members.values()) {
    const subscription = metadataOf(member, converted.protocolName);
    const target = group.targetOf(member.memberId);
    member.assignment = writeAssignment(target, { topics, subscription });
  }

  return converted;
}

function toClassicMember(member: ConsumerMember): ClassicMember {
  const { classic } = member;
  assert(classic !== null, `${member.memberId} speaks the classic protocol`);
  return {
    memberId: member.memberId,
    groupInstanceId: member.instanceId,
    clientId: member.clientId,
    clientHost: member.clientHost,
    sessionTimeoutMs: classic.sessionTimeoutMs,
    rebalanceTimeoutMs: member.rebalanceTimeoutMs,
    protocols: classic.supportedProtocols,
    assignment: EMPTY_BYTES,
    isNew: false,
    awaitingJoin: undefined,
    awaitingSync: undefined,
  };
}

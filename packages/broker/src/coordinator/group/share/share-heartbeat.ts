import type { ApiError } from "@naru/protocol";
import type {
  ShareGroupHeartbeatRequest,
  ShareGroupHeartbeatResponseDraft as Response,
} from "@naru/protocol/messages/share-group-heartbeat";
import type { ReplyTo } from "../../runtime/step.ts";
import { JOIN_EPOCH, LEAVE_EPOCH } from "../consumer/consumer-member.ts";
import type { GroupContext } from "../group-step.ts";
import { timerKeys, type GroupTimer } from "../group-timer.ts";
import { failedHeartbeat } from "../requests/consumer-group-heartbeat.ts";
import { checkShareMember, unknownMember } from "./check-share-heartbeat.ts";
import {
  assignmentDelayMs,
  bumpGroupEpoch,
  reconcile,
  refreshGroupEpoch,
} from "./share-assignment.ts";
import { memberRecord, memberTombstones, partitionLists } from "./share-group-records.ts";
import type { ShareGroup, ShareMember } from "./share-group.ts";
import {
  addCreatedTopics,
  addExistingTopics,
  initializeNewPartitions,
  removeDeletedTopics,
} from "./state-operations.ts";

/** Maximum time a join waits for initialization, so that its response can carry the assignment. */
const JOIN_WAIT_MS_MAX = 500;
/** The heartbeat interval while partitions are being initialized. It doubles with each failure. */
const INITIALIZING_INTERVAL_MS = 100;

/** A heartbeat and its sender. */
export interface ShareHeartbeatCall {
  readonly request: ShareGroupHeartbeatRequest;
  readonly clientId: string;
  readonly clientHost: string;
}

/** ShareGroupHeartbeat: a member joins, stays or leaves. */
export function shareGroupHeartbeat(
  context: GroupContext,
  call: ShareHeartbeatCall,
  to: ReplyTo<Response>,
): void {
  const { state, step } = context;
  const { groupId, memberId, memberEpoch, subscribedTopicNames } = call.request;
  const error = checkShareMember(state, call.request) ?? updateMember(context, call);
  if (error !== undefined) return step.reply(to, failedHeartbeat(error));

  const group = state.getOrCreateShareGroup(groupId);
  if (memberEpoch === LEAVE_EPOCH) {
    removeShareMember(context, group, memberId, "left");
    return step.reply(to, {
      throttleTimeMs: 0,
      errorCode: 0,
      memberId,
      memberEpoch,
      heartbeatIntervalMs: 0,
    });
  }

  renewSession(context, groupId, memberId);
  if (group.isMetadataStale) refreshGroup(context, group);

  const { waitingJoins, operation } = group;
  if (memberEpoch === JOIN_EPOCH && operation !== undefined && !waitingJoins.has(memberId)) {
    if (waitingJoins.size === 0)
      step.armTimer(timerKeys.join(groupId), JOIN_WAIT_MS_MAX, { kind: "join", groupId });
    waitingJoins.set(memberId, to);
  } else {
    // A client sends all fields after an error, and then expects the full assignment.
    const knownEpoch = subscribedTopicNames === null ? memberEpoch : JOIN_EPOCH;
    step.reply(to, respond(context, group, memberId, knownEpoch));
  }
}

/** Brings a group up to date with the cluster's topics. */
export function refreshGroup(context: GroupContext, group: ShareGroup): void {
  removeDeletedTopics(context, group);
  refreshGroupEpoch(context, group);
  initializeNewPartitions(context, group);
  group.isMetadataStale = false;
}

/** Responds to the waiting joins with the partitions that have been initialized so far. */
export function completeJoins(context: GroupContext, group: ShareGroup): void {
  context.step.cancelTimer(timerKeys.join(group.groupId));
  for (const [memberId, to] of group.waitingJoins) {
    context.step.reply(to, respond(context, group, memberId, JOIN_EPOCH));
  }
  group.waitingJoins.clear();
}

/** Starts the sessions of a group that was loaded from the log. */
export function resumeShareGroup(context: GroupContext, group: ShareGroup): void {
  group.mayHaveStaleInit = true;
  for (const memberId of group.members.keys()) renewSession(context, group.groupId, memberId);
}

/** Handles an expired session, join wait or initialization backoff. */
export function onShareTimer(context: GroupContext, group: ShareGroup, timer: GroupTimer): void {
  if (timer.kind === "session") {
    removeShareMember(context, group, timer.memberId, "timed out");
  } else if (timer.kind === "join") {
    completeJoins(context, group);
  } else if (timer.kind === "initialize") {
    group.isBackingOff = false;
    refreshGroup(context, group);
  }
}

/** Stores a new or changed member. The first member creates the group. */
function updateMember(context: GroupContext, call: ShareHeartbeatCall): ApiError | undefined {
  const { state, step } = context;
  const { groupId, memberId, memberEpoch } = call.request;
  if (memberEpoch === LEAVE_EPOCH) return undefined;

  const existing = state.groups.get(groupId);
  const before = existing?.type === "share" ? existing.members.get(memberId) : undefined;
  const after = metadataOf(call, before);
  const hasSameTopics =
    before !== undefined && isSameSet(before.subscribedTopicNames, after.subscribedTopicNames);
  const clientFields = ["rackId", "clientId", "clientHost"] as const;
  if (hasSameTopics && clientFields.every((name) => before[name] === after[name])) return undefined;

  const record = memberRecord({ groupId, memberId }, after);
  if (!step.fits(record, `the subscription of member ${memberId} of group ${groupId}`)) {
    return {
      error: "INVALID_REQUEST",
      message: "The subscription is too large to store. Subscribe to fewer topics.",
    };
  }

  step.canSplitBatch = true;
  const group = state.getOrCreateShareGroup(groupId);
  addCreatedTopics(context, group);
  addExistingTopics(context, group, after.subscribedTopicNames);
  step.write(record);
  if (hasSameTopics) return undefined;

  group.isMetadataStale = true;
  const change = before === undefined ? "joined" : "changed its subscription";
  bumpGroupEpoch(context, group, `member ${memberId} ${change}`);
  return undefined;
}

/** Merges a heartbeat into the member's metadata. A null field means unchanged. */
function metadataOf(
  { request, clientId, clientHost }: ShareHeartbeatCall,
  before: ShareMember | undefined,
): Parameters<typeof memberRecord>[1] {
  const names = new Set(request.subscribedTopicNames ?? before?.subscribedTopicNames);
  const rackId = request.rackId ?? before?.rackId ?? null;
  return { rackId, clientId, clientHost, subscribedTopicNames: [...names].toSorted() };
}

function isSameSet(a: readonly string[], sorted: readonly string[]): boolean {
  return a.length === sorted.length && a.toSorted().every((name, at) => name === sorted[at]);
}

function respond(
  context: GroupContext,
  group: ShareGroup,
  memberId: string,
  knownEpoch: number,
): Response {
  const { memberEpoch, assigned } = reconcile(context, group, group.members.get(memberId)!);
  const { heartbeatIntervalMs } = context.state.shareGroupConfig(group.groupId);
  return {
    throttleTimeMs: 0,
    errorCode: 0,
    memberId,
    memberEpoch,
    heartbeatIntervalMs: Math.min(heartbeatIntervalMs, nextAssignmentMs(context, group)),
    assignment: memberEpoch === knownEpoch ? null : { topicPartitions: partitionLists(assigned) },
  };
}

/** Returns the time after which a new assignment is expected. */
function nextAssignmentMs(context: GroupContext, group: ShareGroup): number {
  if (group.operation !== undefined || group.isBackingOff)
    return INITIALIZING_INTERVAL_MS * 2 ** group.failureCount;
  if (group.assignmentEpoch >= group.groupEpoch) return Infinity;
  return Math.ceil(assignmentDelayMs(context, group));
}

export function removeShareMember(
  context: GroupContext,
  group: ShareGroup,
  memberId: string,
  reason: "left" | "timed out",
): void {
  const { step } = context;
  const { groupId, waitingJoins } = group;

  // Initialize new partitions before the member is removed. It may be the last subscriber of a
  // topic that was created after the member's last heartbeat.
  initializeNewPartitions(context, group);
  for (const record of memberTombstones(groupId, memberId)) step.write(record);
  bumpGroupEpoch(context, group, `member ${memberId} ${reason}`);
  step.cancelTimer(timerKeys.session(groupId, memberId));

  const join = waitingJoins.get(memberId);
  if (join === undefined) return;
  step.reply(join, failedHeartbeat(unknownMember({ groupId, memberId })));
  waitingJoins.delete(memberId);
  if (waitingJoins.size === 0) step.cancelTimer(timerKeys.join(groupId));
}

function renewSession({ state, step }: GroupContext, groupId: string, memberId: string): void {
  const { sessionTimeoutMs } = state.shareGroupConfig(groupId);
  const event = { kind: "session", groupId, memberId } as const;
  step.armTimer(timerKeys.session(groupId, memberId), sessionTimeoutMs, event);
}

import type { ApiError } from "@naru/protocol";
import type { ConsumerGroupHeartbeatRequest } from "@naru/protocol/messages/consumer-group-heartbeat";
import { compilePattern } from "../../name-pattern.ts";
import type { GroupStep } from "../group-step.ts";
import { memberRecord, patternTombstone } from "./consumer-group-records.ts";
import type { ConsumerGroup } from "./consumer-group.ts";
import { patternOf, type ConsumerMember } from "./consumer-member.ts";

/** Returns the member updated from a heartbeat. Omitted fields keep their values. */
export function withSubscription(
  member: ConsumerMember,
  call: {
    readonly request: ConsumerGroupHeartbeatRequest;
    readonly clientId: string;
    readonly clientHost: string;
  },
): ConsumerMember {
  const { request, clientId, clientHost } = call;
  const { rebalanceTimeoutMs, subscribedTopicNames: names } = request;
  return {
    ...member,
    instanceId: request.instanceId ?? member.instanceId,
    rackId: request.rackId ?? member.rackId,
    rebalanceTimeoutMs: rebalanceTimeoutMs === -1 ? member.rebalanceTimeoutMs : rebalanceTimeoutMs,
    serverAssignor: request.serverAssignor ?? member.serverAssignor,
    subscribedTopicNames:
      names === null ? member.subscribedTopicNames : [...new Set(names)].toSorted(),
    subscribedTopicRegex: request.subscribedTopicRegex ?? member.subscribedTopicRegex,
    clientId,
    clientHost,
    // A member that sends this request uses the consumer protocol.
    classic: null,
  };
}

/** Returns an error for an invalid regular expression. Skips patterns already in the group. */
export function patternError(
  { patterns }: ConsumerGroup,
  member: ConsumerMember,
): ApiError | undefined {
  const pattern = patternOf(member);
  if (pattern === undefined || patterns.of(pattern) > 0) return undefined;
  const compiled = compilePattern(pattern);
  if (!("problem" in compiled)) return undefined;
  return {
    error: "INVALID_REGULAR_EXPRESSION",
    message: `SubscribedTopicRegex \`${pattern}\` is not a valid regular expression: ${compiled.problem}.`,
  };
}

/** A member before and after a request. */
export interface MemberUpdate {
  readonly before: ConsumerMember;
  readonly updated: ConsumerMember;
}

/**
 * Returns an error if the member's record would not fit in a batch. Attempting to write it would
 * force the whole shard to reload.
 */
export function recordSizeError(
  step: GroupStep,
  { groupId }: ConsumerGroup,
  { before, updated }: MemberUpdate,
): ApiError | undefined {
  if (isSameMember(before, updated)) return undefined;
  const subject = `the subscription of member ${updated.memberId} of group ${groupId}`;
  if (step.fits(memberRecord(groupId, updated), subject)) return undefined;
  const message = `The subscription of member ${updated.memberId} is too large for a record batch.`;
  return { error: "UNKNOWN_SERVER_ERROR", message };
}

/** How a heartbeat has changed a subscription. */
export interface SubscriptionChange {
  readonly hasChanged: boolean;
  /** True if the change takes effect now. A new pattern must be resolved to topics first. */
  readonly isResolved: boolean;
  readonly isNewPattern: boolean;
}

/** Writes a member's subscription, if it has changed. */
export function writeSubscription(
  step: GroupStep,
  group: ConsumerGroup,
  { before, updated }: MemberUpdate,
): SubscriptionChange {
  const { groupId, patterns, resolvedPatterns } = group;
  const pattern = patternOf(updated);
  const isShared = pattern !== undefined && patterns.of(pattern) > 0;
  const namesChanged = !areStringsEqual(before.subscribedTopicNames, updated.subscribedTopicNames);
  if (!isSameMember(before, updated)) step.write(memberRecord(groupId, updated));

  const oldPattern = patternOf(before);
  if (oldPattern === pattern) {
    return { hasChanged: namesChanged, isResolved: namesChanged, isNewPattern: false };
  }
  if (oldPattern !== undefined && patterns.of(oldPattern) === 0)
    step.write(patternTombstone(groupId, oldPattern));

  const isKnown = pattern === undefined || (isShared && resolvedPatterns.has(pattern));
  return {
    hasChanged: true,
    isResolved: namesChanged || isKnown,
    isNewPattern: pattern !== undefined && !isShared,
  };
}

function isSameMember(a: ConsumerMember, b: ConsumerMember): boolean {
  return (
    a.instanceId === b.instanceId &&
    a.rackId === b.rackId &&
    a.rebalanceTimeoutMs === b.rebalanceTimeoutMs &&
    a.serverAssignor === b.serverAssignor &&
    a.subscribedTopicRegex === b.subscribedTopicRegex &&
    a.clientId === b.clientId &&
    a.clientHost === b.clientHost &&
    a.classic === b.classic &&
    areStringsEqual(a.subscribedTopicNames, b.subscribedTopicNames)
  );
}

function areStringsEqual(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((text, index) => text === b[index]);
}

import { assert } from "@naru/runtime";
import type { PartitionsByTopic } from "./assignor.ts";
import { isReconciled, patternOf, type ConsumerMember } from "./consumer-member.ts";
import { Counts } from "./counts.ts";
import { PartitionEpochs } from "./partition-epochs.ts";
import type { PatternSearch, ResolvedPattern, TopicFilter } from "./pattern-search.ts";

export type ConsumerGroupState = "Empty" | "Assigning" | "Reconciling" | "Stable";

/** The epoch of a new group, before its first change. */
export const FIRST_EPOCH = 1;
const noTarget: PartitionsByTopic = new Map();

/**
 * A group that uses the consumer rebalance protocol (KIP-848). A change propagates in three steps:
 *
 *   group epoch        increases with each change of members, subscriptions or subscribed topics
 *     └─ assignor ──►  target assignment: the partitions that each member should own
 *          └─ heartbeats ──►  current assignment: the partitions that it owns or must revoke
 *
 *   Empty        the group has no members
 *   Assigning    the group epoch is newer than the target assignment
 *   Reconciling  a member has not reached its target
 *   Stable       all members have reached their targets
 *
 * The state is durable and changes only by replay. The exceptions are `isMetadataStale`,
 * `rejoinRequested`, `isResolving` and `search`, which are reset when the group is loaded.
 *
 * Invariants (the first two are asserted for each record):
 *   memberEpoch <= assignmentEpoch <= groupEpoch
 *   groupEpoch and assignmentEpoch never decrease
 *   a partition is held by at most one member, even while it is being revoked
 */
export class ConsumerGroup {
  readonly type = "consumer";
  readonly protocolType = "consumer";
  readonly groupId: string;
  readonly members = new Map<string, ConsumerMember>();
  /** Member ids by instance id. */
  readonly staticMembers = new Map<string, string>();
  readonly targets = new Map<string, PartitionsByTopic>();
  readonly resolvedPatterns = new Map<string, ResolvedPattern>();
  /** Subscriber counts by regular expression, whether or not it has been resolved. */
  readonly patterns = new Counts();
  readonly assignors = new Counts();
  readonly partitionEpochs = new PartitionEpochs();
  groupEpoch = FIRST_EPOCH;
  /** When the group epoch last changed. For an empty group, this is when its last member left. */
  epochTimestampMs = 0;
  metadataHash = 0n;
  assignmentEpoch = FIRST_EPOCH;
  /** 0 before the first assignment, or when an older broker computed it. */
  assignmentTimestampMs = 0;
  /** True if the log has a record of type 4, which Kafka wrote before 4.1. It needs a tombstone. */
  hasPartitionMetadata = false;
  /** True when a subscribed topic may have changed since the hash was computed. */
  isMetadataStale = true;
  /** Classic members that have been asked to rejoin and have not done so yet. */
  readonly rejoinRequested = new Set<string>();
  /** True while resolution of the regular expressions is scheduled or running. */
  isResolving = false;
  /** The regular expression search in progress, if any. */
  search: PatternSearch | undefined;
  /** Limits the search to the topics that the member who triggered it may describe. */
  searchFilter: TopicFilter | undefined;
  readonly #topicNames = new Counts();
  #subscribedTopics: ReadonlySet<string> | undefined;
  /** The epochs at the last invariant check. */
  #checked = { groupEpoch: FIRST_EPOCH, assignmentEpoch: FIRST_EPOCH };

  constructor(groupId: string) {
    this.groupId = groupId;
  }

  get state(): ConsumerGroupState {
    if (this.members.size === 0) return "Empty";
    if (this.groupEpoch > this.assignmentEpoch) return "Assigning";
    for (const member of this.members.values()) {
      if (!isReconciled(member, this.assignmentEpoch)) return "Reconciling";
    }
    return "Stable";
  }

  /** Asserts the epoch invariants of the group and, if given, of one member. */
  assertInvariants(memberId: string | undefined): void {
    const { groupId, groupEpoch, assignmentEpoch } = this;
    const checked = this.#checked;
    const memberEpoch = this.members.get(memberId ?? "")?.memberEpoch ?? 0;
    assert(
      memberEpoch <= assignmentEpoch && assignmentEpoch <= groupEpoch,
      `${groupId}: member epoch ${memberEpoch}, assignment epoch ${assignmentEpoch} and group ` +
        `epoch ${groupEpoch} are not in order`,
    );
    assert(
      groupEpoch >= checked.groupEpoch && assignmentEpoch >= checked.assignmentEpoch,
      `${groupId}: group epoch ${groupEpoch} follows ${checked.groupEpoch}, and assignment epoch ` +
        `${assignmentEpoch} follows ${checked.assignmentEpoch}`,
    );
    this.#checked = { groupEpoch, assignmentEpoch };
  }

  /** All topics that any member subscribes to, by name or by pattern. */
  get subscribedTopics(): ReadonlySet<string> {
    this.#subscribedTopics ??= new Set([
      ...this.#topicNames.names(),
      ...[...this.resolvedPatterns.values()].flatMap(({ topics }) => topics),
    ]);
    return this.#subscribedTopics;
  }

  isSubscribedTo(topic: string): boolean {
    return this.subscribedTopics.has(topic);
  }

  /** Whether all members subscribe to the same topics. */
  get isHomogeneous(): boolean {
    const size = this.members.size;
    const isSharedByAll = (counts: Counts): boolean =>
      [...counts.values()].every((count) => count === size);
    if (this.patterns.size === 0) return isSharedByAll(this.#topicNames);
    return this.#topicNames.size === 0 && isSharedByAll(this.patterns);
  }

  staticMember(instanceId: string): ConsumerMember | undefined {
    const memberId = this.staticMembers.get(instanceId);
    return memberId === undefined ? undefined : this.members.get(memberId);
  }

  /** The target assignment of a member. */
  targetOf(memberId: string): PartitionsByTopic {
    return this.targets.get(memberId) ?? noTarget;
  }

  /** The topics that a member subscribes to, by name or by pattern. */
  topicsOf(member: ConsumerMember): ReadonlySet<string> {
    const pattern = patternOf(member);
    const matchedTopics =
      pattern === undefined ? [] : (this.resolvedPatterns.get(pattern)?.topics ?? []);
    return new Set([...member.subscribedTopicNames, ...matchedTopics]);
  }

  /** The latest resolution. Any entry will do, because all patterns are resolved together. */
  get lastResolved(): ResolvedPattern | undefined {
    return this.resolvedPatterns.values().next().value;
  }

  isMemberSubscribedTo(member: ConsumerMember, topic: string): boolean {
    const pattern = patternOf(member);
    const matchedTopics =
      pattern === undefined ? undefined : this.resolvedPatterns.get(pattern)?.topics;
    return (
      sortedIncludes(member.subscribedTopicNames, topic) ||
      sortedIncludes(matchedTopics ?? [], topic)
    );
  }

  /** Adds a member, or replaces the one with the same id. */
  put(member: ConsumerMember): void {
    this.#unindexMember(member.memberId);
    const { memberId, instanceId, serverAssignor } = member;
    this.members.set(memberId, member);
    for (const topic of member.subscribedTopicNames) this.#topicNames.add(topic);
    const pattern = patternOf(member);
    if (pattern !== undefined) this.patterns.add(pattern);
    if (serverAssignor !== null) this.assignors.add(serverAssignor);
    this.partitionEpochs.add(member.assigned, member.memberEpoch);
    this.partitionEpochs.add(member.pendingRevocation, member.memberEpoch);
    if (instanceId !== null) this.staticMembers.set(instanceId, memberId);
    this.#subscribedTopics = undefined;
  }

  remove(memberId: string): void {
    this.#unindexMember(memberId);
    this.members.delete(memberId);
  }

  setResolvedPattern(pattern: string, resolved: ResolvedPattern): void {
    this.resolvedPatterns.set(pattern, resolved);
    this.#subscribedTopics = undefined;
  }

  removeResolvedPattern(pattern: string): void {
    this.resolvedPatterns.delete(pattern);
    this.#subscribedTopics = undefined;
  }

  /** Removes a member from the counts and indexes. */
  #unindexMember(memberId: string): void {
    const member = this.members.get(memberId);
    if (member === undefined) return;
    const { instanceId } = member;
    // Another member may have taken over the instance id.
    if (instanceId !== null && this.staticMembers.get(instanceId) === memberId) {
      this.staticMembers.delete(instanceId);
    }
    for (const topic of member.subscribedTopicNames) this.#topicNames.remove(topic);
    const pattern = patternOf(member);
    if (pattern !== undefined) this.patterns.remove(pattern);
    if (member.serverAssignor !== null) this.assignors.remove(member.serverAssignor);
    this.partitionEpochs.remove(member.assigned, member.memberEpoch);
    this.partitionEpochs.remove(member.pendingRevocation, member.memberEpoch);
    this.#subscribedTopics = undefined;
  }
}

function sortedIncludes(sorted: readonly string[], name: string): boolean {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (sorted[middle]! < name) low = middle + 1;
    else high = middle;
  }
  return sorted[low] === name;
}

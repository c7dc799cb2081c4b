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
 * A group of the consumer protocol (KIP-848). A change of its members reaches them in three steps:
 *
 *   group epoch        grows with each change of members, subscriptions or subscribed topics
 *     └─ assignor ──►  target assignment: the partitions that each member is to own
 *          └─ heartbeats ──►  current assignment: the partitions that it owns, and must revoke
 *
 *   Empty        the group has no members
 *   Assigning    the group epoch is newer than the target assignment
 *   Reconciling  a member has not reached its target
 *   Stable       all members have reached their targets
 *
 * All of it is durable and changes by replay only, except `isMetadataStale`, `askedToJoin`,
 * `isResolving` and `search`, which a load resets.
 *
 * Invariants; the first two are asserted with each record:
 *   memberEpoch <= assignmentEpoch <= groupEpoch
 *   groupEpoch and assignmentEpoch never decrease
 *   a partition is held by one member at a time, also while it is being revoked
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
  /** The regular expressions that members subscribe to, resolved or not. */
  readonly patterns = new Counts();
  readonly assignors = new Counts();
  readonly held = new PartitionEpochs();
  groupEpoch = FIRST_EPOCH;
  metadataHash = 0n;
  assignmentEpoch = FIRST_EPOCH;
  /** 0 before the first assignment, or when an older broker computed it. */
  assignmentTimestampMs = 0;
  /**
   * True when the log has a record of type 4, which Kafka before 4.1 wrote and which must be
   * deleted.
   */
  hasPartitionMetadata = false;
  /** True when a subscribed topic may have changed since the hash was computed. */
  isMetadataStale = true;
  /** Classic members that were told to join again, and have not yet. */
  readonly askedToJoin = new Set<string>();
  /** True from when the patterns are due to be resolved until they are. */
  isResolving = false;
  /** The search that resolves the patterns, while it runs. */
  search: PatternSearch | undefined;
  /** The topics that the member may describe whose heartbeat began the search. */
  searchFilter: TopicFilter | undefined;
  readonly #topicNames = new Counts();
  #subscribedTopics: ReadonlySet<string> | undefined;
  /** The epochs at the last check. */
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

  /** Asserts the invariants of the epochs, for one member or for the group alone. */
  check(memberId: string | undefined): void {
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

  /** All topics that a member subscribes to, by name or by pattern. */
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
    const isOfAll = (counts: Counts): boolean =>
      [...counts.values()].every((count) => count === size);
    if (this.patterns.size === 0) return isOfAll(this.#topicNames);
    return this.#topicNames.size === 0 && isOfAll(this.patterns);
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
    const found = pattern === undefined ? [] : (this.resolvedPatterns.get(pattern)?.topics ?? []);
    return new Set([...member.subscribedTopicNames, ...found]);
  }

  /** Any of the resolved patterns: all of them are resolved at the same time. */
  get lastResolved(): ResolvedPattern | undefined {
    return this.resolvedPatterns.values().next().value;
  }

  isReadBy(member: ConsumerMember, topic: string): boolean {
    const pattern = patternOf(member);
    const found = pattern === undefined ? undefined : this.resolvedPatterns.get(pattern)?.topics;
    return isAmong(member.subscribedTopicNames, topic) || isAmong(found ?? [], topic);
  }

  /** Adds a member, or replaces the one with the same id. */
  put(member: ConsumerMember): void {
    this.#forget(member.memberId);
    const { memberId, instanceId, serverAssignor } = member;
    this.members.set(memberId, member);
    for (const topic of member.subscribedTopicNames) this.#topicNames.add(topic);
    const pattern = patternOf(member);
    if (pattern !== undefined) this.patterns.add(pattern);
    if (serverAssignor !== null) this.assignors.add(serverAssignor);
    this.held.add(member.assigned, member.memberEpoch);
    this.held.add(member.pendingRevocation, member.memberEpoch);
    if (instanceId !== null) this.staticMembers.set(instanceId, memberId);
    this.#subscribedTopics = undefined;
  }

  remove(memberId: string): void {
    this.#forget(memberId);
    this.members.delete(memberId);
  }

  resolve(pattern: string, resolved: ResolvedPattern): void {
    this.resolvedPatterns.set(pattern, resolved);
    this.#subscribedTopics = undefined;
  }

  unresolve(pattern: string): void {
    this.resolvedPatterns.delete(pattern);
    this.#subscribedTopics = undefined;
  }

  /** Removes a member from the counts and indexes. */
  #forget(memberId: string): void {
    const member = this.members.get(memberId);
    if (member === undefined) return;
    const { instanceId } = member;
    // Another member may have the instance id now.
    if (instanceId !== null && this.staticMembers.get(instanceId) === memberId) {
      this.staticMembers.delete(instanceId);
    }
    for (const topic of member.subscribedTopicNames) this.#topicNames.remove(topic);
    const pattern = patternOf(member);
    if (pattern !== undefined) this.patterns.remove(pattern);
    if (member.serverAssignor !== null) this.assignors.remove(member.serverAssignor);
    this.held.remove(member.assigned, member.memberEpoch);
    this.held.remove(member.pendingRevocation, member.memberEpoch);
    this.#subscribedTopics = undefined;
  }
}

function isAmong(sorted: readonly string[], name: string): boolean {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (sorted[middle]! < name) low = middle + 1;
    else high = middle;
  }
  return sorted[low] === name;
}

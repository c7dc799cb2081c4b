import { assert } from "@naru/runtime";
import type { ClassicMember, ClassicProtocol } from "./classic-member.ts";
import { subscribedTopicsOf } from "./subscribed-topics.ts";

/** The states of a classic group, each with its valid previous states. */
export const classicPreviousStates = {
  Empty: ["Empty", "PreparingRebalance", "Stable"],
  PreparingRebalance: ["Empty", "CompletingRebalance", "Stable"],
  CompletingRebalance: ["PreparingRebalance"],
  Stable: ["Empty", "CompletingRebalance", "Stable"],
} as const satisfies Record<string, readonly string[]>;
export type ClassicGroupState = keyof typeof classicPreviousStates;

/**
 * A group that uses the classic rebalance protocol.
 *
 *   Empty ──join──► PreparingRebalance ──all joined──► CompletingRebalance ──assigned──► Stable
 *     ▲                │       ▲                              │                            │
 *     └──no members────┘       └────── join, leave, expiry ───┴────────────────────────────┘
 *
 * `rebalance.ts` starts each generation by updating the generation id, protocol and leader in
 * memory. The record written at the end of the rebalance, when the group becomes Stable or Empty,
 * persists them with the members and assignments. If the coordinator reloads during a rebalance, it
 * restores the previous generation and the members rejoin.
 *
 * Invariants, asserted for each new generation and each record:
 *   generationId never decreases
 *   in CompletingRebalance and Stable, members is not empty and contains leaderId
 *   staticMembers contains exactly the members that have a groupInstanceId
 */
export class ClassicGroup {
  readonly type = "classic";
  readonly groupId: string;
  generationId = 0;
  /** Null until the first member joins. Records store null as "". */
  protocolType: string | null = null;
  protocolName: string | null = null;
  leaderId: string | null = null;
  stateSinceMs: number | undefined;
  members = new Map<string, ClassicMember>();
  /** Member ids by groupInstanceId. */
  staticMembers = new Map<string, string>();
  /** Member ids returned with MEMBER_ID_REQUIRED whose clients have not rejoined yet. */
  readonly pendingMembers = new Set<string>();
  /** Members that have not sent SyncGroup in this generation. */
  readonly pendingSyncs = new Set<string>();
  /** True during the first rebalance of an empty group, which waits for more members. */
  isInitialRebalance = false;
  /** True if a member has joined since the initial rebalance delay was last extended. */
  newMemberAdded = false;
  /** True while the group's latest record is the one that downgraded it from a consumer group. */
  isDowngraded = false;
  #state: ClassicGroupState = "Empty";
  /** The generation at the last invariant check. */
  #checkedGenerationId = 0;
  #subscribedTopics: ReadonlySet<string> | undefined;

  constructor(groupId: string) {
    this.groupId = groupId;
  }

  get state(): ClassicGroupState {
    return this.#state;
  }

  transitionTo(state: ClassicGroupState, sinceMs: number | undefined): void {
    const allowed: readonly string[] = classicPreviousStates[state];
    const { groupId } = this;
    assert(allowed.includes(this.#state), `${groupId} cannot go from ${this.#state} to ${state}`);
    this.#state = state;
    this.stateSinceMs = sinceMs;
    if (state !== "PreparingRebalance") this.isInitialRebalance = false;
    this.#subscribedTopics = this.usesConsumerProtocol
      ? subscribedTopicsOf(this.members.values(), this.protocolName)
      : undefined;
  }

  /** Asserts the invariants above. */
  assertInvariants(): void {
    const { groupId, generationId, leaderId, members, staticMembers } = this;
    assert(
      generationId >= this.#checkedGenerationId,
      `${groupId}: generation ${generationId} follows ${this.#checkedGenerationId}`,
    );
    this.#checkedGenerationId = generationId;

    const needsLeader = this.#state === "CompletingRebalance" || this.#state === "Stable";
    const hasLeader = leaderId !== null && members.has(leaderId);
    assert(!needsLeader || hasLeader, `${groupId}: its leader ${leaderId} is not a member`);

    let staticCount = 0;
    for (const { groupInstanceId, memberId } of members.values()) {
      if (groupInstanceId === null) continue;
      staticCount += 1;
      const isIndexed = staticMembers.get(groupInstanceId) === memberId;
      assert(isIndexed, `${groupId}: ${groupInstanceId} does not lead to its member ${memberId}`);
    }
    assert(
      staticCount === staticMembers.size,
      `${groupId}: ${staticMembers.size} instance ids for ${staticCount} static members`,
    );
  }

  get usesConsumerProtocol(): boolean {
    return this.protocolType === "consumer";
  }

  /** Undefined if the protocol type is not "consumer" or a subscription cannot be parsed. */
  get subscribedTopics(): ReadonlySet<string> | undefined {
    return this.#subscribedTopics;
  }

  isSubscribedTo(topic: string): boolean {
    if (this.members.size === 0 || !this.usesConsumerProtocol) return false;
    return this.#subscribedTopics?.has(topic) ?? true;
  }

  get rebalanceTimeoutMs(): number {
    let longest = 0;
    for (const { rebalanceTimeoutMs } of this.members.values()) {
      longest = Math.max(longest, rebalanceTimeoutMs);
    }
    return longest;
  }

  get joiningCount(): number {
    let count = 0;
    for (const { awaitingJoin } of this.members.values())
      if (awaitingJoin !== undefined) count += 1;
    return count;
  }

  get allHaveJoined(): boolean {
    return this.pendingMembers.size === 0 && this.joiningCount === this.members.size;
  }

  /** Returns whether a member with these protocols is compatible with the current members. */
  supports(protocolType: string, protocols: readonly ClassicProtocol[]): boolean {
    if (this.#state === "Empty") return protocolType !== "" && protocols.length > 0;
    return (
      protocolType === this.protocolType && protocols.some(({ name }) => this.allSupport(name))
    );
  }

  allSupport(protocol: string): boolean {
    for (const { protocols } of this.members.values()) {
      if (!protocols.some(({ name }) => name === protocol)) return false;
    }
    return true;
  }

  add(member: ClassicMember): void {
    const { memberId, groupInstanceId } = member;
    this.members.set(memberId, member);
    if (groupInstanceId !== null) this.staticMembers.set(groupInstanceId, memberId);
    this.pendingMembers.delete(memberId);
    this.leaderId ??= memberId;
  }

  /**
   * Removes a member or a pending member id. If it was the leader, the oldest remaining member
   * becomes the leader.
   */
  remove(memberId: string): void {
    const member = this.members.get(memberId);
    if (member !== undefined && member.groupInstanceId !== null) {
      this.staticMembers.delete(member.groupInstanceId);
    }
    this.members.delete(memberId);
    this.pendingMembers.delete(memberId);
    this.pendingSyncs.delete(memberId);
    if (this.leaderId === memberId) this.leaderId = this.members.keys().next().value ?? null;
  }
}

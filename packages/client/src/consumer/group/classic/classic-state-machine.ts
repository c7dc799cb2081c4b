/**
 * The state machine of a classic group member. It performs no I/O: the caller runs each step and
 * reports the result.
 *
 *              .---------------- error response, or the group rebalances --------------.
 *              v                                                                       |
 *   start --> revoke (eager: all; cooperative: unsubscribed topics)                    |
 *              |                                                                       |
 *              '--> join --> sync --> revoke moved partitions --> assign new ones --> wait
 *                                            |                                         ^
 *                                            '-- cooperative: rejoin, so that others --'
 *                                                can get the revoked partitions
 *
 * Partitions are lost, not revoked, when the coordinator no longer knows the member or its
 * generation. Other members may already own them, so their offsets cannot be committed.
 */
import type { ErrorName } from "@naru/protocol";
import type { TopicPartition } from "../../topic-partition.ts";
import { OwnedPartitions } from "../owned-partitions.ts";
import { coordinatorError } from "../coordinator-errors.ts";

export type ClassicStep =
  | { readonly kind: "join" | "sync" | "wait" | "leave" }
  | {
      readonly kind: "revoke" | "lose" | "assign";
      readonly partitions: readonly TopicPartition[];
    }
  | { readonly kind: "fail"; readonly error: Error };

export interface ClassicStateMachineOptions {
  readonly groupId: string;
  /** KIP-429: the member keeps its partitions while the group rebalances. */
  readonly isCooperative: boolean;
  /** The id for the first join. Default: none, so the coordinator assigns one. */
  readonly memberId?: string | undefined;
}

/** The last assignment that was applied. */
export interface LastAssignment {
  readonly partitions: readonly TopicPartition[];
  readonly generationId: number;
}

export class ClassicStateMachine {
  readonly #groupId: string;
  readonly #isCooperative: boolean;
  readonly #owned = new OwnedPartitions();
  #topics: ReadonlySet<string> = new Set();
  #memberId: string;
  #generationId = -1;
  #phase: "apart" | "joining" | "joined" | "synced" = "apart";
  /** The reason for a pending join or rejoin. */
  #joinReason: string | undefined;
  #target: readonly TopicPartition[] | undefined;
  #lastAssignment: LastAssignment = { partitions: [], generationId: -1 };
  /**
   * The coordinator persists a static member's new id only with its first assignment. If the
   * coordinator fails over before that, it has the old id and wrongly fences the new one.
   */
  #mayBeFencedByItself = true;
  #hasRevoked = false;
  #isLost = false;
  #isLeaving = false;
  #error: Error | undefined;

  constructor({ groupId, isCooperative, memberId = "" }: ClassicStateMachineOptions) {
    this.#memberId = memberId;
    this.#groupId = groupId;
    this.#isCooperative = isCooperative;
  }

  get memberId(): string {
    return this.#memberId;
  }

  /** -1 while the member belongs to no generation. */
  get generationId(): number {
    return this.#generationId;
  }

  /** Whether JoinGroup has succeeded, and SyncGroup must follow. */
  get isJoined(): boolean {
    return this.#phase === "joined";
  }

  get topics(): readonly string[] {
    return [...this.#topics];
  }

  get owned(): readonly TopicPartition[] {
    return this.#owned.all;
  }

  owns(partitions: readonly TopicPartition[]): boolean {
    return partitions.every((each) => this.#owned.has(each));
  }

  get lastAssignment(): LastAssignment {
    return this.#lastAssignment;
  }

  get joinReason(): string {
    return this.#joinReason ?? "";
  }

  /**
   * Whether heartbeats are required. A pending JoinGroup keeps the session alive without them, but
   * only they show a member that it still owns the partitions that it has kept.
   */
  get needsHeartbeats(): boolean {
    return this.#generationId >= 0 && (this.#phase !== "joining" || this.#owned.size > 0);
  }

  /** Allows the member to join, once its topics are known. */
  start(): void {
    if (this.#phase === "apart" && !this.#isLeaving) this.#joinReason ??= "";
  }

  /** Returns whether the topics changed. */
  subscribe(topics: readonly string[]): boolean {
    const isSame = topics.length === this.#topics.size && topics.every((t) => this.#topics.has(t));
    this.#topics = new Set(topics);
    if (!isSame && this.#phase !== "apart") this.rejoin("the topics of the subscription changed");
    return !isSame;
  }

  rejoin(reason: string): void {
    this.#joinReason ??= reason;
  }

  leave(): void {
    this.#isLeaving = true;
  }

  next(): ClassicStep {
    if (this.#isLost && this.#owned.size > 0) return { kind: "lose", partitions: this.owned };
    if (this.#error !== undefined) return { kind: "fail", error: this.#error };
    if (this.#isLeaving) {
      return this.#owned.size > 0 ? this.#revoke(this.owned) : { kind: "leave" };
    }
    if (this.#target !== undefined) return this.#reconcile(this.#target);
    if (this.#phase === "joined") return { kind: "sync" };
    if (this.#joinReason === undefined) return { kind: "wait" };
    const revoked = this.#isCooperative
      ? this.owned.filter(({ topic }) => !this.#topics.has(topic))
      : this.owned;
    return revoked.length > 0 ? this.#revoke(revoked) : { kind: "join" };
  }

  /** Records that JoinGroup is being sent. Any later reason to rejoin requires another one. */
  onJoinSent(): void {
    this.#phase = "joining";
    this.#joinReason = undefined;
    this.#isLost = false;
  }

  onJoined(membership: { readonly memberId: string; readonly generationId: number }): void {
    this.#memberId = membership.memberId;
    this.#generationId = membership.generationId;
    this.#phase = "joined";
  }

  /** Records the assignment from a SyncGroup response. */
  onSynced(assignment: readonly TopicPartition[]): void {
    // A heartbeat error ended the membership while SyncGroup was in flight.
    if (this.#phase !== "joined") return;
    this.#phase = "synced";
    this.#mayBeFencedByItself = false;
    this.#target = assignment;
    this.#hasRevoked = false;
  }

  /** Records that the owner has handled a step. */
  onStepDone({ kind, partitions }: Extract<ClassicStep, { readonly partitions: unknown }>): void {
    if (kind !== "assign") {
      this.#owned.remove(partitions);
      if (kind === "revoke") this.#hasRevoked = true;
      return;
    }
    this.#owned.add(partitions);
    this.#target = undefined;
    this.#lastAssignment = { partitions: this.owned, generationId: this.#generationId };
    if (this.#hasRevoked) this.rejoin("partitions were revoked for reassignment to other members");
  }

  /** Records a fatal error. */
  onFatalError(error: Error): void {
    this.#error = error;
    this.#isLost = true;
    this.#forgetGeneration();
  }

  /** Resets the state after the member has left or failed. */
  reset(): void {
    this.#memberId = "";
    this.#mayBeFencedByItself = true;
    this.#error = undefined;
    this.#joinReason = undefined;
    this.#isLeaving = false;
    this.#isLost = false;
    this.#owned.remove(this.owned);
    this.#forgetGeneration();
  }

  /** Handles a JoinGroup error. `memberId` is the id assigned with MEMBER_ID_REQUIRED. */
  onJoinError(error: ErrorName, memberId: string): void {
    this.#phase = "apart";
    if (error === "MEMBER_ID_REQUIRED") this.#memberId = memberId;
    this.#onRejected(error);
  }

  /** Handles a SyncGroup error. A failed sync does not itself revoke the owned partitions. */
  onSyncError(error: ErrorName): void {
    if (this.#phase === "joined") this.#phase = "apart";
    this.#onRejected(error);
  }

  /** Handles the error of a heartbeat that was sent in `generationId`. */
  onHeartbeatError(error: ErrorName, generationId: number): void {
    // A pending JoinGroup will return the same error, and errors of older generations are stale.
    if (this.#phase === "joining" || generationId !== this.#generationId) return;
    this.#onRejected(error);
  }

  /** Handles a commit error, which can also show that the membership has ended. */
  onCommitError(error: ErrorName, generationId: number): void {
    if (MEMBERSHIP_ENDED.has(error)) this.onHeartbeatError(error, generationId);
  }

  #onRejected(error: ErrorName): void {
    if (error === "FENCED_INSTANCE_ID" && this.#mayBeFencedByItself) {
      this.#mayBeFencedByItself = false;
      this.#memberId = "";
      this.#lose("the coordinator does not know the new id of this static member");
      return;
    }
    switch (error) {
      case "MEMBER_ID_REQUIRED":
        this.rejoin("the coordinator assigned a member id");
        return;
      case "REBALANCE_IN_PROGRESS":
        this.rejoin("the group is rebalancing");
        return;
      case "ILLEGAL_GENERATION":
        this.#lose("the group started a new generation without this member");
        return;
      case "UNKNOWN_MEMBER_ID":
        this.#memberId = "";
        this.#mayBeFencedByItself = true;
        this.#lose("the group had removed this member");
        return;
      default:
        this.onFatalError(coordinatorError(this.#groupId, error));
    }
  }

  #revoke(partitions: readonly TopicPartition[]): ClassicStep {
    return { kind: "revoke", partitions };
  }

  #reconcile(target: readonly TopicPartition[]): ClassicStep {
    const revoked = this.#owned.without(target);
    if (revoked.length > 0) return this.#revoke(revoked);
    return { kind: "assign", partitions: target.filter((each) => !this.#owned.has(each)) };
  }

  #lose(reason: string): void {
    this.#isLost = true;
    this.#forgetGeneration();
    this.rejoin(reason);
  }

  #forgetGeneration(): void {
    this.#generationId = -1;
    this.#phase = "apart";
    this.#target = undefined;
  }
}

const MEMBERSHIP_ENDED: ReadonlySet<ErrorName> = new Set([
  "ILLEGAL_GENERATION",
  "UNKNOWN_MEMBER_ID",
  "FENCED_INSTANCE_ID",
]);

/**
 * What a member of a classic group does next. No I/O: whoever holds these rules takes one step
 * after the other, and says how it went.
 *
 *              .------------------ refused, or the group rebalances ------------------.
 *              v                                                                      |
 *   start --> revoke (eager: all; cooperative: topics no longer read)                 |
 *              |                                                                      |
 *              '--> join --> sync --> revoke what went to others --> assign what is new --> wait
 *                                            |                                         ^
 *                                            '-- cooperative: join again, for others --'
 *                                                may have what was revoked
 *
 * Partitions are lost, not revoked, when the coordinator no longer knows the member or its
 * generation: others may have them already, and offsets cannot be committed.
 */
import type { ErrorName } from "@naru/protocol";
import type { TopicPartition } from "../../topic-partition.ts";
import { OwnedPartitions } from "../owned-partitions.ts";
import { fatalCoordinatorError } from "../coordinator-errors.ts";

export type ClassicStep =
  | { readonly kind: "join" | "sync" | "wait" | "leave" }
  | {
      readonly kind: "revoke" | "lose" | "assign";
      readonly partitions: readonly TopicPartition[];
    }
  | { readonly kind: "fail"; readonly error: Error };

export interface ClassicRulesOptions {
  readonly groupId: string;
  /** KIP-429: the member keeps its partitions while the group rebalances. */
  readonly isCooperative: boolean;
}

/** The last assignment that was taken over. */
export interface LastAssignment {
  readonly partitions: readonly TopicPartition[];
  readonly generationId: number;
}

export class ClassicRules {
  readonly #groupId: string;
  readonly #isCooperative: boolean;
  readonly #owned = new OwnedPartitions();
  #topics: ReadonlySet<string> = new Set();
  #memberId = "";
  #generationId = -1;
  #phase: "apart" | "joining" | "joined" | "synced" = "apart";
  /** Why the member has to join, or to join again. */
  #joinReason: string | undefined;
  #target: readonly TopicPartition[] | undefined;
  #last: LastAssignment = { partitions: [], generationId: -1 };
  /**
   * A static member's new id is in the coordinator's log only when it has an assignment. Until then
   * the next coordinator knows the old id, and fences the new one although nobody else is there.
   */
  #mayBeFencedByItself = true;
  #hasRevoked = false;
  #isLost = false;
  #isLeaving = false;
  #error: Error | undefined;

  constructor({ groupId, isCooperative }: ClassicRulesOptions) {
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
    return this.#last;
  }

  get joinReason(): string {
    return this.#joinReason ?? "";
  }

  /** The coordinator waits for heartbeats. While a JoinGroup is open that one counts. */
  get needsHeartbeats(): boolean {
    return this.#generationId >= 0 && this.#phase !== "joining";
  }

  /** The topics are known: the member may join. */
  start(): void {
    if (this.#phase === "apart" && !this.#isLeaving) this.#joinReason ??= "";
  }

  /** Returns whether the topics are others than before. */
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
    if (this.#target !== undefined) return this.#takeOver(this.#target);
    if (this.#phase === "joined") return { kind: "sync" };
    if (this.#joinReason === undefined) return { kind: "wait" };
    const going = this.#isCooperative
      ? this.owned.filter(({ topic }) => !this.#topics.has(topic))
      : this.owned;
    return going.length > 0 ? this.#revoke(going) : { kind: "join" };
  }

  /** JoinGroup is sent: whatever asks for a rebalance from now on needs another one. */
  joining(): void {
    this.#phase = "joining";
    this.#joinReason = undefined;
    this.#isLost = false;
  }

  joined(membership: { readonly memberId: string; readonly generationId: number }): void {
    this.#memberId = membership.memberId;
    this.#generationId = membership.generationId;
    this.#phase = "joined";
  }

  /** SyncGroup brought what the member is to read. */
  synced(assignment: readonly TopicPartition[]): void {
    // A heartbeat has said meanwhile that the membership is over.
    if (this.#phase !== "joined") return;
    this.#phase = "synced";
    this.#mayBeFencedByItself = false;
    this.#target = assignment;
    this.#hasRevoked = false;
  }

  /** The owner has handled a step of this kind. */
  done({ kind, partitions }: Extract<ClassicStep, { readonly partitions: unknown }>): void {
    if (kind !== "assign") {
      this.#owned.remove(partitions);
      if (kind === "revoke") this.#hasRevoked = true;
      return;
    }
    this.#owned.add(partitions);
    this.#target = undefined;
    this.#last = { partitions: this.owned, generationId: this.#generationId };
    if (this.#hasRevoked) this.rejoin("partitions were revoked for reassignment to other members");
  }

  /** No retry mends this. */
  failed(error: Error): void {
    this.#error = error;
    this.#isLost = true;
    this.#forgetGeneration();
  }

  /** The member has left, or failed: it is as before the start. */
  ended(): void {
    this.#memberId = "";
    this.#mayBeFencedByItself = true;
    this.#error = undefined;
    this.#joinReason = undefined;
    this.#isLeaving = false;
    this.#isLost = false;
    this.#owned.remove(this.owned);
    this.#forgetGeneration();
  }

  /** JoinGroup was refused; `memberId` is what the member got with MEMBER_ID_REQUIRED. */
  joinRefused(error: ErrorName, memberId: string): void {
    this.#phase = "apart";
    if (error === "MEMBER_ID_REQUIRED") this.#memberId = memberId;
    this.#refused(error);
  }

  /** The partitions stay: nobody has got others in this generation. */
  syncRefused(error: ErrorName): void {
    if (this.#phase === "joined") this.#phase = "apart";
    this.#refused(error);
  }

  /** What the coordinator answered to a heartbeat of `generationId`. */
  heartbeatRefused(error: ErrorName, generationId: number): void {
    // An open JoinGroup will say the same; an earlier generation says nothing of this one.
    if (this.#phase === "joining" || generationId !== this.#generationId) return;
    this.#refused(error);
  }

  /** A commit tells of the membership, too, when that has ended. */
  commitRefused(error: ErrorName, generationId: number): void {
    if (MEMBERSHIP_ENDED.has(error)) this.heartbeatRefused(error, generationId);
  }

  #refused(error: ErrorName): void {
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
        this.failed(fatalCoordinatorError(this.#groupId, error));
    }
  }

  #revoke(partitions: readonly TopicPartition[]): ClassicStep {
    return { kind: "revoke", partitions };
  }

  #takeOver(target: readonly TopicPartition[]): ClassicStep {
    const gone = this.#owned.without(target);
    if (gone.length > 0) return this.#revoke(gone);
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

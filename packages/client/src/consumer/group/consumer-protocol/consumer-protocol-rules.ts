/**
 * What a member of a consumer group (KIP-848) does next, and what its heartbeats say. No I/O.
 *
 *   unsubscribed --start--> joining --answer--> reconciling --owner is done--> acknowledging
 *                             ^                   |     ^                          |
 *                             |                   |     '--- new assignment ---.   | heartbeat
 *                             |                   v                            |   v
 *                           fenced <-- the coordinator knows it no more ----- stable
 *
 * The coordinator gives a partition to nobody before its old owner has said that it is free: a
 * heartbeat names what the member owns only when revocation and assignment are over. Fields that
 * the coordinator has heard already are left out.
 */
import { groupBy } from "@naru/runtime";
import type { ErrorName } from "@naru/protocol";
import type {
  ConsumerGroupHeartbeatRequestDraft,
  ConsumerGroupHeartbeatResponse,
} from "@naru/protocol/messages/consumer-group-heartbeat";
import type { TopicPartition } from "../../topic-partition.ts";
import { OwnedPartitions } from "../owned-partitions.ts";
import { refusalOf, tooNewFor } from "../refusal.ts";

/** A partition that the coordinator gave to this member. */
export interface GivenPartition extends TopicPartition {
  readonly topicId: string;
}

export type CoordinatedStep =
  | { readonly kind: "wait" | "leave" }
  | {
      readonly kind: "revoke" | "lose" | "assign";
      readonly partitions: readonly GivenPartition[];
    }
  | { readonly kind: "fail"; readonly error: Error };

export interface CoordinatedRulesOptions {
  readonly groupId: string;
  readonly memberId: string;
  readonly instanceId: string | null;
  readonly rackId: string | null;
  readonly rebalanceTimeoutMs: number;
  readonly serverAssignor: string | null;
  /** undefined while the cluster has not told of the topic. */
  readonly nameOf: (topicId: string) => string | undefined;
}

/** What is read: names, or an expression that the broker matches. */
export interface HeartbeatSubscription {
  readonly names: readonly string[];
  readonly pattern: string | null;
}

/** The epochs with which a member leaves; a static one may keep its place. */
export const LEAVE_EPOCH = -1;
export const LEAVE_FOR_A_WHILE_EPOCH = -2;

/** What the coordinator has heard. */
interface Told {
  readonly subscription: string;
  readonly owned: string;
  readonly takenCount: number;
}

export class CoordinatedRules {
  readonly #options: CoordinatedRulesOptions;
  readonly #owned = new OwnedPartitions<GivenPartition>();
  #subscription: HeartbeatSubscription = { names: [], pattern: null };
  #noPattern: "" | null = null;
  /** No answer has told yet what the subscription brings. */
  #isUnsettled = false;
  /** When the first one came that did not. */
  #firstAnswerMs: number | undefined;
  /** The owner waits to hear of an assignment, though it may be the same. */
  #isAwaited = false;
  #memberEpoch = 0;
  /** Topic ids with partitions. */
  #target: ConsumerGroupHeartbeatResponse["assignment"] = null;
  /** The target has been handed over, but for topics whose names are not known yet. */
  #isTakenOver = false;
  /** Assignments that were taken over. */
  #takenCount = 0;
  #told: Told | undefined;
  #isStarted = false;
  #isLost = false;
  #isLeaving = false;
  #error: Error | undefined;

  constructor(options: CoordinatedRulesOptions) {
    this.#options = options;
  }

  get memberEpoch(): number {
    return this.#memberEpoch;
  }

  get owned(): readonly GivenPartition[] {
    return this.#owned.all;
  }

  /** Whether a heartbeat is wanted now: there is something to say, or to hear. */
  get hasNews(): boolean {
    const picture = this.#picture();
    if (!this.needsHeartbeats) return false;
    return this.#told?.subscription !== picture.subscription || !this.#isOwnedTold(picture);
  }

  /** A fenced member is silent until its owner knows that the partitions are lost. */
  get needsHeartbeats(): boolean {
    return this.#isStarted && !this.#isLost && this.#error === undefined;
  }

  /** The next answer may bring an assignment: it is asked for soon. */
  get isAwaitingAssignment(): boolean {
    return this.#isUnsettled;
  }

  /** Topics were given whose names are not known yet. */
  get hasUnnamed(): boolean {
    const topics = this.#target?.topicPartitions ?? [];
    return topics.some(({ topicId }) => this.#options.nameOf(topicId) === undefined);
  }

  owns(partitions: readonly TopicPartition[]): boolean {
    return partitions.every(({ topic, partition }) =>
      this.owned.some((each) => each.topic === topic && each.partition === partition),
    );
  }

  /** Returns whether it is another one than before: then an assignment follows, be it the same. */
  subscribe(subscription: HeartbeatSubscription): boolean {
    const isNews = JSON.stringify(subscription) !== JSON.stringify(this.#subscription);
    if (isNews) {
      this.#isUnsettled = true;
      this.#firstAnswerMs = undefined;
    }
    // An empty expression takes an earlier one back.
    this.#noPattern = this.#subscription.pattern === null ? this.#noPattern : "";
    this.#subscription = subscription;
    return isNews;
  }

  start(): void {
    if (!this.#isLeaving) this.#isStarted = true;
  }

  leave(): void {
    this.#isLeaving = true;
  }

  next(): CoordinatedStep {
    if (this.#isLost) return { kind: "lose", partitions: this.owned };
    if (this.#error !== undefined) return { kind: "fail", error: this.#error };
    if (this.#isLeaving) {
      const partitions = this.owned;
      return partitions.length > 0 ? { kind: "revoke", partitions } : { kind: "leave" };
    }
    if (this.#target === null) return { kind: "wait" };
    const target = this.#named(this.#target);
    const gone = this.#owned.without(target);
    if (gone.length > 0) return { kind: "revoke", partitions: gone };
    const added = target.filter((each) => !this.#owned.has(each));
    const isNews = added.length > 0 || this.#isAwaited || !this.#isTakenOver;
    if (!isNews || (added.length === 0 && this.#mayKnowMoreSoon)) return { kind: "wait" };
    this.#isAwaited = false;
    return { kind: "assign", partitions: added };
  }

  /** The owner has handled a step of this kind. */
  done({ kind, partitions }: Extract<CoordinatedStep, { readonly partitions: unknown }>): void {
    if (kind === "assign") {
      this.#owned.add(partitions);
      this.#isTakenOver = true;
      this.#takenCount += 1;
      return;
    }
    this.#owned.remove(partitions);
    if (kind === "lose") this.#isLost = false;
  }

  /** What the next heartbeat says; `answered` wants the picture back that it is of. */
  heartbeat(): { readonly request: ConsumerGroupHeartbeatRequestDraft; readonly picture: Told } {
    const { groupId, memberId, instanceId, ...options } = this.#options;
    const { rackId, rebalanceTimeoutMs, serverAssignor } = options;
    const picture = this.#picture();
    const { names, pattern } = this.#subscription;
    const subscribed = {
      subscribedTopicNames: names,
      subscribedTopicRegex: pattern ?? this.#noPattern,
    };
    return {
      picture,
      request: {
        groupId,
        memberId,
        memberEpoch: this.#memberEpoch,
        instanceId,
        ...(this.#told === undefined ? { rackId, rebalanceTimeoutMs, serverAssignor } : {}),
        ...(picture.subscription === this.#told?.subscription ? {} : subscribed),
        ...(this.#isOwnedTold(picture) ? {} : { topicPartitions: this.#byTopic() }),
      },
    };
  }

  answered(response: ConsumerGroupHeartbeatResponse, picture: Told, nowMs: number): void {
    if (this.#isUnsettled && picture.subscription === JSON.stringify(this.#subscription)) {
      this.#settle(response, nowMs);
    }
    this.#told = picture;
    this.#memberEpoch = response.memberEpoch;
    if (response.assignment === null) return;
    this.#target = response.assignment;
    this.#isTakenOver = false;
  }

  /** Whether this answer, or the time that is over, says what a new subscription brings. */
  #settle({ memberEpoch, assignment }: ConsumerGroupHeartbeatResponse, nowMs: number): void {
    this.#firstAnswerMs ??= nowMs;
    const isJoined = this.#memberEpoch > 0 || (assignment?.topicPartitions.length ?? 0) > 0;
    const isNews = isJoined && memberEpoch > this.#memberEpoch;
    if (!isNews && nowMs - this.#firstAnswerMs < SETTLING_MS) return;
    this.#isUnsettled = false;
    this.#isAwaited = true;
  }

  /** No answer came: the next heartbeat says everything again. */
  unanswered(): void {
    this.#told = undefined;
  }

  refused(error: ErrorName, memberEpoch: number): void {
    // The answer to a request of an earlier epoch says nothing of this one.
    if (memberEpoch !== this.#memberEpoch) return;
    if (FENCED.has(error)) this.#forget();
    else this.failed(refusalOf(this.#options.groupId, error));
  }

  /** No retry mends this. */
  failed(error: Error & { readonly code?: string }): void {
    this.#forget();
    const isTooNew = error.code === "UNSUPPORTED_VERSION";
    this.#error = isTooNew ? tooNewFor(this.#options.groupId, error) : error;
  }

  /** The member has left, or failed: it is as before the start. */
  ended(): void {
    this.#forget();
    this.#owned.remove(this.owned);
    this.#isLost = false;
    this.#isStarted = false;
    this.#isLeaving = false;
    this.#error = undefined;
  }

  #forget(): void {
    // The owner may be busy with an assignment: that is lost, too, when it is done.
    this.#isLost ||= this.#memberEpoch > 0;
    this.#memberEpoch = 0;
    this.#target = null;
    this.#told = undefined;
  }

  #named(target: NonNullable<ConsumerGroupHeartbeatResponse["assignment"]>): GivenPartition[] {
    return target.topicPartitions.flatMap(({ topicId, partitions }) => {
      const topic = this.#options.nameOf(topicId);
      if (topic === undefined) return [];
      return partitions.map((partition) => ({ topic, topicId, partition }));
    });
  }

  /**
   * Whether "nothing" may be wrong: for a topic that was just created, and that the coordinator or
   * this client does not know yet. Whoever began at the log's end later would miss records.
   */
  get #mayKnowMoreSoon(): boolean {
    const hasNothing = this.#owned.size === 0 && this.#told?.owned === NOTHING;
    return hasNothing && (this.#isUnsettled || this.hasUnnamed);
  }

  /** While an assignment is taken over, what was owned before is still what is told. */
  #picture(): Told {
    const isBusy = this.#target !== null && !this.#isTakenOver;
    const owned = JSON.stringify(this.#byTopic());
    return {
      subscription: JSON.stringify(this.#subscription),
      owned: isBusy ? (this.#told?.owned ?? owned) : owned,
      takenCount: this.#takenCount,
    };
  }

  /**
   * Each assignment is acknowledged, also one that changes nothing here. Partitions of a deleted
   * topic may be given back before the coordinator asks for them, and it waits to hear of that.
   */
  #isOwnedTold({ owned, takenCount }: Told): boolean {
    return this.#told?.owned === owned && this.#told.takenCount === takenCount;
  }

  #byTopic(): { topicId: string; partitions: number[] }[] {
    const topics = groupBy(this.owned, ({ topicId }) => topicId);
    return Array.from(topics, ([topicId, found]) => ({
      topicId,
      partitions: found.map(({ partition }) => partition),
    }));
  }
}

/** What a member says that owns nothing. */
const NOTHING = JSON.stringify([]);
/**
 * How long a coordinator may put off an assignment: for `group.consumer.assignment.interval.ms`
 * (1,000), and a heartbeat. It does not say whether a subscription changes anything.
 */
const SETTLING_MS = 2_000;
/** The group went on without the member; it joins again. */
const FENCED: ReadonlySet<ErrorName> = new Set(["FENCED_MEMBER_EPOCH", "UNKNOWN_MEMBER_ID"]);

import type { ErrorName } from "@naru/protocol";
import { toError, type Clock, type Timer } from "@naru/runtime";
import type { Cluster } from "../cluster/cluster.ts";
import { diagnostics, type RebalanceMessage } from "../diagnostics.ts";
import type { Topic } from "../serdes/topic.ts";
import type { ConsumerOptions } from "./consumer-options.ts";
import type { ConsumerSettings } from "./consumer-settings.ts";
import type { TopicPartition } from "./topic-partition.ts";
import { fetchCommitted, type CommittedOffset } from "./group/committed-offsets.ts";
import type {
  GroupMember,
  GroupMetadata,
  LeaveOptions,
  PartitionOwner,
  Subscription,
} from "./group/group-member.ts";
import { memberFor } from "./group/create-member.ts";
import { OffsetCommits } from "./offset-commits.ts";
import { Reading } from "./assignment-reader.ts";

type Callbacks = Pick<
  ConsumerOptions,
  "onPartitionsAssigned" | "onPartitionsRevoked" | "onPartitionsLost"
>;

const rebalances = diagnostics["naru:client:rebalance"];
const kinds: Readonly<Record<keyof Callbacks, RebalanceMessage["kind"]>> = {
  onPartitionsAssigned: "assigned",
  onPartitionsRevoked: "revoked",
  onPartitionsLost: "lost",
};

export interface MembershipOptions {
  readonly cluster: Cluster;
  readonly settings: ConsumerSettings;
  readonly callbacks: Callbacks;
  readonly serdesOf: (topic: string) => Topic | undefined;
}

/**
 * Stands between the group and the user's loop: partitions come and go; those that go wait until
 * nothing of them is in hand and their offsets are committed.
 */
export class Membership implements PartitionOwner {
  readonly reading: Reading;
  readonly commits: OffsetCommits;
  readonly #options: MembershipOptions;
  readonly #member: GroupMember;
  #isAssigned = false;
  #isStarted = false;
  #topicNames: readonly string[] = [];
  /** What decides what is read: the group by a subscription, or `assign`. */
  #choice: "subscribe" | "assign" | undefined;
  /** When the last request left that the coordinator took as this member's. */
  #confirmedMs = Number.NEGATIVE_INFINITY;
  #polledMs = 0;
  #pollTimer: Timer | undefined;
  /** The member leaves because nobody polled. It joins again when that is over. */
  #isLeavingLate = false;
  /** Resolves when the group was left for good. */
  #left: Promise<void> | undefined;

  constructor(options: MembershipOptions) {
    const { cluster, settings } = options;
    this.#options = options;
    this.reading = new Reading({
      cluster,
      settings,
      serdesOf: options.serdesOf,
      committed: (partitions) => this.committed(partitions),
    });
    this.#member = memberFor(cluster, settings, this);
    this.commits = new OffsetCommits({
      cluster,
      settings,
      member: this.#member,
      partitions: () => this.reading.assignment.partitions,
    });
  }

  get metadata(): GroupMetadata {
    return this.#member.metadata;
  }

  /** Whether an assignment stands, be it empty: none does while the group rebalances. */
  get isAssigned(): boolean {
    return this.#isAssigned;
  }

  get isAssignedManually(): boolean {
    return this.#choice === "assign";
  }

  /** The topics that were subscribed to by name. */
  get topicNames(): readonly string[] {
    return this.#topicNames;
  }

  get hasSession(): boolean {
    const endMs = this.#confirmedMs + this.#options.settings.sessionTimeoutMs;
    return this.metadata.generationId >= 0 && this.#clock.monotonicMs() < endMs;
  }

  subscribe(subscription: Subscription): void {
    const { groupId, groupProtocol } = this.#options.settings;
    if (subscription.kind === "pattern" && (groupId === null || groupProtocol === "classic")) {
      throw new TypeError(
        "{ pattern } is matched by the broker, so it requires a groupId and groupProtocol " +
          "consumer. Otherwise, use a RegExp.",
      );
    }
    this.#choose("subscribe");
    this.#topicNames = subscription.kind === "topics" ? subscription.topics : [];
    if (this.#member.subscribe(subscription)) this.#isAssigned = false;
  }

  async assign(partitions: readonly TopicPartition[]): Promise<void> {
    this.#choose("assign");
    const { cluster, settings } = this.#options;
    await cluster.updates.update(
      partitions.map(({ topic }) => topic),
      { allowAutoTopicCreation: settings.allowAutoCreateTopics },
    );
    this.#isStarted = true;
    this.#isAssigned = true;
    const kept = new Set(partitions.map(({ topic, partition }) => `${topic}-${partition}`));
    const gone = [...this.reading.assignment.partitions].filter(({ name }) => !kept.has(name));
    await this.commits.beforeLeaving(gone);
    this.reading.assignment.remove(gone);
    this.reading.add(partitions);
    this.reading.changed();
  }

  async unsubscribe(): Promise<void> {
    await this.#member.leave({ timeoutMs: LEAVE_MS, reason: "the consumer unsubscribed" });
    const partitions = [...this.reading.assignment.partitions];
    // Those of a group were committed when they were given back.
    if (this.#choice === "assign") await this.commits.beforeLeaving(partitions);
    this.reading.assignment.remove(partitions);
    this.reading.assignment.forgetRevoked();
    this.#topicNames = [];
    this.#pollTimer?.cancel();
    this.#isStarted = false;
    this.#isAssigned = false;
    this.#choice = undefined;
  }

  /** The user asks for records: joins the group the first time, and again after it was left. */
  polled(): void {
    if (this.#left !== undefined) return;
    this.#polledMs = this.#clock.monotonicMs();
    const { updates } = this.#options.cluster;
    // Who asks again after a refusal wants to know whether it still stands.
    if (updates.refusal !== undefined) void updates.update();
    if (this.#isStarted || this.#isLeavingLate) return;
    if (this.#choice === undefined) {
      this.reading.fail(
        new TypeError(
          "this consumer has no subscription or assignment. Call subscribe or assign first.",
        ),
      );
      return;
    }
    this.#isStarted = true;
    this.#member.start();
    if (this.#options.settings.groupId !== null) this.#watchPolls();
  }

  committed(partitions: readonly TopicPartition[]): Promise<readonly CommittedOffset[]> {
    const { cluster, settings } = this.#options;
    return fetchCommitted(cluster, settings, partitions);
  }

  enforceRebalance(reason?: string): void {
    this.#member.enforceRebalance(reason);
  }

  async partitionsAssigned(partitions: readonly TopicPartition[]): Promise<void> {
    this.#isAssigned = true;
    const added = this.reading.add(partitions);
    // Whatever the callback seeks or pauses has effect before the first record.
    for (const partition of added) partition.isRevoked = true;
    await this.#call("onPartitionsAssigned", partitions);
    for (const partition of added) partition.isRevoked = false;
    this.reading.changed();
  }

  async partitionsRevoked(partitions: readonly TopicPartition[]): Promise<void> {
    this.#isAssigned = false;
    const { assignment } = this.reading;
    const revoked = partitions.flatMap((each) => assignment.find(each) ?? []);
    for (const partition of revoked) partition.isRevoked = true;
    await assignment.unprocessed.released(revoked);
    // The member was away for so long that the group went on without it.
    if (revoked.every((partition) => assignment.find(partition) === undefined)) return;
    await this.#call("onPartitionsRevoked", partitions);
    await this.commits.beforeLeaving(revoked);
    assignment.remove(partitions);
  }

  async partitionsLost(partitions: readonly TopicPartition[]): Promise<void> {
    // Without a group, a topic was deleted, and nothing comes in its place.
    if (this.#options.settings.groupId !== null) this.#isAssigned = false;
    this.reading.assignment.remove(partitions);
    await this.#call("onPartitionsLost", partitions);
  }

  synced(sentMs: number): void {
    this.#confirmedMs = Math.max(this.#confirmedMs, sentMs);
  }

  heartbeatAnswered(error: ErrorName, sentMs: number): void {
    if (error === "NONE" || error === "REBALANCE_IN_PROGRESS") this.synced(sentMs);
  }

  membershipFailed(error: Error): void {
    // A loop that begins after this one has thrown joins again.
    this.#isStarted = false;
    this.reading.fail(error);
  }

  async close(options: Omit<LeaveOptions, "reason">): Promise<void> {
    const { timeoutMs } = options;
    if (this.reading.isClosed) return;
    const late = new AbortController();
    const { closeClock } = this.#options.cluster.testHooks;
    const timer = closeClock.schedule(timeoutMs, () => late.abort());
    const isLate = new Promise<void>((resolve) => {
      late.signal.addEventListener("abort", () => resolve(), { once: true });
    });
    this.#left ??= this.#leave(options);
    await Promise.race([this.#left, isLate]);
    timer.cancel();
    if (!this.reading.assignment.unprocessed.isEmpty) {
      this.#options.cluster.logger.warn(
        `consumer: closed after ${timeoutMs} ms while a record was still being processed. ` +
          "The record will be redelivered. Awaiting close() inside the consume loop blocks " +
          "until this timeout. Use break or stop() there.",
      );
    }
    this.#pollTimer?.cancel();
    this.commits.stop();
    this.reading.close();
  }

  #choose(choice: "subscribe" | "assign"): void {
    if (this.#choice !== undefined && this.#choice !== choice) {
      throw new TypeError(
        `${choice}: this consumer already uses ${this.#choice}. Call unsubscribe first.`,
      );
    }
    this.#choice = choice;
  }

  get #clock(): Clock {
    return this.#options.cluster.runtime.clock;
  }

  /** Looks again when `max.poll.interval.ms` may be over. */
  #watchPolls(): void {
    const { maxPollIntervalMs } = this.#options.settings;
    // Compared with the sum itself: what is left of it may be less than the clock can count.
    const isOver = (): boolean => this.#clock.monotonicMs() >= this.#polledMs + maxPollIntervalMs;
    const leftMs = this.#polledMs + maxPollIntervalMs - this.#clock.monotonicMs();
    this.#pollTimer?.cancel();
    this.#pollTimer = this.#clock.schedule(leftMs, () => {
      // Whoever waits for records has asked for them.
      if (this.reading.isAwaited) this.#polledMs = this.#clock.monotonicMs();
      if (isOver()) void this.#pollIsLate();
      else this.#watchPolls();
    });
  }

  /** Leaves, so that others go on with what hangs here; the next poll joins again. */
  async #pollIsLate(): Promise<void> {
    const { cluster, settings } = this.#options;
    cluster.logger.warn(
      `consumer: the application has not polled for ${settings.maxPollIntervalMs} ms ` +
        `(maxPollIntervalMs). The member leaves group ${settings.groupId} and rejoins on the ` +
        "next poll. Process records faster, or increase maxPollIntervalMs.",
    );
    const partitions = [...this.reading.assignment.partitions];
    this.#isAssigned = false;
    this.reading.assignment.remove(partitions);
    this.reading.assignment.unprocessed.giveBack();
    this.#isStarted = false;
    this.#isLeavingLate = true;
    await this.#member.leave({ timeoutMs: LEAVE_MS, reason: "maxPollIntervalMs was exceeded" });
    await this.#call("onPartitionsLost", partitions);
    this.#isLeavingLate = false;
    if (this.reading.isAwaited) this.polled();
  }

  async #leave(options: Omit<LeaveOptions, "reason">): Promise<void> {
    await this.#member.leave({ ...options, reason: "the consumer is being closed" });
    // These were not the group's to give: `assign` chose them.
    const partitions = [...this.reading.assignment.partitions];
    await this.reading.assignment.unprocessed.released(partitions);
    await this.commits.beforeLeaving(partitions);
  }

  async #call(name: keyof Callbacks, partitions: readonly TopicPartition[]): Promise<void> {
    // As in Java, a member learns that it has joined also where nothing was left for it.
    if (partitions.length === 0 && name !== "onPartitionsAssigned") return;
    if (rebalances.hasSubscribers) {
      const { groupId } = this.#options.settings;
      rebalances.publish({ groupId, kind: kinds[name], partitions });
    }
    try {
      await this.#options.callbacks[name]?.(partitions);
    } catch (error) {
      // The group goes on; the loop throws what its own callback threw.
      this.reading.fail(toError(error));
    }
  }
}

/** How long a member tries to leave its group while the consumer lives on. */
const LEAVE_MS = 30_000;

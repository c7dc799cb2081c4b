import { toError } from "@naru/runtime";
import type { Cluster } from "../cluster/cluster.ts";
import { diagnostics, type RebalanceMessage } from "../diagnostics.ts";
import type { Topic } from "../serdes/topic.ts";
import type { AssignedPartition } from "./assigned-partition.ts";
import type { ConsumerOptions } from "./consumer-options.ts";
import { loggerOf, type ConsumerSettings } from "./consumer-settings.ts";
import { topicPartitionOf, type TopicPartition } from "./topic-partition.ts";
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
import { AssignmentReader } from "./assignment-reader.ts";
import type { Lease } from "./group/lease.ts";
import { PollTimer } from "./poll-timer.ts";
import { StartingOffsets } from "./starting-offsets.ts";

type Callbacks = Pick<
  ConsumerOptions,
  "onPartitionsAssigned" | "onPartitionsRevoked" | "onPartitionsLost"
>;

const rebalanceChannel = diagnostics["naru:client:rebalance"];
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
 * Applies rebalances to the consume loop. A revocation waits until the partitions' delivered
 * records are processed and their offsets are committed.
 */
export class Membership implements PartitionOwner {
  readonly reader: AssignmentReader;
  readonly commits: OffsetCommits;
  readonly lease: Lease;
  readonly #startingOffsets: StartingOffsets;
  readonly #options: MembershipOptions;
  readonly #member: GroupMember;
  readonly #pollTimer: PollTimer;
  #isAssigned = false;
  #isStarted = false;
  #topicNames: readonly string[] = [];
  /** Whether partitions come from a subscription or from a manual assignment. */
  #assignmentMode: "subscribe" | "assign" | undefined;
  #hasPolled = false;
  /** Set while `unsubscribe` is in progress. */
  #unsubscribed: Promise<void> | undefined;
  #unsubscribeCount = 0;
  /** The subscription that waits for the end of `unsubscribe`. */
  #nextSubscription: Subscription | undefined;
  /** Whether the member is leaving after a poll timeout. It can rejoin once it has left. */
  #isLeavingAfterTimeout = false;
  /** The number of rebalance steps in progress. */
  #stepCount = 0;
  /** The partitions whose onPartitionsAssigned failed. Their records are held back. */
  readonly #uninitialized: AssignedPartition[] = [];
  /** Set while callbacks run outside a rebalance, for a recreated topic or a retry. */
  #localStep: Promise<void> | undefined;
  /** Set by `close`. Resolves when the member has left the group. */
  #leavePromise: Promise<void> | undefined;

  constructor(options: MembershipOptions) {
    const { cluster, settings } = options;
    this.#options = options;

    this.reader = new AssignmentReader({
      cluster,
      settings,
      serdesOf: options.serdesOf,
      onRecreated: () => void this.#replaceRecreated(),
      onRetry: () => {
        this.#retryInitialization();
        if (this.#hasPolled) this.#startingOffsets.commit();
      },
      onStartByTime: (partition) => this.#startingOffsets.add(partition),
      committed: (partitions) => this.committed(partitions),
    });
    this.lease = this.reader.lease;

    this.#member = memberFor(cluster, settings, this);
    this.commits = new OffsetCommits({
      cluster,
      settings,
      member: this.#member,
      assignment: this.reader.assignment,
    });
    const { reader, commits } = this;
    this.#startingOffsets = new StartingOffsets({ cluster, settings, reader, commits });
    this.#pollTimer = new PollTimer({
      clock: cluster.runtime.clock,
      maxPollIntervalMs: settings.maxPollIntervalMs,
      lastAwaitedMs: () => reader.lastAwaitedMs,
      onTimeout: () => void this.#onPollTimeout(),
    });
  }

  get metadata(): GroupMetadata {
    return this.#member.metadata;
  }

  /** Whether there is a current assignment, which may be empty. False during a rebalance. */
  get isAssigned(): boolean {
    if (this.#unsubscribed !== undefined) return false;
    return this.#isAssigned && !this.#isBusy && this.#uninitialized.length === 0;
  }

  get hasPolled(): boolean {
    return this.#hasPolled;
  }

  get isAssignedManually(): boolean {
    return this.#assignmentMode === "assign";
  }

  /** The topics that were subscribed to by name. */
  get topicNames(): readonly string[] {
    return this.#topicNames;
  }

  get hasSession(): boolean {
    return this.metadata.generationId >= 0 && !this.lease.hasLapsed();
  }

  subscribe(subscription: Subscription): void {
    const { groupId, groupProtocol } = this.#options.settings;
    if (subscription.kind === "pattern" && (groupId === null || groupProtocol === "classic")) {
      throw new TypeError(
        "{ pattern } is matched by the broker, so it requires a groupId and groupProtocol " +
          "consumer. Otherwise, use a RegExp.",
      );
    }
    this.#setAssignmentMode("subscribe");
    if (this.#unsubscribed !== undefined) {
      this.#nextSubscription = subscription;
      return;
    }

    // Only the topics of the previous subscription can have grown while they were consumed.
    this.reader.addedPartitions.retain((topic) => this.#topicNames.includes(topic));
    this.#topicNames = subscription.kind === "topics" ? subscription.topics : [];
    this.reader.recreatedTopics.retain((topic) => this.#topicNames.includes(topic));
    if (this.#member.subscribe(subscription)) this.#isAssigned = false;

    // Wakes a loop that has been waiting since before `unsubscribe`, so that it joins.
    if (!this.#isStarted) this.reader.changed();
  }

  /** Called before each wait for records, because a loop can outlast a subscription. */
  joinIfSubscribed(): void {
    if (!this.#isStarted && this.#assignmentMode === "subscribe") this.onPoll();
  }

  async assign(partitions: readonly TopicPartition[]): Promise<void> {
    this.#setAssignmentMode("assign");
    // A poll must not join the group, even if the caller does not await the assignment.
    this.#isStarted = true;

    const { cluster, settings } = this.#options;
    const unsubscribeCount = this.#unsubscribeCount;
    if (this.#unsubscribed !== undefined) await this.#unsubscribed;
    await cluster.updates.update(
      partitions.map(({ topic }) => topic),
      { allowAutoTopicCreation: settings.allowAutoCreateTopics },
    );
    if (unsubscribeCount !== this.#unsubscribeCount) return;

    this.#isAssigned = true;
    const kept = new Set(partitions.map(({ topic, partition }) => `${topic}-${partition}`));
    const unassigned = [...this.reader.assignment.partitions].filter(({ name }) => !kept.has(name));
    await this.commits.autoCommitBeforeRevoke(unassigned);
    if (unsubscribeCount !== this.#unsubscribeCount) return;

    this.reader.assignment.remove(unassigned);
    this.reader.addedPartitions.retain(() => false);
    this.reader.recreatedTopics.retain(() => false);
    this.reader.add(partitions);
    this.reader.changed();
  }

  /** A `subscribe` or `assign` that follows this call takes effect when the member has left. */
  unsubscribe(): Promise<void> {
    const { isAssignedManually } = this;
    this.#assignmentMode = undefined;
    this.#nextSubscription = undefined;
    this.#unsubscribeCount += 1;
    return (this.#unsubscribed ??= this.#unsubscribe({ isAssignedManually }));
  }

  async #unsubscribe({ isAssignedManually }: { isAssignedManually: boolean }): Promise<void> {
    const { assignment } = this.reader;
    for (const partition of assignment.partitions) partition.isRevoked = true;

    await this.#member.leave({ timeoutMs: LEAVE_TIMEOUT_MS, reason: "the consumer unsubscribed" });
    const partitions = [...assignment.partitions];
    // Partitions assigned by the group were already committed when they were revoked.
    if (isAssignedManually) await this.commits.autoCommitBeforeRevoke(partitions);
    this.commits.abandon(partitions);
    assignment.remove(partitions);
    assignment.forgetRevoked();
    this.reader.recreatedTopics.retain(() => false);

    this.#topicNames = [];
    this.#pollTimer.cancel();
    this.#isStarted = this.isAssignedManually;
    this.#isAssigned = false;
    this.#unsubscribed = undefined;
    if (this.#nextSubscription !== undefined && this.#leavePromise === undefined)
      this.subscribe(this.#nextSubscription);
  }

  /** Called on each poll. Joins the group on the first poll, and rejoins after leaving. */
  onPoll(): void {
    if (this.#leavePromise !== undefined) return;
    this.#hasPolled = true;
    this.#pollTimer.recordPoll();
    this.#startingOffsets.commit();

    const { updates } = this.#options.cluster;
    // Refresh the metadata, so that a poll after a fatal error shows whether the error persists.
    if (updates.refusal !== undefined) void updates.update();
    if (this.#isStarted || this.#isLeavingAfterTimeout || this.#unsubscribed !== undefined) return;
    if (this.#assignmentMode === undefined) {
      this.reader.fail(
        new TypeError(
          "this consumer has no subscription or assignment. Call subscribe or assign first.",
        ),
      );
      return;
    }
    this.#isStarted = true;
    this.#member.start();
    if (this.#options.settings.groupId !== null) this.#pollTimer.start();
  }

  async committed(partitions: readonly TopicPartition[]): Promise<readonly CommittedOffset[]> {
    const { cluster, settings } = this.#options;
    // A stale coordinator has old offsets. It cannot complete a rebalance, so a member is safe.
    const isMember = this.#member.metadata.generationId >= 0;
    if (settings.groupId !== null && !isMember)
      await cluster.confirmBrokers({ timeoutMs: settings.defaultApiTimeoutMs });

    return fetchCommitted(cluster, settings, partitions, { isMember });
  }

  enforceRebalance(reason?: string): void {
    this.#member.enforceRebalance(reason);
  }

  partitionsAssigned(partitions: readonly TopicPartition[]): Promise<void> {
    return this.#runRebalanceStep(() => {
      this.#isAssigned = true;
      return this.#add(partitions);
    });
  }

  partitionsRevoked(partitions: readonly TopicPartition[]): Promise<void> {
    return this.#runRebalanceStep(() => this.#revoke(partitions));
  }

  partitionsLost(partitions: readonly TopicPartition[]): Promise<void> {
    return this.#runRebalanceStep(() => {
      // Without a group, partitions are lost only by topic deletion, and no assignment follows.
      if (this.#options.settings.groupId !== null) this.#isAssigned = false;
      return this.#lose(partitions);
    });
  }

  /** Runs a rebalance step. Its callback never overlaps those of a local step. */
  async #runRebalanceStep(apply: () => Promise<void>): Promise<void> {
    this.#stepCount += 1;
    if (this.#localStep !== undefined) await this.#localStep;
    await apply();
    this.#stepCount -= 1;

    this.reader.changed();
    void this.#replaceRecreated();
  }

  /** Treats the partitions of a recreated topic as lost, and then as newly assigned. */
  async #replaceRecreated(): Promise<void> {
    const { recreated, unprocessed } = this.reader.assignment;
    await this.commits.restartRecreated();
    // Until the loop body ends, its commits and seeks refer to the deleted topic.
    await unprocessed.waitUntilProcessed(recreated);
    if (recreated.size === 0 || this.#isBusy || this.reader.isClosed) return;
    if (this.isAssignedManually) return this.reader.replaceRecreated();

    const partitions = Array.from(recreated, topicPartitionOf);
    await this.#runLocalStep(this.#lose(partitions).then(() => this.#add(partitions)));
  }

  #retryInitialization(): void {
    if (this.#uninitialized.length === 0 || this.#isBusy) return;

    const retry = async (): Promise<void> => {
      await this.#options.cluster.runtime.clock.after(INITIALIZATION_BACKOFF_MS);
      const held = this.#uninitialized.splice(0).filter(({ isGone }) => !isGone);
      if (held.length > 0 && this.#leavePromise === undefined)
        await this.#initialize(held, held.map(topicPartitionOf));
    };
    void this.#runLocalStep(retry());
  }

  get #isBusy(): boolean {
    return this.#stepCount > 0 || this.#localStep !== undefined;
  }

  async #runLocalStep(step: Promise<void>): Promise<void> {
    this.#localStep = step;
    await step;
    this.#localStep = undefined;

    this.reader.changed();
    await this.#replaceRecreated();
  }

  #add(partitions: readonly TopicPartition[]): Promise<void> {
    const added = this.reader.add(partitions);
    // Hold back records, so that a seek or pause in the callback applies from the first record.
    for (const partition of added) partition.isRevoked = true;
    return this.#initialize(added, partitions);
  }

  async #initialize(
    held: readonly AssignedPartition[],
    partitions: readonly TopicPartition[],
  ): Promise<void> {
    const succeeded = await this.#runCallback("onPartitionsAssigned", partitions);

    for (const partition of held) {
      if (succeeded) partition.isRevoked = false;
      else this.#uninitialized.push(partition);
    }
  }

  async #revoke(partitions: readonly TopicPartition[]): Promise<void> {
    this.#isAssigned = false;
    const { assignment } = this.reader;
    const revoked = partitions.flatMap((each) => assignment.find(each) ?? []);
    for (const partition of revoked) partition.isRevoked = true;
    await assignment.unprocessed.waitUntilProcessed(revoked);
    // The partitions were lost while waiting, because the poll interval expired.
    if (revoked.every((partition) => assignment.find(partition) === undefined)) return;

    const recreated = partitions.filter((each) => assignment.find(each)?.isRecreated);
    if (recreated.length > 0) await this.#lose(recreated);
    const current = partitions.filter((each) => !recreated.includes(each));
    await this.#runCallback("onPartitionsRevoked", current);

    await this.commits.autoCommitBeforeRevoke(revoked);
    await this.commits.restartRecreated();
    if ((this.#leavePromise ?? this.#unsubscribed) !== undefined) this.commits.abandon(revoked);
    this.reader.assignment.remove(partitions);
  }

  async #lose(partitions: readonly TopicPartition[]): Promise<void> {
    this.commits.abandon(partitions);
    this.reader.assignment.remove(partitions);
    await this.#runCallback("onPartitionsLost", partitions);
  }

  membershipFailed(error: Error): void {
    // The next poll or loop rejoins the group.
    this.#isStarted = false;
    this.lease.isJoining = false;
    this.reader.fail(error);
  }

  async close(options: Omit<LeaveOptions, "reason">): Promise<void> {
    const { timeoutMs } = options;
    if (this.reader.isClosed) return;

    const timeout = new AbortController();
    const { closeClock } = this.#options.cluster.testHooks;
    const timer = closeClock.schedule(timeoutMs, () => timeout.abort());
    const timeoutReached = new Promise<void>((resolve) => {
      timeout.signal.addEventListener("abort", () => resolve(), { once: true });
    });

    this.#leavePromise ??= this.#leave(options);
    await Promise.race([this.#leavePromise, timeoutReached]);
    timer.cancel();

    if (!this.reader.assignment.unprocessed.isEmpty) {
      loggerOf(this.#options).warn(
        `consumer: closed after ${timeoutMs} ms while a record was still being processed. ` +
          "The record will be redelivered. Awaiting close() in a handler or loop blocks " +
          "until this timeout. Use stop() there.",
      );
    }

    this.#pollTimer.cancel();
    this.commits.stop();
    this.reader.close();
  }

  #setAssignmentMode(mode: "subscribe" | "assign"): void {
    if (this.#assignmentMode !== undefined && this.#assignmentMode !== mode) {
      throw new TypeError(
        `${mode}: this consumer already uses ${this.#assignmentMode}. Call unsubscribe first.`,
      );
    }
    this.#assignmentMode = mode;

    const { groupId, pauseWithoutSession } = this.#options.settings;
    this.lease.isEnforced = pauseWithoutSession && groupId !== null && mode === "subscribe";
  }

  /**
   * Leaves the group, so that other members can take over the partitions. The next poll rejoins.
   */
  async #onPollTimeout(): Promise<void> {
    const { cluster, settings } = this.#options;
    cluster.logger.warn(
      `consumer: the application has not polled for ${settings.maxPollIntervalMs} ms ` +
        `(maxPollIntervalMs). The member leaves group ${settings.groupId} and rejoins on the ` +
        "next poll. Process records faster, or increase maxPollIntervalMs.",
    );
    const partitions = [...this.reader.assignment.partitions];
    this.#isAssigned = false;
    this.commits.abandon(partitions);
    this.reader.assignment.remove(partitions);
    this.reader.assignment.unprocessed.rewind();
    this.#isStarted = false;
    this.#isLeavingAfterTimeout = true;
    await this.#member.leave({
      timeoutMs: LEAVE_TIMEOUT_MS,
      reason: "maxPollIntervalMs was exceeded",
    });
    await this.#runCallback("onPartitionsLost", partitions);
    this.#isLeavingAfterTimeout = false;
    if (this.reader.isAwaited) this.onPoll();
  }

  async #leave(options: Omit<LeaveOptions, "reason">): Promise<void> {
    await this.#member.leave({ ...options, reason: "the consumer is being closed" });
    // Any remaining partitions were assigned manually, so the group did not revoke them.
    const partitions = [...this.reader.assignment.partitions];
    await this.reader.assignment.unprocessed.waitUntilProcessed(partitions);
    await this.commits.autoCommitBeforeRevoke(partitions);
  }

  /** Returns false if the callback throws. */
  async #runCallback(
    name: keyof Callbacks,
    partitions: readonly TopicPartition[],
  ): Promise<boolean> {
    // As in Java, onPartitionsAssigned is called even for an empty assignment.
    if (partitions.length === 0 && name !== "onPartitionsAssigned") return true;
    if (rebalanceChannel.hasSubscribers) {
      const { groupId } = this.#options.settings;
      rebalanceChannel.publish({ groupId, kind: kinds[name], partitions });
    }
    try {
      await this.#options.callbacks[name]?.(partitions);
      return true;
    } catch (error) {
      // The rebalance continues, and the consume loop throws the callback's error.
      this.reader.fail(toError(error));
      return false;
    }
  }
}

/** Timeout for leaving the group when the consumer is not being closed. */
const LEAVE_TIMEOUT_MS = 30_000;
const INITIALIZATION_BACKOFF_MS = 100;

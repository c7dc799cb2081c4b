import { isProtocolError, ProtocolError } from "@naru/protocol";
import { toError, type Timer } from "@naru/runtime";
import { abortable } from "../abortable.ts";
import type { Cluster } from "../cluster/cluster.ts";
import { diagnostics } from "../diagnostics.ts";
import { ErrorReporter } from "../error-reporter.ts";
import type { AssignedPartition } from "./assigned-partition.ts";
import type { Assignment } from "./assignment.ts";
import { loggerOf, type ConsumerSettings } from "./consumer-settings.ts";
import type { GroupMember, OffsetToCommit } from "./group/group-member.ts";
import { restartOffsets } from "./recreated-topics.ts";
import { isOfTopic, lastOffsetOf, type Place } from "./seek-target.ts";
import { isCommittable, isPartitionMissing, isTopicDeleted } from "./topic-id.ts";
import type { TopicPartition } from "./topic-partition.ts";

const commitChannel = diagnostics["naru:client:commit"];

/**
 * Interval at which an unchanged offset is committed again. With a manual assignment, the broker
 * counts `offsets.retention.minutes` from the last commit, even while the consumer is running.
 */
const RECOMMIT_MS = 600_000;

export interface OffsetCommitsOptions {
  readonly cluster: Cluster;
  readonly settings: ConsumerSettings;
  readonly member: GroupMember;
  readonly assignment: Assignment;
}

/** Commits processed offsets, on request and every `auto.commit.interval.ms`. */
export class OffsetCommits {
  readonly #options: OffsetCommitsOptions;
  readonly #errorReporter: ErrorReporter;
  readonly #uncommitted: Iterable<AssignedPartition>;
  /** No unchanged offset is due for another commit before this time. */
  #recommitAtMs = 0;
  #timer: Timer | undefined;
  #isStopped = false;
  #commitChain: Promise<void> = Promise.resolve();
  readonly #restarted = new WeakSet<AssignedPartition>();
  #lastRestart: Promise<void> = Promise.resolve();
  /** Starting offsets that no later commit has confirmed, even by skipping them as unchanged. */
  #provisional = new WeakMap<AssignedPartition, number>();
  /** A partition that the member has left with uncommitted records, since the last read. */
  #abandoned: AssignedPartition | undefined;

  constructor(options: OffsetCommitsOptions) {
    const { runtime } = options.cluster;
    const logger = loggerOf(options);
    this.#options = options;
    this.#errorReporter = new ErrorReporter(logger, "consumer: auto-commit", runtime.clock);
    this.#uncommitted = options.assignment.subset(
      ({ firstChunk, position, done, committed }) =>
        firstChunk !== undefined || position !== committed || done !== committed,
    );
    if (!this.#isAutoCommit) return;
    this.#scheduleAutoCommit();
    options.cluster.testHooks.committers.add(this.#commitEarly);
  }

  /** Commits the offsets that `autoOffsetReset` chose. */
  commitStart(partitions: readonly AssignedPartition[]): Promise<void> {
    const commit = this.commitProcessed(partitions);

    for (const partition of partitions)
      if (partition.lastCommit === undefined) this.#provisional.set(partition, partition.done);
    return commit;
  }

  /** Returns whether an offset is only an automatic start, which the application may replace. */
  isProvisional(committed: OffsetToCommit): boolean {
    const partition = this.#options.assignment.find(committed);
    return partition?.lastDelivered === -1 && this.#provisional.get(partition) === committed.offset;
  }

  /** Called before partitions are removed because the membership has ended. */
  abandon(partitions: readonly TopicPartition[]): void {
    const { assignment, settings } = this.#options;
    if (settings.groupId === null) return;

    this.#abandoned ??= partitions
      .flatMap((each) => assignment.find(each) ?? [])
      .find((each) => !each.isRecreated && each.lastDelivered >= Math.max(0, each.committed));
  }

  /** Called when the application requests records. A later commit refers to those. */
  onRead(): void {
    this.#abandoned = undefined;
  }

  /**
   * Marks all delivered records as processed, and commits their offsets. Rejects if the member has
   * left a partition with such records, after it has committed the other partitions.
   */
  async commitDelivered(options: { readonly signal?: AbortSignal | undefined }): Promise<void> {
    const abandoned = this.#abandoned;
    await this.#commitAssigned(options);
    if (abandoned !== undefined) throw memberLeftError(abandoned);
  }

  #commitAssigned(options: { readonly signal?: AbortSignal | undefined }): Promise<void> {
    const { assignment, cluster } = this.#options;
    for (const partition of this.#uncommitted) partition.done = partition.position;
    this.#provisional = new WeakMap();

    const nowMs = cluster.runtime.clock.monotonicMs();
    if (nowMs < this.#recommitAtMs) return this.commitProcessed(this.#uncommitted, options);

    let oldestMs = nowMs;
    for (const { lastCommit } of assignment.partitions)
      oldestMs = Math.min(oldestMs, lastCommit?.atMs ?? nowMs);
    this.#recommitAtMs = oldestMs + RECOMMIT_MS;
    return this.commitProcessed(assignment.partitions, options);
  }

  /** Marks a partition as processed through a record or batch, and commits its offset. */
  async commitThrough(
    target: Place,
    partition: AssignedPartition | undefined,
    options: { readonly signal?: AbortSignal | undefined },
  ): Promise<void> {
    if (partition === undefined) throw partitionMovedError(target);
    if (!isOfTopic(target, partition.topicId)) throw topicDeletedError(target);

    const last = lastOffsetOf(target);
    partition.done = Math.max(partition.done, last + 1);

    // `done` covers trailing transaction markers, but also any later records that were read ahead.
    const { done, commitFloor, lastDelivered } = partition;
    const offset = last === lastDelivered ? done : Math.max(last + 1, Math.min(commitFloor, done));
    if (!this.#isDue(partition, offset)) return;
    await this.commit([offsetToCommit(partition, offset)], { ...options, mustOwn: [partition] });
  }

  /** Commits the processed offsets of these partitions, skipping any recently committed. */
  async commitProcessed(
    partitions: Iterable<AssignedPartition>,
    options: { readonly signal?: AbortSignal | undefined } = {},
  ): Promise<void> {
    const all = [...partitions];
    for (const partition of all) this.#provisional.delete(partition);

    const duePartitions = all.filter((partition) => this.#isDue(partition, partition.done));
    const offsets = duePartitions.map((partition) => offsetToCommit(partition, partition.done));
    await this.commit(offsets, { ...options, mustOwn: duePartitions });
  }

  #isDue(partition: AssignedPartition, offset: number): boolean {
    const { committed, lastCommit } = partition;
    if (offset < 0 || isPartitionMissing(this.#options.cluster.metadata, partition)) return false;

    const nowMs = this.#options.cluster.runtime.clock.monotonicMs();
    return offset !== committed || nowMs - (lastCommit?.atMs ?? nowMs) >= RECOMMIT_MS;
  }

  /** Commits are serialized, so that the retry of an older offset cannot overwrite a newer one. */
  commit(
    offsets: readonly OffsetToCommit[],
    options: {
      readonly signal?: AbortSignal | undefined;
      /** Partitions that the member must still own when the commit is sent. */
      readonly mustOwn?: readonly AssignedPartition[];
    } = {},
  ): Promise<void> {
    if (offsets.length === 0) return Promise.resolve();

    for (const each of offsets) {
      const assigned = this.#options.assignment.find(each);
      if (assigned === undefined) continue;
      assigned.commitFloor = each.offset;
      this.#provisional.delete(assigned);
    }

    const { metadata } = this.#options.cluster;
    const assignedIds = this.#assignedTopicIds(offsets);
    const attempt = (): Promise<void> => {
      const moved = options.mustOwn?.find(({ isGone }) => isGone);
      if (moved !== undefined) throw partitionMovedError(moved);
      const deleted = offsets.find(({ topic }) =>
        isTopicDeleted(metadata, { topic, topicId: assignedIds.get(topic) }),
      );
      if (deleted !== undefined) throw topicDeletedError(deleted);
      return this.#commit(offsets, options);
    };

    const unassignedTopics = offsets
      .map(({ topic }) => topic)
      .filter((topic) => !assignedIds.has(topic));
    const commit = this.#commitChain.then(attempt).catch(async (error: unknown) => {
      if (!isUnknownTopic(error, unassignedTopics)) throw error;
      // The metadata of an unread topic is not kept fresh, and may predate the topic's creation.
      await this.#options.cluster.updates.update(unassignedTopics);
      await attempt();
    });
    this.#commitChain = commit.catch(() => {});
    return abortable(options, () => commit);
  }

  /** Returns the ids of the assigned topics by name, for at least the topics of `offsets`. */
  #assignedTopicIds(offsets: readonly OffsetToCommit[]): Map<string, string | undefined> {
    const { assignment } = this.#options;
    const ids = new Map(offsets.map((each) => [each.topic, assignment.find(each)?.topicId]));
    if (![...ids.values()].includes(undefined)) return ids;

    // Another partition of the topic may have been fetched.
    ids.clear();
    for (const { topic, topicId } of assignment.partitions)
      ids.set(topic, topicId ?? ids.get(topic));
    return ids;
  }

  async #commit(
    offsets: readonly OffsetToCommit[],
    options: { readonly signal?: AbortSignal | undefined },
  ): Promise<void> {
    const { cluster, member, assignment } = this.#options;
    // A partition may be replaced while the request is in flight.
    const partitions = offsets.map((each) => assignment.find(each));
    await this.#traceCommit(offsets, member.commit(offsets, options));

    const atMs = cluster.runtime.clock.monotonicMs();
    for (const [index, sent] of offsets.entries()) {
      const assigned = partitions[index];
      if (assigned === undefined) continue;
      assigned.committed = sent.offset;
      assigned.lastCommit = { leaderEpoch: sent.leaderEpoch, metadata: sent.metadata, atMs };
    }
  }

  /** Awaits a commit and publishes its result on the diagnostics channel. */
  async #traceCommit(offsets: readonly OffsetToCommit[], commit: Promise<void>): Promise<void> {
    const { clock } = this.#options.cluster.runtime;
    const { groupId } = this.#options.settings;
    const beganMs = clock.monotonicMs();
    const publish = (error: Error | undefined): void => {
      if (!commitChannel.hasSubscribers) return;
      commitChannel.publish({ groupId, offsets, durationMs: clock.monotonicMs() - beganMs, error });
    };
    try {
      await commit;
    } catch (error) {
      publish(toError(error));
      throw error;
    }
    publish(undefined);
  }

  /** With auto-commit, commits before partitions are revoked or the consumer closes. */
  async autoCommitBeforeRevoke(partitions: Iterable<AssignedPartition>): Promise<void> {
    if (!this.#isAutoCommit) return;
    try {
      await this.commitProcessed(this.#withoutDeleted(partitions));
    } catch (error) {
      loggerOf(this.#options).warn(
        "consumer: offsets were not committed before partitions were revoked. Uncommitted " +
          `records will be redelivered. ${toError(error).message}`,
      );
    }
  }

  /**
   * Makes any next owner read recreated partitions from their start, unless commits are manual.
   * Resolves when all such commits have ended.
   */
  restartRecreated(): Promise<void> {
    const { cluster, settings, assignment } = this.#options;
    const fresh = [...assignment.recreated].filter((each) => !this.#restarted.has(each));
    for (const partition of fresh) this.#restarted.add(partition);

    const isListener = settings.flowControl !== undefined && settings.groupId !== null;
    if (fresh.length === 0 || !(this.#isAutoCommit || isListener)) return this.#lastRestart;

    this.#commitChain = this.#commitChain
      .then(() => restartOffsets(cluster, settings, fresh))
      .then((offsets) => (offsets.length > 0 ? this.#commit(offsets, {}) : undefined))
      .catch((error: unknown) => {
        const text = "consumer: offset 0 of a recreated topic was not committed.";
        loggerOf(this.#options).warn(`${text} ${toError(error).message}`);
      });
    return (this.#lastRestart = this.#commitChain);
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
    this.#options.cluster.testHooks.committers.delete(this.#commitEarly);
  }

  readonly #commitEarly = (): void => {
    // There is no timer while an automatic commit is in flight.
    if (this.#timer === undefined) return;
    this.#timer.cancel();
    void this.#autoCommit();
  };

  /** Whether auto-commit is enabled. It requires a group. */
  get #isAutoCommit(): boolean {
    const { enableAutoCommit, groupId } = this.#options.settings;
    return enableAutoCommit && groupId !== null;
  }

  #withoutDeleted(partitions: Iterable<AssignedPartition>): AssignedPartition[] {
    const { metadata } = this.#options.cluster;
    return [...partitions].filter((partition) => isCommittable(metadata, partition));
  }

  #scheduleAutoCommit(): void {
    const { cluster, settings } = this.#options;
    this.#timer = cluster.runtime.clock.schedule(settings.autoCommitIntervalMs, () => {
      void this.#autoCommit();
    });
  }

  async #autoCommit(): Promise<void> {
    const { partitions } = this.#options.assignment;
    this.#timer = undefined;
    try {
      await this.commitProcessed(this.#withoutDeleted(partitions));
      this.#errorReporter.recovered();
    } catch (error) {
      // Typically a rebalance or a coordinator change. The next auto-commit includes these offsets.
      if (!this.#isStopped) this.#errorReporter.failed(error);
    }
    if (!this.#isStopped) this.#scheduleAutoCommit();
  }
}

/** An unchanged offset keeps the leader epoch and the metadata of its last commit. */
function offsetToCommit(assigned: AssignedPartition, offset: number): OffsetToCommit {
  const { topic, partition, committed, lastCommit } = assigned;
  if (offset !== committed)
    return { topic, partition, offset, leaderEpoch: assigned.epochBefore(offset) };
  return {
    topic,
    partition,
    offset,
    leaderEpoch: lastCommit?.leaderEpoch ?? -1,
    metadata: lastCommit?.metadata ?? "",
  };
}

function isUnknownTopic(error: unknown, topics: readonly string[]): boolean {
  if (!isProtocolError(error) || !topics.some((topic) => topic === error.topic)) return false;
  return error.code === "UNKNOWN_TOPIC_ID" || error.code === "UNKNOWN_TOPIC_OR_PARTITION";
}

function topicDeletedError({ topic, partition }: TopicPartition): ProtocolError {
  return new ProtocolError(
    "UNKNOWN_TOPIC_OR_PARTITION",
    `${topic}-${partition}: the offset was not committed because the topic was deleted.`,
    { topic, partition },
  );
}

function memberLeftError({ topic, partition }: TopicPartition): ProtocolError {
  return new ProtocolError(
    "ILLEGAL_GENERATION",
    `${topic}-${partition}: the offset was not committed because the consumer had left its ` +
      "group, as after maxPollIntervalMs or a lost session. Uncommitted records are redelivered.",
    { topic, partition },
  );
}

/** Returns the error that the coordinator would return for a commit to a reassigned partition. */
function partitionMovedError({ topic, partition }: TopicPartition): ProtocolError {
  return new ProtocolError(
    "ILLEGAL_GENERATION",
    `${topic}-${partition}: the offset was not committed because the partition was ` +
      "reassigned to another member. That member resumes from the last committed offset.",
    { topic, partition },
  );
}

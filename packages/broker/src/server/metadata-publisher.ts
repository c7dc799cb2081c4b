import { isDiskError, type Clock, type Logger } from "@naru/runtime";
import {
  changedPartitions,
  MetadataChanges,
  type MetadataDelta,
  type PartitionDelta,
} from "../metadata/metadata-delta.ts";
import { emptyImage, type MetadataImage } from "../metadata/metadata-image.ts";
import { NO_LEADER } from "../metadata/partition-image.ts";
import type { TopicImage } from "../metadata/topics-image.ts";
import { Partition, type AcksAllFlush } from "../partition/partition.ts";
import type { Replicas } from "../partition/replicas.ts";
import type { ReplicaId } from "../replication/assign-directory.ts";
import type { ReplicaFetchers } from "../replication/replica-fetchers.ts";
import type { ClusterConfigs } from "./cluster-configs.ts";
import { forEachConcurrently } from "../log/for-each-concurrently.ts";
import { logConfigOf } from "./log-settings.ts";
import { nameOf, type Logs } from "./logs.ts";
import type { TopicMetrics } from "../metrics/topic-metrics.ts";

/** A new leader creates a file. Thousands at once would block health checks and heartbeats. */
const PARTITIONS_PER_ITERATION = 200;

export interface PublisherOptions {
  readonly clock: Clock;
  readonly nodeId: number;
  readonly replicas: Replicas;
  readonly logs: Logs;
  readonly configs: ClusterConfigs;
  readonly acksAllFlush: AcksAllFlush;
  /** Copies the partitions that other brokers lead. */
  readonly fetchers: Pick<ReplicaFetchers, "follow" | "release" | "resize">;
  /** A follower that is not in sync has fetched from this broker. */
  readonly onCaughtUp: (partition: Partition) => void;
  readonly logger: Logger;
  readonly topicMetrics?: TopicMetrics | undefined;
  /** A log could not be created. */
  onUnwritable(replica: ReplicaId, reason: string): void;
  /** Called when a commit cannot be applied. The broker must then stop. */
  onFailure(error: unknown): void;
}

/**
 * Applies the controller's commits, one after the other: deletes and opens logs, starts to lead
 * partitions, applies configurations. Only then `image` has the change, so that clients can produce
 * to every topic in Metadata.
 */
export class MetadataPublisher {
  readonly #options: PublisherOptions;
  readonly #queue: MetadataDelta[] = [];
  #waiting: { readonly offset: number; readonly resolve: () => void }[] = [];
  readonly #listeners = new Set<(delta: MetadataDelta) => void>();
  #working: Promise<void> | undefined;
  /** Replicas without a log, because the disk was full when it was to be created. */
  readonly #withoutRoom = new Map<string, ReplicaId>();
  #isClosed = false;
  image: MetadataImage = emptyImage;

  constructor(options: PublisherOptions) {
    this.#options = options;
  }

  take(delta: MetadataDelta): void {
    if (this.#isClosed) return;
    this.#queue.push(delta);
    this.#working ??= this.#work();
  }

  /** Resolves once everything up to `offset` is in `image`. */
  whenPublished(offset: number): Promise<void> {
    if (this.image.offset >= offset || this.#isClosed) return Promise.resolve();
    return new Promise((resolve) => {
      this.#waiting.push({ offset, resolve });
    });
  }

  /** Tries again to create the logs for which the disk was full. */
  makeMissingLogs(): void {
    if (this.#withoutRoom.size === 0 || this.#isClosed) return;
    this.#working ??= this.#work();
  }

  /** Called after each change of `image`, and after a new try of missing logs. */
  onPublished(listener: (delta: MetadataDelta) => void): void {
    this.#listeners.add(listener);
  }

  /**
   * Ends all waiting, and resolves when no log is being opened or deleted. The next start applies
   * the remaining commits.
   */
  async close(): Promise<void> {
    this.#stop();
    await this.#working;
  }

  #stop(): void {
    this.#isClosed = true;
    this.#queue.length = 0;
    for (const { resolve } of this.#waiting.splice(0)) resolve();
  }

  async #work(): Promise<void> {
    try {
      if (this.#withoutRoom.size > 0) await this.#takeOver(this.#deltaOfMissingLogs());
      for (let delta = this.#queue.shift(); delta !== undefined; delta = this.#queue.shift()) {
        await this.#takeOver(delta);
      }
    } catch (error) {
      this.#options.onFailure(error);
      this.#stop();
    } finally {
      this.#working = undefined;
    }
  }

  async #takeOver(delta: MetadataDelta): Promise<void> {
    this.#options.configs.take(delta.image.configs);
    const { fetchers, logs, nodeId } = this.#options;
    const changes = [...changedPartitions(delta)];
    const own = changes.filter(({ after }) => after.replicas.includes(nodeId));
    await this.#deleteLogs(delta.topics.deleted, changes);
    await this.#openLogs(own);
    for (let at = 0; at < own.length; at += PARTITIONS_PER_ITERATION) {
      if (at > 0) await this.#options.clock.after(1);
      const some = own.slice(at, at + PARTITIONS_PER_ITERATION);
      await forEachConcurrently(some, logs.opensAtOnce, (change) => this.#takePartition(change));
    }
    await fetchers.resize();
    this.#applyConfigs(delta);
    this.#show(delta);
  }

  /** Deletes the logs of deleted topics, and of partitions that have moved to other brokers. */
  async #deleteLogs(
    topics: readonly TopicImage[],
    changes: readonly PartitionDelta[],
  ): Promise<void> {
    const { replicas, fetchers, logs, nodeId } = this.#options;
    const gone = [
      ...topics.flatMap((topic) =>
        Array.from(topic.partitions.keys(), (partition) => idOf({ topic, partition })),
      ),
      ...changes
        .filter(
          ({ before, after }) =>
            before?.replicas.includes(nodeId) && !after.replicas.includes(nodeId),
        )
        .map(idOf),
    ];
    for (const id of gone) {
      this.#withoutRoom.delete(nameOf(id));
      const partition = replicas.byId(id.topicId, id.partition);
      if (partition === undefined) continue;
      await fetchers.release(partition);
      partition.retire();
      replicas.remove(partition);
    }
    if (gone.length > 0) await logs.delete(gone);
  }

  /** A replicated log is in the checkpoint before it takes a record. */
  async #openLogs(changes: readonly PartitionDelta[]): Promise<void> {
    const { replicas, logs } = this.#options;
    const missing = changes.filter(({ topic, partition }) => !replicas.byId(topic.id, partition));
    await forEachConcurrently(missing, logs.opensAtOnce, async (change) => {
      if (this.#isClosed) return;
      try {
        await this.#open(change);
      } catch (error) {
        if (!isDiskError(error) || error.code !== "ENOSPC") throw error;
        this.#postpone(change, error);
      }
    });
    await logs.list(changes.filter(({ after }) => after.replicas.length > 1).map(idOf));
  }

  #postpone(change: PartitionDelta, error: Error): void {
    const name = nameOf(idOf(change));
    if (!this.#withoutRoom.has(name)) {
      this.#options.logger.error(
        `${name}: its log could not be created, because the disk is full: ${error.message} ` +
          "Free disk space; no restart is needed.",
      );
    }
    this.#withoutRoom.set(name, idOf(change));
  }

  async #takePartition(change: PartitionDelta): Promise<void> {
    const { topic, partition, after } = change;
    const { replicas, configs, fetchers } = this.#options;
    const replica = replicas.byId(topic.id, partition);
    if (replica === undefined || this.#isClosed) return;
    if (after.leaderEpoch > replica.leaderEpoch) {
      // What is being copied belongs to the epoch before.
      await fetchers.release(replica);
      if (after.leader !== NO_LEADER) await this.#rebuildIfRequested(change, replica);
    }
    replica.become(after, configs.topic(topic.name).minInsyncReplicas);
    if (replica.isFollower) fetchers.follow(replica);
  }

  /** A replica that the partition relies on is never emptied. */
  async #rebuildIfRequested(change: PartitionDelta, { log }: Partition): Promise<void> {
    const { logs, nodeId } = this.#options;
    const { isr, elr } = change.after;
    const id = idOf(change);
    if (!logs.rebuilds.has(id)) return;
    if (![...isr, ...elr].includes(nodeId)) await logs.rebuild(id, log);
    await logs.rebuilds.remove(id);
  }

  /**
   * The partitions without a log, as if a commit had changed them: coordinators must learn of them,
   * too. Those that were deleted since are left out.
   */
  #deltaOfMissingLogs(): MetadataDelta {
    const changes = new MetadataChanges();
    for (const { topicId, partition } of this.#withoutRoom.values()) {
      changes.partition(topicId, partition);
    }
    return changes.between(this.image, this.image);
  }

  async #open(change: PartitionDelta): Promise<void> {
    const { clock, logs, configs, replicas, nodeId, acksAllFlush } = this.#options;
    const { topic, partition: index } = change;
    const config = logConfigOf(configs.topic(topic.name));
    const log = await logs.open(idOf(change), config, {
      isReplicated: change.after.replicas.length > 1,
    });
    // The log may have been opened with an older configuration, before the registration.
    log.updateConfig(config);
    this.#withoutRoom.delete(nameOf(idOf(change)));
    const identity = { topic: topic.name, index, topicId: topic.id };
    const onDiskFailure = (error: unknown): void => this.#options.onFailure(error);
    const partition = new Partition({
      ...identity,
      log,
      clock,
      nodeId,
      acksAllFlush,
      counters: this.#options.topicMetrics?.countersOf(topic),
      onDiskFailure,
      onCaughtUp: (caughtUp) => this.#options.onCaughtUp(caughtUp),
    });
    replicas.add(partition);
  }

  /** A topic's own change reaches its logs; a broker's may reach all of them. */
  #applyConfigs(delta: MetadataDelta): void {
    const { configs, replicas } = this.#options;
    const touched = configs.topicsTouchedBy(delta.configs);
    const partitions =
      touched === "all" ? replicas.all() : touched.flatMap((name) => [...replicas.ofTopic(name)]);
    for (const partition of partitions) {
      const topic = configs.topic(partition.topic);
      partition.log.updateConfig(logConfigOf(topic));
      partition.setMinInsyncReplicas(topic.minInsyncReplicas);
    }
  }

  #show(delta: MetadataDelta): void {
    this.image = delta.image;
    for (const id of this.#withoutRoom.values()) this.#options.onUnwritable(id, "the disk is full");
    for (const listener of this.#listeners) listener(delta);
    const isDue = ({ offset }: { offset: number }): boolean => offset <= delta.image.offset;
    const due = this.#waiting.filter(isDue);
    this.#waiting = this.#waiting.filter((waiter) => !isDue(waiter));
    for (const { resolve } of due) resolve();
  }
}

function idOf({ topic, partition }: Pick<PartitionDelta, "topic" | "partition">): ReplicaId {
  return { topic: topic.name, topicId: topic.id, partition };
}

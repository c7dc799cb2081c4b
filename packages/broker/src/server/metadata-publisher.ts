import { isDiskError, type Clock, type Logger } from "@naru/runtime";
import {
  changedPartitions,
  MetadataChanges,
  type MetadataDelta,
  type PartitionDelta,
} from "../metadata/metadata-delta.ts";
import { emptyImage, type MetadataImage } from "../metadata/metadata-image.ts";
import type { TopicImage } from "../metadata/topics-image.ts";
import { Partition, type AcksAllFlush } from "../partition/partition.ts";
import type { Replicas } from "../partition/replicas.ts";
import type { ReplicaFetchers } from "../replication/replica-fetchers.ts";
import type { ClusterConfigs } from "./cluster-configs.ts";
import { logConfigOf } from "./log-settings.ts";
import type { Logs } from "./logs.ts";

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
  #withoutRoom: PartitionDelta[] = [];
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
    if (this.#withoutRoom.length === 0 || this.#isClosed) return;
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
      if (this.#withoutRoom.length > 0) await this.#takeOver(this.#deltaOfMissingLogs());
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
    await this.#deleteLogs(delta);
    await this.#takePartitions(delta);
    await this.#options.fetchers.resize();
    await this.#options.logs.forgetDeleted();
    this.#applyConfigs(delta);
    this.#show(delta);
  }

  /** Several logs are created or recovered at a time. */
  async #takePartitions(delta: MetadataDelta): Promise<void> {
    const changes = [...changedPartitions(delta)].values();
    const lanes = Array.from({ length: this.#options.logs.opensAtOnce }, async () => {
      for (const change of changes) if (!this.#isClosed) await this.#takePartition(change);
    });
    // No log is still being opened when a failure closes them all.
    await Promise.allSettled(lanes);
    await Promise.all(lanes);
  }

  async #deleteLogs(delta: MetadataDelta): Promise<void> {
    for (const topic of delta.topics.deleted) {
      for (const index of topic.partitions.keys()) await this.#remove(topic, index);
    }
  }

  async #takePartition(change: PartitionDelta): Promise<void> {
    const { topic, partition, after } = change;
    const { replicas, nodeId, configs, fetchers, logger } = this.#options;
    if (!after.replicas.includes(nodeId)) return this.#remove(topic, partition);
    try {
      const replica = replicas.byId(topic.id, partition) ?? (await this.#open(topic, partition));
      // What is being copied belongs to the epoch before.
      if (after.leaderEpoch > replica.leaderEpoch) await fetchers.release(replica);
      replica.become(after, configs.topic(topic.name).minInsyncReplicas);
      if (replica.isFollower) fetchers.follow(replica);
    } catch (error) {
      if (!isDiskError(error) || error.code !== "ENOSPC") throw error;
      logger.error(
        `${topic.name}-${partition}: its log could not be made, the disk is full: ` +
          `${error.message} ` +
          `Clients are told NOT_LEADER_OR_FOLLOWER until there is room.`,
      );
      this.#withoutRoom.push(change);
    }
  }

  /**
   * The partitions without a log, as if a commit had changed them: coordinators must learn of them,
   * too. Those that were deleted since are left out.
   */
  #deltaOfMissingLogs(): MetadataDelta {
    const changes = new MetadataChanges();
    for (const { topic, partition } of this.#withoutRoom.splice(0)) {
      changes.partition(topic.id, partition);
    }
    return changes.between(this.image, this.image);
  }

  async #open(topic: TopicImage, index: number): Promise<Partition> {
    const { clock, logs, configs, replicas, nodeId, acksAllFlush } = this.#options;
    const log = await logs.open(
      { topic: topic.name, partition: index, topicId: topic.id },
      logConfigOf(configs.topic(topic.name)),
    );
    const identity = { topic: topic.name, index, topicId: topic.id };
    const onDiskFailure = (error: unknown): void => this.#options.onFailure(error);
    const partition = new Partition({
      ...identity,
      log,
      clock,
      nodeId,
      acksAllFlush,
      onDiskFailure,
      onCaughtUp: (caughtUp) => this.#options.onCaughtUp(caughtUp),
    });
    replicas.add(partition);
    return partition;
  }

  async #remove(topic: TopicImage, index: number): Promise<void> {
    const { replicas, fetchers, logs } = this.#options;
    const partition = replicas.byId(topic.id, index);
    if (partition === undefined) return;
    await fetchers.release(partition);
    partition.retire();
    replicas.remove(partition);
    await logs.delete({ topic: topic.name, partition: index, topicId: topic.id });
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
    for (const listener of this.#listeners) listener(delta);
    const isDue = ({ offset }: { offset: number }): boolean => offset <= delta.image.offset;
    const due = this.#waiting.filter(isDue);
    this.#waiting = this.#waiting.filter((waiter) => !isDue(waiter));
    for (const { resolve } of due) resolve();
  }
}

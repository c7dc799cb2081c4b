/**
 * Applies committed metadata to this broker. It uses two loops, so that a leader election does not
 * wait for the creation or deletion of other logs.
 *
 *   commit -> metadata loop: configurations, leaders and followers -> image, listeners
 *                  |                              ^
 *                  v LogChanges                   | new replicas, with the latest metadata
 *             disk loop: deletes logs, creates logs, lists them in the checkpoint
 *
 * Invariants:
 *   only the metadata loop changes replicas, so each partition sees its changes in order
 *   one LogChanges is in progress at a time, and the next one collects all later commits
 *   a replicated log is in the checkpoint before it accepts a record
 *   `image` advances while the disk hangs: a replica that waits for the disk keeps its
 *     state, and gets the latest metadata when its I/O has completed
 */
import { Fifo, isDiskError, type Clock, type Logger } from "@naru/runtime";
import {
  changedPartitions,
  MetadataChanges,
  type MetadataDelta,
  type PartitionDelta,
} from "../metadata/metadata-delta.ts";
import { emptyImage, type MetadataImage } from "../metadata/metadata-image.ts";
import { NO_LEADER } from "../metadata/partition-image.ts";
import type { AcksAllFlush } from "../partition/partition-options.ts";
import { Partition } from "../partition/partition.ts";
import type { Replicas } from "../partition/replicas.ts";
import type { ReplicaId } from "../replication/assign-directory.ts";
import type { ReplicaFetchers } from "../replication/replica-fetchers.ts";
import type { ClusterConfigs } from "./cluster-configs.ts";
import type { DiskWatch } from "./disk-watch.ts";
import { forEachConcurrently } from "../log/for-each-concurrently.ts";
import type { Log } from "../log/log.ts";
import { idOf, LogChanges } from "./log-changes.ts";
import { logConfigOf } from "./log-settings.ts";
import { nameOf, type Logs } from "./logs.ts";
import type { TopicMetrics } from "../metrics/topic-metrics.ts";

/** Thousands of leader changes at once would block health checks and heartbeats. */
const PARTITIONS_PER_ITERATION = 200;
/** A slow disk must not hide a new topic for long, because other brokers may serve it already. */
const HIDDEN_IN_CLUSTER_MS_MAX = 300;

export interface PublisherOptions {
  readonly clock: Clock;
  readonly nodeId: number;
  readonly replicas: Replicas;
  readonly logs: Logs;
  readonly diskWatch: DiskWatch;
  readonly configs: ClusterConfigs;
  readonly acksAllFlush: AcksAllFlush;
  /** Replicates the partitions that other brokers lead. */
  readonly fetchers: Pick<ReplicaFetchers, "follow" | "release" | "resize">;
  /** Called when a follower outside the ISR has fetched from this broker. */
  readonly onCaughtUp: (partition: Partition) => void;
  readonly logger: Logger;
  readonly topicMetrics?: TopicMetrics | undefined;
  /** Called for a replica whose log could not be created. */
  onUnwritable(replica: ReplicaId, reason: string): void;
  /** Called when a commit cannot be applied. The broker must then stop. */
  onFailure(error: unknown): void;
}

interface Listing {
  /** Whether all replicated logs of a commit are known to be in the checkpoint. */
  readonly isListed: boolean;
}

/** Keeps this broker's logs, replicas and configurations consistent with the metadata. */
export class MetadataPublisher {
  readonly #options: PublisherOptions;
  readonly #tasks = new Fifo<() => Promise<void>>();
  #waiters: { readonly isDue: () => boolean; readonly resolve: () => void }[] = [];
  readonly #listeners = new Set<(delta: MetadataDelta) => void>();
  #metadataLoop: Promise<void> | undefined;
  #diskWork: Promise<void> | undefined;
  #activeChanges: LogChanges | undefined;
  #queuedChanges: LogChanges | undefined;
  /** Replicas without a log, because the disk was full when it was to be created. */
  readonly #postponed = new Map<string, ReplicaId>();
  /** Replicas whose next change waits for a hanging disk, with the I/O that they wait for. */
  readonly #blocked = new Map<Partition, Promise<void>>();
  #advertised: MetadataImage | undefined;
  #isClosed = false;
  /** The applied metadata. The logs of its newest partitions may not exist yet. */
  image: MetadataImage = emptyImage;

  constructor(options: PublisherOptions) {
    this.#options = options;
  }

  /** `image` without the new partitions that this broker cannot serve yet. */
  get advertisedImage(): MetadataImage {
    if (this.#advertised !== undefined) return this.#advertised;
    let { topics } = this.image;
    for (const changes of [this.#activeChanges, this.#queuedChanges])
      topics = changes?.hideFrom(topics) ?? topics;
    this.#advertised = { ...this.image, topics };
    return this.#advertised;
  }

  enqueueDelta(delta: MetadataDelta): void {
    this.#enqueue(() => this.#apply(delta));
  }

  /** Resolves once all commits up to `offset` are applied, including their changes to logs. */
  whenPublished(offset: number): Promise<void> {
    return this.#until(() => this.#completedOffset >= offset);
  }

  /** Like `whenPublished`, but does not wait for the logs of a hanging disk. */
  async whenPublishedOrHanging(offset: number): Promise<void> {
    const { diskWatch } = this.#options;
    if (!diskWatch.isHanging) await diskWatch.waitUnlessHanging(this.whenPublished(offset));
    await this.whenInImage(offset);
  }

  /** Resolves once `image` has all commits up to `offset`. */
  whenInImage(offset: number): Promise<void> {
    return this.#until(() => this.image.offset >= offset);
  }

  /** Retries the creation of the logs for which the disk was full. */
  createPostponedLogs(): void {
    if (this.#postponed.size === 0 || this.#activeChanges !== undefined) return;
    this.#enqueue(async () => {
      const delta = this.#deltaOf(this.#postponed.values());
      for (const change of changedPartitions(delta)) this.#create(change);
    });
  }

  /** Calls `listener` after each commit, and again for partitions whose replicas were created. */
  onPublished(listener: (delta: MetadataDelta) => void): void {
    this.#listeners.add(listener);
  }

  /**
   * Releases all waiters, and resolves when no log is being opened or deleted. The next startup
   * applies the remaining commits.
   */
  async close(): Promise<void> {
    this.#stop();
    await this.#metadataLoop;
    await this.#diskWork;
    await Promise.all(this.#blocked.values());
    for (const changes of [this.#activeChanges, this.#queuedChanges])
      changes?.overdueTimer?.cancel();
    await Promise.all(this.#queuedChanges?.releases ?? []);
  }

  get #completedOffset(): number {
    return (this.#activeChanges ?? this.#queuedChanges)?.previousOffset ?? this.image.offset;
  }

  #until(isDue: () => boolean): Promise<void> {
    if (isDue() || this.#isClosed) return Promise.resolve();
    return new Promise((resolve) => {
      this.#waiters.push({ isDue, resolve });
    });
  }

  #stop(): void {
    this.#isClosed = true;
    for (const { resolve } of this.#waiters.splice(0)) resolve();
  }

  #fail(error: unknown): void {
    this.#options.onFailure(error);
    this.#stop();
  }

  #enqueue(task: () => Promise<void>): void {
    if (this.#isClosed) return;
    this.#tasks.push(task);
    this.#metadataLoop ??= this.#runTasks();
  }

  async #runTasks(): Promise<void> {
    try {
      while (this.#tasks.size > 0 && !this.#isClosed) {
        // Commits that arrived together share their disk work.
        for (let count = this.#tasks.size; count > 0 && !this.#isClosed; count -= 1) {
          await this.#tasks.shift()!();
        }
        this.#startDiskWork();
      }
    } catch (error) {
      this.#fail(error);
    } finally {
      this.#metadataLoop = undefined;
    }
  }

  async #apply(delta: MetadataDelta): Promise<void> {
    const { configs, fetchers, diskWatch, replicas, nodeId } = this.#options;
    configs.updateImage(delta.image);
    for (const topic of delta.topics.deleted) {
      for (const partition of topic.partitions.keys()) this.#remove(idOf({ topic, partition }));
    }

    const existing: PartitionDelta[] = [];
    for (const change of changedPartitions(delta)) {
      const { topic, partition, before, after } = change;
      if (!after.replicas.includes(nodeId)) {
        if (before?.replicas.includes(nodeId)) this.#remove(idOf(change));
      } else if (replicas.byId(topic.id, partition) !== undefined) existing.push(change);
      else this.#create(change);
    }
    await this.#forEachPartition(existing, (change, listing) =>
      this.#applyPartition(change, listing),
    );
    if (!diskWatch.isHanging) await fetchers.resize();

    this.#applyConfigs(delta);
    this.#publish(delta);
  }

  #nextChanges(): LogChanges {
    if (this.#queuedChanges !== undefined) return this.#queuedChanges;
    const next = (this.#queuedChanges = new LogChanges(this.image.offset));
    if (this.image.brokers.size > 1) {
      next.overdueTimer = this.#options.clock.schedule(HIDDEN_IN_CLUSTER_MS_MAX, () => {
        next.isOverdue = true;
        this.#advertised = undefined;
      });
    }
    return next;
  }

  /** Queues the creation of a log, unless it is in progress. */
  #create(change: PartitionDelta): void {
    if (this.#activeChanges?.created.has(nameOf(idOf(change)))) return;
    this.#nextChanges().create(change, this.image.topics);
  }

  /** Stops serving a replica, and queues the deletion of its log. */
  #remove(id: ReplicaId): void {
    const { replicas, fetchers } = this.#options;
    const next = this.#nextChanges();
    for (const pending of [this.#postponed, this.#activeChanges?.created, next.created]) {
      pending?.delete(nameOf(id));
    }
    next.deleted.push(id);
    const partition = replicas.byId(id.topicId, id.partition);
    if (partition === undefined) return;
    next.releases.push(this.#blocked.get(partition) ?? fetchers.release(partition));
    partition.retire();
    replicas.remove(partition);
  }

  #startDiskWork(): void {
    const changes = this.#queuedChanges;
    if (changes === undefined || this.#activeChanges !== undefined || this.#isClosed) return;
    this.#activeChanges = changes;
    this.#queuedChanges = undefined;
    this.#diskWork = this.#changeLogs(changes).then(
      (opened) => this.#enqueue(() => this.#addReplicas(changes, opened)),
      (error: unknown) => this.#fail(error),
    );
  }

  /** Returns the opened logs by name. */
  async #changeLogs({ releases, deleted, created }: LogChanges): Promise<Map<string, Log>> {
    const { logs, configs } = this.#options;
    await Promise.all(releases);
    if (deleted.length > 0) await logs.delete(deleted);
    logs.checkDescriptors(Array.from(created.values(), idOf));

    const opened = new Map<string, Log>();
    await forEachConcurrently(created, logs.openConcurrency, async ([name, change]) => {
      if (this.#isClosed || !created.has(name)) return;
      const config = logConfigOf(configs.topic(change.topic.name));
      const isReplicated = change.after.replicas.length > 1;

      try {
        opened.set(name, await logs.open(idOf(change), config, { isReplicated }));
      } catch (error) {
        if (!isDiskError(error) || error.code !== "ENOSPC") throw error;
        if (created.delete(name)) this.#postpone(change, error);
      }
    });

    await logs.addToCheckpoint(replicatedIds([...created.values()]));
    return opened;
  }

  async #addReplicas(
    { created, overdueTimer }: LogChanges,
    opened: ReadonlyMap<string, Log>,
  ): Promise<void> {
    const delta = this.#deltaOf(Array.from(created.values(), idOf));
    const changes = [...changedPartitions(delta)];
    await this.#forEachPartition(changes, async (change, listing) => {
      const replica = this.#addReplica(change, opened.get(nameOf(idOf(change)))!);
      await this.#applyPartition(change, listing);
      // This also restores the high watermark of a last ISR member that waits for its election.
      this.#configure(replica);
    });
    overdueTimer?.cancel();
    this.#activeChanges = undefined;
    this.#publish(delta);
  }

  /** First lists the logs in the checkpoint, because a reassignment may have added replicas. */
  async #forEachPartition(
    changes: readonly PartitionDelta[],
    apply: (change: PartitionDelta, listing: Listing) => Promise<void>,
  ): Promise<void> {
    const { clock, logs, diskWatch } = this.#options;
    const listed = logs.addToCheckpoint(replicatedIds(changes));
    const isListed = await diskWatch.waitUnlessHanging(listed);
    if (!isListed) listed.catch((error: unknown) => this.#fail(error));

    for (let at = 0; at < changes.length; at += PARTITIONS_PER_ITERATION) {
      if (at > 0) await clock.after(1);
      const chunk = changes.slice(at, at + PARTITIONS_PER_ITERATION);
      await forEachConcurrently(chunk, logs.openConcurrency, (change) =>
        apply(change, { isListed }),
      );
    }
  }

  #postpone(change: PartitionDelta, error: Error): void {
    const name = nameOf(idOf(change));
    if (!this.#postponed.has(name)) {
      this.#options.logger.error(
        `${name}: its log could not be created, because the disk is full: ${error.message} ` +
          "Free disk space; no restart is needed.",
      );
    }
    this.#postponed.set(name, idOf(change));
  }

  async #applyPartition(change: PartitionDelta, listing: Listing): Promise<void> {
    const { topic, partition, after } = change;
    const { replicas, configs, fetchers, diskWatch } = this.#options;
    const replica = replicas.byId(topic.id, partition);
    if (replica === undefined || this.#isClosed || this.#blocked.has(replica)) return;

    const prepared = this.#prepare(change, replica, listing);
    if (!(await diskWatch.waitUnlessHanging(prepared))) return this.#applyLater(replica, prepared);

    replica.applyMetadata(after, configs.topic(topic.name).minInsyncReplicas);
    if (replica.isFollower) fetchers.follow(replica);
  }

  /** Completes the I/O that must precede a change of a replica. */
  async #prepare(change: PartitionDelta, replica: Partition, { isListed }: Listing): Promise<void> {
    const { logs, fetchers } = this.#options;
    const { leader, leaderEpoch } = change.after;
    const isNewEpoch = leaderEpoch > replica.leaderEpoch;

    // Stop the in-flight fetch, which belongs to the previous leader epoch.
    if (isNewEpoch || !isListed) await fetchers.release(replica);
    if (!isListed) await logs.addToCheckpoint(replicatedIds([change]));
    if (isNewEpoch && leader !== NO_LEADER) await this.#clearMarkers(change, replica);
  }

  #applyLater(replica: Partition, prepared: Promise<void>): void {
    const { topic, topicId, index: partition } = replica;
    const applyLatest = async (): Promise<void> => {
      this.#blocked.delete(replica);
      if (this.#options.replicas.byId(topicId, partition) !== replica) return;

      const delta = this.#deltaOf([{ topic, topicId, partition }]);
      const changes = [...changedPartitions(delta)];
      await this.#forEachPartition(changes, (each, listing) => this.#applyPartition(each, listing));
      this.#publish(delta);
    };

    const onFailure = (error: unknown): void => this.#fail(error);
    this.#blocked.set(
      replica,
      prepared.then(() => this.#enqueue(applyLatest), onFailure),
    );
  }

  /** Also empties a log that is marked for a rebuild, unless it is in the ISR or the ELR. */
  async #clearMarkers(change: PartitionDelta, { log }: Partition): Promise<void> {
    const { logs, nodeId } = this.#options;
    const { isr, elr } = change.after;
    const id = idOf(change);
    if (logs.emptiedMarkers.has(id)) await logs.emptiedMarkers.remove(id);

    if (!logs.rebuildMarkers.has(id)) return;
    if (![...isr, ...elr].includes(nodeId)) await logs.rebuild(id, log);
    await logs.rebuildMarkers.remove(id);
  }

  /** Returns a delta that lists these partitions as changed, with their current metadata. */
  #deltaOf(ids: Iterable<ReplicaId>): MetadataDelta {
    const changes = new MetadataChanges();
    for (const { topicId, partition } of ids) changes.markPartition(topicId, partition);
    return changes.toDelta(this.image, this.image);
  }

  #addReplica(change: PartitionDelta, log: Log): Partition {
    const { clock, replicas, nodeId, acksAllFlush } = this.#options;
    const { topic, partition: index } = change;
    this.#postponed.delete(nameOf(idOf(change)));

    const partition: Partition = new Partition({
      topic: topic.name,
      index,
      topicId: topic.id,
      log,
      clock,
      nodeId,
      acksAllFlush,
      counters: this.#options.topicMetrics?.countersOf(topic),
      onDiskFailure: (error) => this.#options.onFailure(error),
      onCaughtUp: () => this.#options.onCaughtUp(partition),
    });

    replicas.add(partition);
    return partition;
  }

  /** Applies config changes to the affected logs. A broker config change can affect all of them. */
  #applyConfigs(delta: MetadataDelta): void {
    const { configs, replicas } = this.#options;
    const affectedTopics = configs.topicsTouchedBy(delta.configs);
    const partitions =
      affectedTopics === "all"
        ? replicas.all()
        : affectedTopics.flatMap((name) => [...replicas.ofTopic(name)]);
    for (const partition of partitions) this.#configure(partition);
  }

  #configure(partition: Partition): void {
    const topic = this.#options.configs.topic(partition.topic);
    partition.log.updateConfig(logConfigOf(topic));
    partition.setMinInsyncReplicas(topic.minInsyncReplicas);
  }

  #publish(delta: MetadataDelta): void {
    this.image = delta.image;
    this.#advertised = undefined;
    for (const id of this.#postponed.values()) this.#options.onUnwritable(id, "the disk is full");
    for (const listener of this.#listeners) listener(delta);
    const due = this.#waiters.filter(({ isDue }) => isDue());
    this.#waiters = this.#waiters.filter(({ isDue }) => !isDue());
    for (const { resolve } of due) resolve();
  }
}

function replicatedIds(changes: readonly PartitionDelta[]): ReplicaId[] {
  return changes.filter(({ after }) => after.replicas.length > 1).map(idOf);
}

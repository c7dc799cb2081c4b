import { abortable, type CallOptions } from "../abortable.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { TopicView } from "../cluster/cluster-view.ts";
import type { ConsumerRecord } from "../records/consumer-record.ts";
import type { Topic } from "../serdes/topic.ts";
import type { AssignedPartition } from "./assigned-partition.ts";
import type { PartitionRecords } from "./assignment.ts";
import type { ConsumerBatch, ConsumerOrigin } from "./consumer-batch.ts";
import { serdesOf, subscriptionOf, type ConsumerOptions, type Topics } from "./consumer-options.ts";
import type { ConsumerMetrics } from "./consumer-metrics.ts";
import { consumerSettings, type ConsumerSettings } from "./consumer-settings.ts";
import type { RecordView } from "./fetch/record-view.ts";
import { firstOffsetOf, lastOffsetOf, type Place } from "./place.ts";
import type { TopicPartition } from "./topic-partition.ts";
import type { GroupMetadata, OffsetToCommit } from "./group/group-member.ts";
import { LoopEnds } from "./loop-ends.ts";
import { Membership } from "./membership.ts";
import { movedBeforeCommit } from "./offset-commits.ts";
import { OffsetQueries, type PartitionOffset } from "./offset-queries.ts";
import { ReadingLoop } from "./reading-loop.ts";

type AnyRecord = ConsumerRecord<string, unknown, unknown>;

/** Until when a loop goes on, and what ends it before. */
export interface LoopOptions {
  /** "end": the loop is over when it has reached the ends that stood at its start. */
  readonly until?: "end" | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** Where reading of a partition begins. */
export interface StartingPosition extends PartitionOffset {
  /** What was committed beside the group's offset; undefined when it has committed none. */
  readonly metadata: string | null | undefined;
}

/**
 * Reads topics, as a member of a group or by itself.
 *
 * What is in hand (a record, a batch, a poll) is done when the next is asked for. Offsets are
 * committed up to what is done and never past it: what a `throw` or `break` leaves behind comes
 * again, to the next loop or to another member.
 */
export class Consumer<R extends AnyRecord = ConsumerRecord> implements AsyncIterable<R> {
  readonly #settings: ConsumerSettings;
  readonly #membership: Membership;
  readonly #queries: OffsetQueries;
  readonly #cluster: Cluster;
  #serdes: ReadonlyMap<string, Topic>;
  #topics: Topics<string | Topic> = [];
  #isStopped = false;
  #isLooping = false;

  /** The cluster stays its owner's: `close` does not close it. */
  constructor(cluster: Cluster, options: ConsumerOptions<string | Topic>) {
    const { topics, onPartitionsAssigned, onPartitionsRevoked, onPartitionsLost, ...keys } =
      options;
    this.#cluster = cluster;
    this.#settings = consumerSettings(keys);
    this.#serdes = serdesOf(topics ?? []);
    this.#membership = new Membership({
      cluster,
      settings: this.#settings,
      callbacks: { onPartitionsAssigned, onPartitionsRevoked, onPartitionsLost },
      serdesOf: (topic) => this.#serdes.get(topic),
    });
    this.#queries = new OffsetQueries(cluster, this.#settings);
    if (topics !== undefined) this.subscribe(topics);
  }

  /** Reads other topics from now on, in place of those before. */
  subscribe(topics: Topics<string | Topic>): void {
    this.#serdes = serdesOf(topics);
    this.#membership.subscribe(subscriptionOf(topics));
    this.#topics = topics;
  }

  /** The topics or the pattern that were subscribed to last; without any, an empty list. */
  subscription(): Topics<string | Topic> {
    return this.#topics;
  }

  /** Reads these partitions, whatever a group says; offsets are still committed for `groupId`. */
  assign(partitions: readonly TopicPartition[], options: CallOptions = {}): Promise<void> {
    return abortable(options, () => this.#membership.assign(partitions));
  }

  /**
   * Reads nothing any more, and leaves the group once a loop's record in hand is done, or 30 s are
   * over. A loop that awaits this waits for itself: end it by `break` first.
   */
  unsubscribe(): Promise<void> {
    this.#topics = [];
    this.#giveBackPoll();
    return this.#membership.unsubscribe();
  }

  [Symbol.asyncIterator](): AsyncIterableIterator<R> {
    return this.records();
  }

  /** One record after another. A consumer has one loop at a time. */
  records(options: LoopOptions = {}): AsyncIterableIterator<R> {
    const { reading } = this.#membership;
    return this.#loop(options, {
      take: () => reading.next() as (RecordView & R) | undefined,
      decode: (record) => (record as unknown as RecordView).decode(),
    });
  }

  /** Records of one partition at a time, at most `maxPollRecords`: faster than one by one. */
  batches(options: LoopOptions = {}): AsyncIterableIterator<ConsumerBatch<R>> {
    const { reading } = this.#membership;
    return this.#loop(options, {
      take: () => {
        const taken = reading.nextBatch();
        return taken === undefined
          ? undefined
          : (batchOf(taken, this.#originOf(taken)) as ConsumerBatch<R>);
      },
      decode: async ({ records }) => {
        for (const record of records) await (record as unknown as RecordView).decode();
      },
    });
  }

  /** The next records of one partition, or none when `timeoutMs` (5,000) pass without any. */
  async poll(options: CallOptions & { readonly timeoutMs?: number } = {}): Promise<readonly R[]> {
    const { reading } = this.#membership;
    const timeoutMs = options.timeoutMs ?? POLL_TIMEOUT_MS;
    const deadlineMs = this.#queries.monotonicMs() + timeoutMs;
    this.#membership.polled();
    reading.assignment.inHand.finish();
    for (;;) {
      options.signal?.throwIfAborted();
      const taken = reading.nextBatch();
      if (taken !== undefined) {
        if (this.#isAsync) for (const record of taken.records) await record.decode();
        return taken.records as unknown as readonly R[];
      }
      reading.check();
      const leftMs = deadlineMs - this.#queries.monotonicMs();
      if (leftMs <= 0) return [];
      await reading.wait({ timeoutMs: leftMs, signal: options.signal });
    }
  }

  /** Ends the loop after what is in hand. A new loop may begin after that. */
  stop(): void {
    this.#isStopped = true;
    this.#membership.reading.changed();
  }

  /**
   * Commits. Alone: all that was handed out is done, as in Java. With a record or a batch:
   * its partition up to there. With offsets: just these, each that of the next record to read.
   */
  async commit(
    what?: R | ConsumerBatch<R> | readonly OffsetToCommit[],
    options: CallOptions = {},
  ): Promise<void> {
    const { assignment } = this.#membership.reading;
    if (Array.isArray(what)) {
      const offsets = what as readonly OffsetToCommit[];
      await this.#membership.commits.commit(offsets, options);
      for (const place of offsets) assignment.find(place)?.doneUpTo(place.offset);
      return;
    }
    const place = what as Place | undefined;
    if (place === undefined) {
      for (const partition of assignment.partitions) partition.done = partition.position;
      await this.#membership.commits.commitDone(assignment.partitions, options);
      return;
    }
    const partition = this.#unlessMoved(place);
    if (partition === undefined) throw movedBeforeCommit(place);
    partition.done = Math.max(partition.done, lastOffsetOf(place) + 1);
    await this.#membership.commits.commitDone([partition], options);
  }

  /**
   * Goes on at a record, a batch or an offset: that one comes next. Like `pause` and `resume`, it
   * does nothing when the partition has moved to another member meanwhile.
   */
  seek(place: Place): void {
    const offset = firstOffsetOf(place);
    this.#unlessMoved(place)?.seek(offset);
    this.#membership.reading.changed();
  }

  /** Goes on at the first record that is there; of all partitions unless some are named. */
  async seekToBeginning(
    partitions?: readonly TopicPartition[],
    options?: CallOptions,
  ): Promise<void> {
    this.#seekAll(await this.#queries.beginningOffsets(partitions ?? this.assignment(), options));
  }

  /** Goes on at the end; of all partitions unless some are named. */
  async seekToEnd(partitions?: readonly TopicPartition[], options?: CallOptions): Promise<void> {
    this.#seekAll(await this.#queries.endOffsets(partitions ?? this.assignment(), options));
  }

  /** Hands out nothing of these until `resume`. They stay this member's. */
  pause(...places: readonly TopicPartition[]): void {
    this.#setPaused(places, true);
  }

  resume(...places: readonly TopicPartition[]): void {
    this.#setPaused(places, false);
    this.#membership.reading.changed();
  }

  paused(): TopicPartition[] {
    return [...this.#partitions].filter(({ isPaused }) => isPaused).map(nameOf);
  }

  /** The partitions that this consumer reads now. */
  assignment(): TopicPartition[] {
    return Array.from(this.#partitions, nameOf);
  }

  /**
   * The offset of the next record that is handed out; undefined while it is looked for, and when
   * the partition has moved to another member.
   */
  position(place: TopicPartition): number | undefined {
    const partition = this.#unlessMoved(place);
    return partition?.hasPosition === true ? partition.position : undefined;
  }

  /**
   * Where reading of these begins, once a commit, `autoOffsetReset` or a seek has said it. Those
   * that go to other members meanwhile are left out.
   */
  async startingPositions(partitions: readonly TopicPartition[]): Promise<StartingPosition[]> {
    const found = await this.#membership.reading.positioned(partitions);
    return found.map(({ topic, partition, position: offset, metadata }) => {
      return { topic, partition, offset, metadata };
    });
  }

  /** Records between `position` and the end, as the last fetch told; undefined before it. */
  currentLag(place: TopicPartition): number | undefined {
    const partition = this.#unlessMoved(place);
    if (partition?.hasPosition !== true) return undefined;
    const { position, lastStableOffset, highWatermark } = partition;
    const isCommittedOnly = this.#settings.isolationLevel === "read_committed";
    const end = isCommittedOnly ? lastStableOffset : highWatermark;
    return end >= 0 ? Math.max(0, end - position) : undefined;
  }

  /** What the group has committed of these partitions. */
  committed(
    partitions: readonly TopicPartition[],
    options: CallOptions = {},
  ): Promise<readonly OffsetToCommit[]> {
    return abortable(options, () => this.#membership.committed(partitions));
  }

  beginningOffsets(
    partitions: readonly TopicPartition[],
    options?: CallOptions,
  ): Promise<PartitionOffset[]> {
    return this.#queries.beginningOffsets(partitions, options);
  }

  /** With `read_committed`, where the first open transaction begins. */
  endOffsets(
    partitions: readonly TopicPartition[],
    options?: CallOptions,
  ): Promise<PartitionOffset[]> {
    return this.#queries.endOffsets(partitions, options);
  }

  /** The first record at or after a time, in milliseconds since 1970; none where there is none. */
  offsetsForTimes(
    times: readonly (TopicPartition & { readonly timestamp: number })[],
    options?: CallOptions,
  ): ReturnType<OffsetQueries["offsetsForTimes"]> {
    return this.#queries.offsetsForTimes(times, options);
  }

  partitionsFor(topic: string, options: CallOptions = {}): Promise<TopicView["partitions"]> {
    return abortable(options, () => this.#queries.partitionsFor(topic));
  }

  listTopics(options: CallOptions = {}): Promise<TopicView[]> {
    return abortable(options, () => this.#queries.listTopics());
  }

  /** What this consumer has done so far, under the names of Java's consumer metrics. */
  metrics(): ConsumerMetrics {
    return this.#membership.reading.metrics();
  }

  /** For `sendOffsets` of a transaction: what proves that this member still owns its partitions. */
  groupMetadata(): GroupMetadata {
    return this.#membership.metadata;
  }

  /**
   * Whether it is a member of its group, and has sent a heartbeat within `sessionTimeoutMs` that
   * the coordinator accepted. Otherwise its partitions may be another member's, although
   * `onPartitionsLost` has not been called yet. With `groupProtocol: "consumer"` the timeout is the
   * broker's, and is taken to be its default of 45 s.
   */
  hasSession(): boolean {
    return this.#membership.hasSession;
  }

  /** Asks the group for a new assignment. */
  enforceRebalance(reason?: string): void {
    this.#membership.enforceRebalance(reason);
  }

  /**
   * Ends the loop after what is in hand, commits what is done, and leaves the group. Ends within
   * `timeoutMs` (30,000), whatever brokers and the user's code do. Inside a loop, `break` or
   * `stop()` ends it: a loop that awaits `close` waits for its own record in hand.
   *
   * A static member keeps its place until its session is over, unless `leaveGroup` is set
   * (KIP-1092).
   */
  async close(
    options: { readonly timeoutMs?: number; readonly leaveGroup?: true } = {},
  ): Promise<void> {
    const { timeoutMs = CLOSE_TIMEOUT_MS, leaveGroup: isForGood = false } = options;
    this.stop();
    this.#giveBackPoll();
    await this.#membership.close({ timeoutMs, isForGood });
    this.#cluster.clients.delete(this);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  get #partitions(): Iterable<AssignedPartition> {
    return this.#membership.reading.assignment.partitions;
  }

  get #isAsync(): boolean {
    return [...this.#serdes.values()].some(({ key, value }) => key.async || value.async);
  }

  #loop<Taken>(
    options: LoopOptions,
    how: { take: () => Taken | undefined; decode: (taken: Taken) => Promise<void> },
  ): ReadingLoop<Taken> {
    if (this.#isLooping) {
      throw new TypeError(
        "this consumer has a loop already: end it first, or use another consumer.",
      );
    }
    this.#isLooping = true;
    this.#isStopped = false;
    const { reading } = this.#membership;
    const ends =
      options.until === "end" ? new LoopEnds(this.#membership, this.#queries) : undefined;
    return new ReadingLoop<Taken>(
      {
        assignment: reading.assignment,
        take: how.take,
        prepare: this.#isAsync ? how.decode : undefined,
        check: () => reading.check(),
        wait: (signal) => reading.wait({ signal }),
        isOver: () => this.#isStopped || (ends?.areReached() ?? false),
        asked: () => this.#membership.polled(),
        ended: () => {
          this.#isLooping = false;
          ends?.forget();
        },
      },
      options.signal,
    );
  }

  /** Nobody will say that a poll is done: what was not committed by hand comes again. */
  #giveBackPoll(): void {
    if (!this.#isLooping) this.#membership.reading.assignment.inHand.giveBack();
  }

  #originOf({ partition, records }: PartitionRecords): ConsumerOrigin {
    const { groupId, enableAutoCommit } = this.#settings;
    const { assignment } = this.#membership.reading;
    return {
      groupId,
      enableAutoCommit,
      isOwned: () => assignment.find(partition) === partition,
      groupMetadata: () => this.groupMetadata(),
      giveBack: () => assignment.inHand.giveBack(),
      committed: () => {
        partition.doneUpTo(records.at(-1)!.offset + 1);
      },
    };
  }

  #seekAll(places: readonly Place[]): void {
    for (const place of places) this.seek(place);
  }

  #setPaused(places: readonly TopicPartition[], isPaused: boolean): void {
    for (const place of places) {
      const partition = this.#unlessMoved(place);
      if (partition !== undefined) partition.isPaused = isPaused;
    }
  }

  /** A rebalance may come at any moment, also between a record and what is done about it. */
  #unlessMoved(place: TopicPartition): AssignedPartition | undefined {
    const hasMoved = this.#membership.reading.assignment.hasMoved(place);
    return hasMoved ? undefined : this.#assigned(place);
  }

  #assigned({ topic, partition }: TopicPartition): AssignedPartition {
    const found = this.#membership.reading.assignment.find({ topic, partition });
    if (found !== undefined) return found;
    throw new RangeError(`${topic}-${partition} is not assigned to this consumer.`);
  }
}

const POLL_TIMEOUT_MS = 5_000;
const CLOSE_TIMEOUT_MS = 30_000;

function batchOf(
  { partition, records }: PartitionRecords,
  origin: ConsumerOrigin,
): ConsumerBatch<AnyRecord> {
  return {
    origin,
    topic: partition.topic,
    partition: partition.partition,
    records,
    highWatermark: partition.highWatermark,
    [Symbol.iterator]: () => records[Symbol.iterator](),
  };
}

function nameOf({ topic, partition }: TopicPartition): TopicPartition {
  return { topic, partition };
}

import { BrokerConnection } from "@naru/connection";
import { ProtocolError } from "@naru/protocol";
import { toError, type Clock, type Timer } from "@naru/runtime";
import type { Cluster } from "../cluster/cluster.ts";
import { metadataCall } from "../cluster/metadata-call.ts";
import { ErrorReporter } from "../error-reporter.ts";
import { BatchOutcomes } from "./batch-outcomes.ts";
import { GrowthBudget } from "./growth-budget.ts";
import type { LeaderAvailability } from "./leader-availability.ts";
import { LossWarnings } from "./loss-warnings.ts";
import type { ProducerIdentity } from "./partition-sequences.ts";
import { produceCallFor, produceRequest } from "./produce-request.ts";
import type { ClosedBy, PartitionQueue, ProducerBatch } from "./producer-batch.ts";
import type { IdentitySource } from "./producer-identity.ts";
import type { ProducerCounts } from "./producer-metrics.ts";
import type { ProducerSettings } from "./producer-options.ts";
import type { RecordAccumulator } from "./record-accumulator.ts";
import type { WriteMerger } from "./write-merger.ts";
import { hasWriteWithoutAcks, oldestWrites } from "./writes-without-acks.ts";

export interface SenderOptions {
  readonly cluster: Cluster;
  readonly settings: ProducerSettings;
  readonly accumulator: RecordAccumulator;
  readonly counts: ProducerCounts;
  readonly identity: IdentitySource;
  readonly leaders: LeaderAvailability;
  readonly merger?: WriteMerger;
  /** The lane of this producer. One dedicated connection per broker keeps batches in order. */
  readonly lane: string;
  /** Called when a batch is released and its memory is free. */
  readonly onBufferAvailable: () => void;
  /** Called when a batch is sent for the first time. */
  readonly onFirstSend: (batch: ProducerBatch) => void;
}

/** How long a batch lingers while a request is in flight, if `linger.ms` is not set. */
const BUSY_LINGER_MS = 5;
/** Limits acks=0 writes in place of the number of requests, because they await no response. */
const UNSENT_BYTES_MAX = 262_144;
/** The limit while a topic's limits are read, so that a burst does not delay the response. */
const UNSENT_BYTES_DURING_LOOKUP = 16_384;

/**
 * Drains ready batches, and sends the batches for each leader together. Without `linger.ms`, a
 * batch is sent at the end of the event-loop iteration if its leader has no request in flight, so
 * sequentially awaited sends have no delay. Otherwise records accumulate, as in Nagle's algorithm.
 */
export class Sender {
  readonly #options: SenderOptions;
  readonly #outcomes: BatchOutcomes;
  readonly #lossWarnings: LossWarnings;
  /** The number of requests in flight, by leader id. */
  readonly #inFlightCounts = new Map<number, number>();
  /** The size of the acks=0 writes that the operating system has not accepted, by leader id. */
  readonly #unsentBytes = new Map<number, number>();
  readonly #connecting = new Set<number>();
  readonly #budgets = new WeakMap<BrokerConnection, GrowthBudget>();
  #unsentBytesMax = UNSENT_BYTES_MAX;
  #isRunScheduled = false;
  #isStopped = false;
  #isFindingLeaders = false;
  #hasSentWithoutAcks = false;
  #timer: Timer | undefined;
  #timerAtMs = Number.POSITIVE_INFINITY;
  /** Keeps the process alive while batches are queued, because there may be no open socket. */
  #keepAlive: Timer | undefined;

  constructor(options: SenderOptions) {
    const { cluster, settings, accumulator, identity, counts, onBufferAvailable } = options;
    this.#options = options;
    this.#lossWarnings = new LossWarnings(cluster.logger, this.#clock);
    this.#outcomes = new BatchOutcomes({
      cluster,
      settings,
      accumulator,
      identity,
      counts,
      errorReporter: new ErrorReporter(cluster.logger, "producer", this.#clock),
      onBufferAvailable,
    });
  }

  /** Schedules a check for ready batches at the end of this event-loop iteration. */
  wake(): void {
    if (this.#isRunScheduled || this.#isStopped) return;
    this.#isRunScheduled = true;
    this.#clock.atEndOfTurn(() => {
      this.#isRunScheduled = false;
      this.#run();
    });
  }

  /**
   * Stops the sender. Batches with acks=0 may still be in transit, and would be lost if their
   * connection closed now. A response to a later request proves that the broker has read them.
   */
  async stop(): Promise<void> {
    this.halt();
    if (!this.#hasSentWithoutAcks) return;

    const { cluster, lane } = this.#options;
    const responses = Array.from(this.#inFlightCounts.keys(), (leaderId) =>
      // Errors are ignored, because acks=0 reports no failures.
      cluster.requestNode(leaderId, metadataCall, { topics: [] }, { lane }).catch(() => undefined),
    );
    await Promise.all(responses);
  }

  /** Sends no further request. */
  halt(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
    this.#keepAlive?.cancel();
  }

  /** Fails the queued batches, and disables retries of in-flight batches. */
  abort(error: Error): void {
    this.#outcomes.areRetriesDisabled = true;
    this.#outcomes.failAllQueued(error);
  }

  /** Fails the queued batches of one partition. */
  failQueue(queue: PartitionQueue, error: Error): void {
    for (const batch of queue.batches.slice()) this.#outcomes.failIfQueued(batch, error);
  }

  get #clock(): Clock {
    return this.#options.cluster.runtime.clock;
  }

  #run(): void {
    if (this.#isStopped) return;

    this.#expireAndSend();

    if (this.#options.accumulator.queuedPartitions.isEmpty) {
      this.#keepAlive?.cancel();
      this.#keepAlive = undefined;
    } else {
      this.#keepAlive ??= this.#clock.keepAlive();
    }
  }

  #expireAndSend(): void {
    const { accumulator, identity, settings, merger } = this.#options;
    const nowMs = this.#clock.monotonicMs();

    this.#timerAtMs = Number.POSITIVE_INFINITY;
    this.#wakeAt(this.#outcomes.expire(nowMs));
    if (accumulator.queuedPartitions.isEmpty) return;

    const error = identity.error ?? settings.fence?.();
    if (error !== undefined) {
      this.#outcomes.failAllQueued(error);
      return;
    }

    const current = this.#outcomes.resolveIdentity();
    if (current === undefined) return;

    // The run that starts a lookup keeps the full limit, so a small burst is sent at once.
    this.#unsentBytesMax = merger?.isLookingUp ? UNSENT_BYTES_DURING_LOOKUP : UNSENT_BYTES_MAX;
    merger?.merge(nowMs);

    const isLeaderMissing = this.#sendReady(nowMs, current);
    if (isLeaderMissing) void this.#findLeaders();
  }

  /** Refreshes the metadata, and reports the partitions that still have no leader. */
  async #findLeaders(): Promise<void> {
    if (this.#isFindingLeaders) return;

    const { cluster, accumulator } = this.#options;
    this.#isFindingLeaders = true;
    await cluster.updates.update();
    this.#isFindingLeaders = false;

    for (const queue of accumulator.queuedPartitions.toArray()) {
      const { topic, partition } = queue;
      if ((cluster.metadata.leaderOf(topic, partition) ?? -1) !== -1) continue;
      this.#outcomes.reportDelay(queue, this.#noLeaderError(queue));
    }
    this.wake();
  }

  #noLeaderError({ topic, partition }: PartitionQueue): ProtocolError {
    const { metadata } = this.#options.cluster;
    const count = metadata.topic(topic)?.partitions.length ?? Number.POSITIVE_INFINITY;
    const exists = partition < count;
    const code =
      metadata.errorOf(topic) ?? (exists ? "LEADER_NOT_AVAILABLE" : "UNKNOWN_TOPIC_OR_PARTITION");

    const reason = exists
      ? "the partition has no leader"
      : `the topic's partition count is now ${count}`;
    return new ProtocolError(code, `${topic}-${partition}: ${reason} (${code}).`, {
      topic,
      partition,
    });
  }

  /** Sends the ready batches. Returns whether a ready partition has no known leader. */
  #sendReady(nowMs: number, identity: ProducerIdentity | "none"): boolean {
    const { metadata } = this.#options.cluster;
    const readyByLeader = new Map<number, PartitionQueue[]>();
    let isLeaderMissing = false;

    for (const queue of this.#options.accumulator.queuedPartitions.toArray()) {
      // The callback of a failed write may have emptied a later queue.
      if (queue.batches.length === 0 || !this.#options.identity.mayWrite(queue)) continue;

      const leaderId = metadata.leaderOf(queue.topic, queue.partition) ?? -1;
      const readyAtMs = this.#readyAtMs(queue, leaderId);
      if (readyAtMs > nowMs) {
        this.#wakeAt(readyAtMs);
      } else if (leaderId === -1) {
        isLeaderMissing = true;
        this.#countUnreachable([queue], leaderId);
      } else {
        const queues = readyByLeader.get(leaderId);
        if (queues === undefined) readyByLeader.set(leaderId, [queue]);
        else queues.push(queue);
      }
    }

    for (const [leaderId, queues] of readyByLeader) this.#sendTo(leaderId, queues, identity, nowMs);
    return isLeaderMissing;
  }

  /** Returns the time at which the partition's first batch has finished its linger or backoff. */
  #readyAtMs(queue: PartitionQueue, leaderId: number): number {
    const { accumulator, settings } = this.#options;
    const first = queue.batches[0]!;
    if (first.attempts > 0) return first.sentTo === leaderId ? first.retryAtMs : 0;
    if (accumulator.skipsLinger || accumulator.isFull(queue)) return 0;
    if (settings.lingerMs !== undefined) return first.createdMs + settings.lingerMs;
    return this.#inFlightTo(leaderId) === 0 ? 0 : first.createdMs + BUSY_LINGER_MS;
  }

  /**
   * Counts a failed attempt if `countsUnreachable` is set. Without `error`, the leader is unknown.
   */
  #countUnreachable(queues: readonly PartitionQueue[], leaderId: number, error?: unknown): void {
    if (this.#options.settings.countsUnreachable !== true) return;

    for (const queue of queues) {
      this.#outcomes.countUnsentAttempt(queue, leaderId, error ?? this.#noLeaderError(queue));
    }
  }

  /** Closes a batch, and compresses it with the caller's codec. */
  async #compress(batch: ProducerBatch): Promise<void> {
    const { compression, compress } = batch.writeSettings!;
    batch.compressionState = "running";
    batch.closedBy ??= this.#closingReason();

    try {
      // Copies the bytes, because the builder is reused if the batch expires in the meantime.
      const records = await compress!(batch.builder.recordsBytes.slice());
      if (!batch.isSettled) batch.builder.setCompression(compression, records);
      batch.compressionState = "done";
    } catch (error) {
      this.#outcomes.failIfQueued(batch, toError(error));
    }

    this.wake();
  }

  /** Returns whether compression and ordering rules allow sending the partition's first batch. */
  #canSend(queue: PartitionQueue, identity: ProducerIdentity | "none"): boolean {
    const first = queue.batches[0]!;
    if (first.compressionState === "due") {
      const batches = first.isWriteWithoutAcks ? queue.batches.slice() : [first];
      for (const batch of batches) if (batch.compressionState === "due") void this.#compress(batch);
    }
    if (first.compressionState !== "done") return false;

    if (identity !== "none") return queue.sequences.canSend(first, identity);

    // Without sequence numbers, a batch would overtake an earlier one that has to be split.
    if (queue.sizeProbe !== undefined) return false;
    const isOrdered =
      first.isSplitBatch || this.#options.settings.maxInFlightRequestsPerConnection === 1;
    return !isOrdered || queue.inFlightCount === 0;
  }

  #sendTo(
    leaderId: number,
    queues: readonly PartitionQueue[],
    identity: ProducerIdentity | "none",
    nowMs: number,
  ): void {
    const connection = this.#connection(leaderId, queues);
    const { maxInFlightRequestsPerConnection, grownBatchSize } = this.#options.settings;
    const isAccepting =
      connection !== undefined && this.#inFlightTo(leaderId) < maxInFlightRequestsPerConnection;
    this.#options.leaders.recordReady(leaderId, nowMs, isAccepting);
    if (connection === undefined) return;

    let ready = queues.filter((queue) => this.#canSend(queue, identity));
    while (ready.length > 0) {
      const isWithoutAcks = identity === "none" && ready.some(hasWriteWithoutAcks);
      const isAtLimit = isWithoutAcks
        ? this.#unsentBytesTo(leaderId) >= this.#unsentBytesMax
        : this.#inFlightTo(leaderId) >= maxInFlightRequestsPerConnection;
      if (isAtLimit) break;

      const next = isWithoutAcks ? oldestWrites(ready) : ready;
      const mayGrow = grownBatchSize > 0 && ready.some(({ batches }) => batches.length > 1);
      const budgetBytes = mayGrow ? this.#budgetOf(connection).forBacklog(nowMs) : 0;
      void this.#send(leaderId, connection, this.#drain(next, identity, budgetBytes));

      ready = ready.filter(
        (queue) =>
          queue.batches.length > 0 &&
          this.#readyAtMs(queue, leaderId) <= nowMs &&
          this.#canSend(queue, identity),
      );
    }

    this.#wakeAfterLinger(leaderId, queues, nowMs);
  }

  /** The batches that are now first in their queues have their own linger deadlines. */
  #wakeAfterLinger(leaderId: number, queues: readonly PartitionQueue[], nowMs: number): void {
    for (const queue of queues) {
      const readyAtMs = queue.batches.length === 0 ? 0 : this.#readyAtMs(queue, leaderId);
      if (readyAtMs > nowMs) this.#wakeAt(readyAtMs);
    }
  }

  /**
   * Returns the open connection to a leader. Otherwise starts connecting, and returns undefined.
   */
  #connection(leaderId: number, queues: readonly PartitionQueue[]): BrokerConnection | undefined {
    const { cluster, lane } = this.#options;
    if (this.#connecting.has(leaderId)) return undefined;

    cluster.adoptConnection(leaderId, lane);
    const connection = cluster.connection(leaderId, lane);
    if (connection instanceof BrokerConnection) return connection;

    this.#connecting.add(leaderId);
    connection.then(
      () => {
        this.#connecting.delete(leaderId);
        this.wake();
      },
      (error: unknown) => {
        this.#connecting.delete(leaderId);
        for (const queue of queues) this.#outcomes.reportDelay(queue, error);
        this.#countUnreachable(queues, leaderId, error);
        // The leader may have changed. If not, the reconnect backoff delays the next attempt.
        void cluster.updates.update().then(() => this.wake());
      },
    );
    return undefined;
  }

  /**
   * Takes one batch per partition, up to `max.request.size`. A single larger batch is sent alone.
   * Batches grow until the request has `budgetBytes`.
   */
  #drain(
    queues: readonly PartitionQueue[],
    identity: ProducerIdentity | "none",
    budgetBytes: number,
  ): ProducerBatch[] {
    const { accumulator, settings } = this.#options;
    const batches: ProducerBatch[] = [];
    let bytes = 0;

    for (const queue of queues) {
      const first = queue.batches[0]!;
      if (batches.length > 0 && first.writeSettings !== batches[0]!.writeSettings) continue;

      accumulator.grow(queue, Math.min(budgetBytes, settings.maxRequestSize) - bytes);
      bytes += accumulator.requestBytes(first);
      if (batches.length > 0 && bytes > settings.maxRequestSize && !first.staysInRequest) break;

      first.closedBy ??= this.#closingReason();
      if (first.attempts === 0 && !first.isSplitBatch) this.#options.onFirstSend(first);
      accumulator.take(queue);
      if (identity !== "none" && first.identity === undefined) {
        queue.sequences.assign(first, identity);
      }
      batches.push(first);
    }

    return batches;
  }

  #closingReason(): ClosedBy {
    const { accumulator, settings } = this.#options;
    if (accumulator.isBufferExhausted) return "memory";
    if (accumulator.flushCount > 0) return "flush";
    return settings.lingerMs === undefined ? "idle" : "linger";
  }

  async #send(
    leaderId: number,
    connection: BrokerConnection,
    batches: readonly ProducerBatch[],
  ): Promise<void> {
    const { cluster, settings, accumulator, identity, counts } = this.#options;
    const { requestTimeoutMs: timeoutMs, transactionalId } = settings;
    const { writeSettings, isWriteWithoutAcks } = batches[0]!;
    const { acks } = writeSettings ?? settings;

    const inFlightCount = this.#inFlightTo(leaderId) + 1;
    this.#inFlightCounts.set(leaderId, inFlightCount);
    this.#outcomes.markInFlight(batches, leaderId);
    counts.recordRequest(batches);
    const sentMs = this.#clock.monotonicMs();
    const unsentBytes = isWriteWithoutAcks ? sizeOf(batches) : 0;
    this.#unsentBytes.set(leaderId, this.#unsentBytesTo(leaderId) + unsentBytes);

    try {
      const options = { acks, timeoutMs: writeSettings?.timeoutMs ?? timeoutMs, transactionalId };
      const request = produceRequest(batches, cluster.metadata, options);
      for (const batch of batches) accumulator.onBatchBuilt(batch);

      const isUnanswered = acks === 0;
      if (isUnanswered) this.#lossWarnings.watch(connection, timeoutMs);
      this.#hasSentWithoutAcks ||= isUnanswered;
      const call = produceCallFor(request, identity);
      const response = await connection.request(call, request, { timeoutMs, isUnanswered });

      const durationMs = (this.#clock.monotonicMs() - sentMs) / inFlightCount;
      this.#budgetOf(connection).recordResponse(sizeOf(batches), durationMs);

      if (isUnanswered) this.#outcomes.completeWithoutAcks(batches);
      else this.#outcomes.handleResponse(batches, request, response);
    } catch (error) {
      this.#outcomes.handleRequestFailure(batches, error);
    }

    counts.recordResponse(this.#clock.monotonicMs() - sentMs);
    this.#inFlightCounts.set(leaderId, this.#inFlightTo(leaderId) - 1);
    this.#unsentBytes.set(leaderId, this.#unsentBytesTo(leaderId) - unsentBytes);
    this.wake();
  }

  #budgetOf(connection: BrokerConnection): GrowthBudget {
    let budget = this.#budgets.get(connection);
    if (budget === undefined) {
      budget = new GrowthBudget(connection, this.#options.settings.requestTimeoutMs);
      this.#budgets.set(connection, budget);
    }
    return budget;
  }

  #unsentBytesTo(leaderId: number): number {
    return this.#unsentBytes.get(leaderId) ?? 0;
  }

  #inFlightTo(leaderId: number): number {
    return this.#inFlightCounts.get(leaderId) ?? 0;
  }

  /**
   * Schedules a run at `atMs`, unless an earlier one is scheduled. Sockets are read first, so that
   * a process that was suspended does not expire a batch whose response has arrived.
   */
  #wakeAt(atMs: number): void {
    if (atMs >= this.#timerAtMs || atMs === Number.POSITIVE_INFINITY) return;
    this.#timer?.cancel();
    this.#timerAtMs = atMs;
    this.#timer = this.#clock.schedule(atMs - this.#clock.monotonicMs(), () => this.wake());
  }
}

function sizeOf(batches: readonly ProducerBatch[]): number {
  return batches.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
}

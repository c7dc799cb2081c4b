import { apiCall, BrokerConnection } from "@naru/connection";
import { apis, ProtocolError } from "@naru/protocol";
import { decodeMetadataResponse, encodeMetadataRequest } from "@naru/protocol/messages/metadata";
import { toError, type Clock, type Timer } from "@naru/runtime";
import type { Cluster } from "../cluster/cluster.ts";
import { ErrorReporter } from "../error-reporter.ts";
import { BatchOutcomes } from "./batch-outcomes.ts";
import type { LeaderAvailability } from "./leader-availability.ts";
import type { ProducerIdentity } from "./partition-sequences.ts";
import { olderProduceCall, produceCall, produceRequest } from "./produce-request.ts";
import type { ClosedBy, PartitionQueue, ProducerBatch } from "./producer-batch.ts";
import type { IdentitySource } from "./producer-identity.ts";
import type { ProducerCounts } from "./producer-metrics.ts";
import type { ProducerSettings } from "./producer-options.ts";
import type { RecordAccumulator } from "./record-accumulator.ts";

/** Any request that a broker answers will do. */
const metadataCall = apiCall(apis.Metadata, encodeMetadataRequest, decodeMetadataResponse);

export interface SenderOptions {
  readonly cluster: Cluster;
  readonly settings: ProducerSettings;
  readonly accumulator: RecordAccumulator;
  readonly counts: ProducerCounts;
  readonly identity: IdentitySource;
  readonly leaders: LeaderAvailability;
  /** A connection of its own to each broker, so that batches stay in their order. */
  readonly lane: string;
  /** Called when batches are done, so that there is room. */
  readonly onRoom: () => void;
  /** A batch leaves for the first time. */
  readonly onFirstSend: (batch: ProducerBatch) => void;
}

/** How long a batch waits for company while a request is on its way, unless `linger.ms` says. */
const BUSY_LINGER_MS = 5;

/**
 * Takes batches that are ready, and sends those of one leader together. Without `linger.ms` a batch
 * leaves at the end of the turn in which it was begun when no request is on its way to its leader:
 * whoever awaits each send waits for nobody. While one is, records gather (Nagle's rule).
 */
export class Sender {
  readonly #options: SenderOptions;
  readonly #outcomes: BatchOutcomes;
  readonly #trouble: ErrorReporter;
  readonly #inFlight = new Map<number, number>();
  readonly #connecting = new Set<number>();
  #isWoken = false;
  #isStopped = false;
  #hasSentUnanswered = false;
  #timer: Timer | undefined;
  #timerAtMs = Number.POSITIVE_INFINITY;
  /** Held while batches wait: their leader may be gone, and with it the process's last socket. */
  #alive: Timer | undefined;

  constructor(options: SenderOptions) {
    this.#options = options;
    this.#trouble = new ErrorReporter(options.cluster.logger, "producer");
    this.#outcomes = new BatchOutcomes({ ...options, trouble: this.#trouble });
  }

  /** Looks for ready batches at the end of this turn. */
  wake(): void {
    if (this.#isWoken || this.#isStopped) return;
    this.#isWoken = true;
    this.#clock.atEndOfTurn(() => {
      this.#isWoken = false;
      this.#run();
    });
  }

  /**
   * Ends. Batches without a response (acks=0) may still be on their way, and are lost if their
   * connection closes now: a broker that answers a later request has read them all.
   */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#timer?.cancel();
    this.#alive?.cancel();
    const { cluster, lane } = this.#options;
    if (!this.#hasSentUnanswered) return;
    const asked = Array.from(this.#inFlight.keys(), (leaderId) =>
      // Whoever wants no response hears of no failure either.
      cluster.requestNode(leaderId, metadataCall, { topics: [] }, { lane }).catch(() => undefined),
    );
    await Promise.all(asked);
  }

  /** Fails the batches that wait, and retries none of those in flight. */
  giveUp(error: Error): void {
    this.#outcomes.hasGivenUp = true;
    this.#outcomes.failWaiting(error);
  }

  /** Fails the waiting batches of one partition. */
  failQueue(queue: PartitionQueue, error: Error): void {
    for (const batch of queue.batches.slice()) this.#outcomes.failOne(batch, error);
  }

  get #clock(): Clock {
    return this.#options.cluster.runtime.clock;
  }

  #run(): void {
    if (this.#isStopped) return;
    this.#sendWhatIsDue();
    if (!this.#options.accumulator.waiting.isEmpty) this.#alive ??= this.#clock.keepAlive();
    else {
      this.#alive?.cancel();
      this.#alive = undefined;
    }
  }

  #sendWhatIsDue(): void {
    const { accumulator, identity, cluster, settings } = this.#options;
    const nowMs = this.#clock.monotonicMs();
    this.#timerAtMs = Number.POSITIVE_INFINITY;
    this.#wakeAt(this.#outcomes.expire(nowMs));
    if (accumulator.waiting.isEmpty) return;
    const error = identity.error ?? settings.fence?.();
    if (error !== undefined) {
      this.#outcomes.failWaiting(error);
      return;
    }
    const current = this.#outcomes.identity();
    if (current === undefined) return;
    const isLeaderMissing = this.#sendReady(nowMs, current);
    if (isLeaderMissing) void cluster.updates.update().then(() => this.wake());
  }

  /** Sends what is ready; returns whether something is that nobody leads. */
  #sendReady(nowMs: number, identity: ProducerIdentity | "none"): boolean {
    const { metadata } = this.#options.cluster;
    const ready = new Map<number, PartitionQueue[]>();
    let isLeaderMissing = false;
    for (const queue of this.#options.accumulator.waiting.toArray()) {
      // The callback of a failed write may have emptied a later queue.
      if (queue.batches.length === 0 || !this.#options.identity.mayWrite(queue)) continue;
      const leaderId = metadata.leaderOf(queue.topic, queue.partition) ?? -1;
      const readyAtMs = this.#readyAtMs(queue, leaderId);
      if (readyAtMs > nowMs) {
        this.#wakeAt(readyAtMs);
      } else if (leaderId === -1) {
        isLeaderMissing = true;
        this.#notSent([queue], leaderId);
      } else {
        const queues = ready.get(leaderId);
        if (queues === undefined) ready.set(leaderId, [queue]);
        else queues.push(queue);
      }
    }
    for (const [leaderId, queues] of ready) this.#sendTo(leaderId, queues, { nowMs, identity });
    return isLeaderMissing;
  }

  /** When the partition's first batch may go, as far as time decides. */
  #readyAtMs(queue: PartitionQueue, leaderId: number): number {
    const { accumulator, settings } = this.#options;
    const first = queue.batches[0]!;
    if (first.attempts > 0) return first.sentTo === leaderId ? first.retryAtMs : 0;
    if (accumulator.isUrgent || accumulator.isFull(queue)) return 0;
    if (settings.lingerMs !== undefined) return first.createdMs + settings.lingerMs;
    return this.#inFlightTo(leaderId) === 0 ? 0 : first.createdMs + BUSY_LINGER_MS;
  }

  /** The leader of these partitions cannot be reached, or, without an error, is not known. */
  #notSent(queues: readonly PartitionQueue[], leaderId: number, error?: unknown): void {
    const { settings, cluster } = this.#options;
    if (settings.countsUnreachable !== true) return;
    for (const queue of queues) {
      const code = cluster.metadata.errorOf(queue.topic) ?? "LEADER_NOT_AVAILABLE";
      this.#outcomes.notSent(queue, leaderId, error ?? new ProtocolError(code));
    }
  }

  /** Runs the caller's own codec over a batch, which takes no more records then. */
  async #compress(batch: ProducerBatch): Promise<void> {
    const { compression, compress } = batch.terms!;
    batch.compressing = "running";
    batch.closedBy ??= this.#closingReason();
    try {
      // A copy: the builder is used again when the batch is given up meanwhile.
      const records = await compress!(batch.builder.recordsBytes.slice());
      if (!batch.isSettled) batch.builder.setCompression(compression, records);
      batch.compressing = "done";
    } catch (error) {
      this.#outcomes.failOne(batch, toError(error));
    }
    this.wake();
  }

  /** Whether its codec and the numbers of the partition's batches let the first one go. */
  #mayLeave(queue: PartitionQueue, identity: ProducerIdentity | "none"): boolean {
    const first = queue.batches[0]!;
    if (first.compressing === "due") void this.#compress(first);
    if (first.compressing !== "done") return false;
    if (identity !== "none") return queue.sequences.mayLeave(first, identity);
    // Without sequence numbers, a batch would overtake an earlier one that has to be split.
    if (queue.probe !== undefined) return false;
    const isOrdered = first.isHalf || this.#options.settings.maxInFlightRequestsPerConnection === 1;
    return !isOrdered || queue.inFlightCount === 0;
  }

  #sendTo(
    leaderId: number,
    queues: readonly PartitionQueue[],
    now: { readonly nowMs: number; readonly identity: ProducerIdentity | "none" },
  ): void {
    const connection = this.#connection(leaderId, queues);
    const { maxInFlightRequestsPerConnection } = this.#options.settings;
    const isTaking =
      connection !== undefined && this.#inFlightTo(leaderId) < maxInFlightRequestsPerConnection;
    this.#options.leaders.seen(leaderId, now.nowMs, isTaking);
    if (connection === undefined) return;
    let ready = queues.filter((queue) => this.#mayLeave(queue, now.identity));
    while (ready.length > 0 && this.#inFlightTo(leaderId) < maxInFlightRequestsPerConnection) {
      void this.#send(leaderId, connection, this.#drain(ready, now.identity));
      ready = ready.filter(
        (queue) =>
          queue.batches.length > 0 &&
          this.#readyAtMs(queue, leaderId) <= now.nowMs &&
          this.#mayLeave(queue, now.identity),
      );
    }
    // Batches that stood behind those that left have a time of their own.
    for (const queue of queues) {
      const readyAtMs = queue.batches.length === 0 ? 0 : this.#readyAtMs(queue, leaderId);
      if (readyAtMs > now.nowMs) this.#wakeAt(readyAtMs);
    }
  }

  /** The open connection to a leader; undefined while it is being opened. */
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
        this.#outcomes.unreachable(error);
        this.#notSent(queues, leaderId, error);
        // The leader may be another by now; if not, the connection rests before the next attempt.
        void cluster.updates.update().then(() => this.wake());
      },
    );
    return undefined;
  }

  /** One batch of each partition, up to the size of a request; one larger batch goes alone. */
  #drain(queues: readonly PartitionQueue[], identity: ProducerIdentity | "none"): ProducerBatch[] {
    const { accumulator, settings } = this.#options;
    const batches: ProducerBatch[] = [];
    let bytes = 0;
    for (const queue of queues) {
      const first = queue.batches[0]!;
      if (batches.length > 0 && first.terms !== batches[0]!.terms) continue;
      bytes += accumulator.requestBytes(first);
      if (batches.length > 0 && bytes > settings.maxRequestSize) break;
      first.closedBy ??= first.hasGrown ? "full" : this.#closingReason();
      if (first.attempts === 0) this.#options.onFirstSend(first);
      accumulator.take(queue);
      if (identity !== "none" && first.identity === undefined) {
        queue.sequences.number(first, identity);
      }
      queue.inFlightCount += 1;
      batches.push(first);
    }
    return batches;
  }

  #closingReason(): ClosedBy {
    const { accumulator, settings } = this.#options;
    if (accumulator.isRoomWanted) return "memory";
    if (accumulator.flushCount > 0) return "flush";
    return settings.lingerMs === undefined ? "idle" : "linger";
  }

  async #send(
    leaderId: number,
    connection: BrokerConnection,
    batches: readonly ProducerBatch[],
  ): Promise<void> {
    const { cluster, settings, accumulator, identity } = this.#options;
    const { requestTimeoutMs: timeoutMs, transactionalId } = settings;
    const { terms } = batches[0]!;
    const { acks } = terms ?? settings;
    this.#inFlight.set(leaderId, this.#inFlightTo(leaderId) + 1);
    this.#outcomes.sent(batches, leaderId);
    this.#options.counts.requested(batches);
    const sentMs = this.#clock.monotonicMs();
    try {
      const options = { acks, timeoutMs: terms?.timeoutMs ?? timeoutMs, transactionalId };
      const request = produceRequest(batches, cluster.metadata, options);
      for (const batch of batches) accumulator.built(batch);
      const isUnanswered = acks === 0;
      this.#hasSentUnanswered ||= isUnanswered;
      const call = identity.addsPartitions ? olderProduceCall : produceCall;
      const response = await connection.request(call, request, { timeoutMs, isUnanswered });
      this.#trouble.recovered();
      if (isUnanswered) this.#outcomes.unanswered(batches);
      else this.#outcomes.answered(batches, request, response);
    } catch (error) {
      this.#outcomes.failed(batches, error);
    }
    this.#options.counts.responded(this.#clock.monotonicMs() - sentMs);
    this.#inFlight.set(leaderId, this.#inFlightTo(leaderId) - 1);
    this.wake();
  }

  #inFlightTo(leaderId: number): number {
    return this.#inFlight.get(leaderId) ?? 0;
  }

  /** Looks again at that time, unless it does before. */
  #wakeAt(atMs: number): void {
    if (atMs >= this.#timerAtMs || atMs === Number.POSITIVE_INFINITY) return;
    this.#timer?.cancel();
    this.#timerAtMs = atMs;
    this.#timer = this.#clock.schedule(atMs - this.#clock.monotonicMs(), () => this.#run());
  }
}

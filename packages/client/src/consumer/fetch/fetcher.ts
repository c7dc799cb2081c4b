import { toError, type Clock, type Timer } from "@naru/runtime";
import { errorByCode, ZERO_UUID, type ErrorName } from "@naru/protocol";
import type {
  FetchRequestDraft,
  FetchResponse,
  FetchResponsePartitionData as PartitionData,
} from "@naru/protocol/messages/fetch";
import type { Cluster } from "../../cluster/cluster.ts";
import type { Topic } from "../../serdes/topic.ts";
import type { AssignedPartition } from "../assigned-partition.ts";
import { FetchCounts } from "../consumer-metrics.ts";
import type { ConsumerSettings } from "../consumer-settings.ts";
import { FetchSession, singleRequest, type FetchedFrom } from "@naru/connection";
import { topicIdOf } from "../topic-id.ts";
import { fetchByNameCall, fetchCall } from "./fetch-call.ts";
import { FetchMemory } from "./fetch-memory.ts";
import { FetchedChunk } from "./fetched-chunk.ts";
import { PartitionErrors } from "./partition-errors.ts";
import { PositionValidator } from "./position-validator.ts";

/** Observes the start and end of each fetch request. */
export interface FetchWatch {
  started(nodeId: number): void;
  /** Called when the request has succeeded or failed. */
  ended(nodeId: number, durationMs: number): void;
}

export interface FetcherOptions {
  readonly watch?: FetchWatch;
  readonly cluster: Cluster;
  readonly settings: ConsumerSettings;
  /** Returns the currently assigned partitions. */
  readonly partitions: () => Iterable<AssignedPartition>;
  readonly serdesOf: (topic: string) => Topic | undefined;
  /** Names dedicated connections, so that long-polling fetches do not block other requests. */
  readonly lane: string;
  /** Called after a fetch that may have buffered records or failed. */
  readonly onChange: () => void;
  /** Called when the fetch offset is out of range. */
  readonly onOutOfRange: (partition: AssignedPartition) => void;
  /** Called with a non-retriable error. */
  readonly onError: (error: Error) => void;
}

/** The partitions of a request, and their fetch offsets when it was sent. */
type SentOffsets = ReadonlyMap<AssignedPartition, number>;

/** The fetch state for one broker. */
interface Source {
  readonly session: FetchSession;
  isWaiting: boolean;
  isFetchingNow: boolean;
}

/**
 * Keeps the partition buffers filled. Each broker has one long-polling fetch for all partitions
 * with buffer space. A partition that frees space during that fetch and still has lag is fetched on
 * a second connection with no wait time, so that idle partitions do not delay busy ones.
 */
export class Fetcher {
  readonly #options: FetcherOptions;
  readonly #sources = new Map<number, Source>();
  readonly #errors: PartitionErrors;
  readonly #validator: PositionValidator;
  readonly counts = new FetchCounts();
  readonly #memory: FetchMemory;
  #freeBytes = 0;
  #isWoken = false;
  #isClosed = false;
  #timer: Timer | undefined;

  constructor(options: FetcherOptions) {
    this.#options = options;
    this.#memory = new FetchMemory(options.settings, options.partitions);
    this.#errors = new PartitionErrors(options);
    this.#validator = new PositionValidator(options.cluster.metadata, this.#errors);
  }

  /** Schedules fetches for the end of this event-loop iteration. */
  wake(): void {
    if (this.#isWoken || this.#isClosed) return;
    this.#isWoken = true;
    this.#clock.atEndOfTurn(() => {
      this.#isWoken = false;
      if (!this.#isClosed) this.#run();
    });
  }

  /** Connects to the leaders of new partitions while their positions are being looked up. */
  preconnect(partitions: readonly AssignedPartition[]): void {
    if (this.#isClosed) return;
    const { cluster, lane } = this.#options;
    for (const { topic, partition } of partitions) {
      cluster.preconnect(cluster.metadata.leaderOf(topic, partition) ?? -1, lane);
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#options.cluster.closeLane(this.#options.lane);
    this.#options.cluster.closeLane(this.#immediateLane);
  }

  get #clock(): Clock {
    return this.#options.cluster.runtime.clock;
  }

  get #immediateLane(): string {
    return `${this.#options.lane}-at-once`;
  }

  #run(): void {
    const nowMs = this.#clock.monotonicMs();
    this.#freeBytes = this.#memory.reclaim(nowMs);
    let nextMs = nowMs + (this.#memory.isPostponed ? SHORT_POLL_INTERVAL_MS : Infinity);
    if (this.#freeBytes <= 0) return this.#wakeAfter(nextMs - nowMs);

    const ready = new Map<number, AssignedPartition[]>();
    const leaderless: AssignedPartition[] = [];
    for (const partition of this.#options.partitions()) {
      if (!this.#isFetchable(partition)) continue;
      if (partition.retryAtMs > nowMs) {
        nextMs = Math.min(nextMs, partition.retryAtMs);
        continue;
      }
      const nodeId = this.#sourceOf(partition, nowMs);
      const group = ready.get(nodeId);
      if (nodeId === -1) leaderless.push(partition);
      else if (group === undefined) ready.set(nodeId, [partition]);
      else group.push(partition);
    }
    for (const [nodeId, partitions] of ready) {
      nextMs = Math.min(nextMs, this.#fetchFrom(nodeId, partitions, nowMs));
    }
    if (leaderless.length > 0) {
      this.#errors.leaderless(leaderless);
      void this.#options.cluster.updates.update().then(() => this.wake());
    }
    this.#wakeAfter(nextMs - nowMs);
  }

  #wakeAfter(delayMs: number): void {
    this.#timer?.cancel();
    if (Number.isFinite(delayMs)) this.#timer = this.#clock.schedule(delayMs, () => this.wake());
  }

  #isFetchable({ isFetchable, bufferedBytes }: AssignedPartition): boolean {
    return isFetchable && (bufferedBytes === 0 || this.#options.settings.fetchesAhead !== false);
  }

  /**
   * Returns whether a long poll may be sent to this broker now. Without `fetchesAhead`, it would
   * omit the partitions being consumed, which are the most likely to receive more records.
   */
  #canLongPoll(nodeId: number, source: Source, nowMs: number): boolean {
    if (source.isWaiting) return false;
    if (this.#options.settings.fetchesAhead !== false) return true;
    const isBeingRead = (each: AssignedPartition): boolean =>
      each.isReadable && each.bufferedBytes > 0 && this.#sourceOf(each, nowMs) === nodeId;
    return !source.isFetchingNow && ![...this.#options.partitions()].some(isBeingRead);
  }

  /** Returns the preferred read replica if there is one, otherwise the leader, or -1. */
  #sourceOf({ topic, partition, nearest }: AssignedPartition, nowMs: number): number {
    const { metadata } = this.#options.cluster;
    const isNear = nearest !== undefined && nearest.untilMs > nowMs;
    if (isNear && metadata.brokers.has(nearest.nodeId)) return nearest.nodeId;
    return metadata.leaderOf(topic, partition) ?? -1;
  }

  /**
   * Sends a long poll or an immediate fetch. Returns the time at which the next partition is due.
   */
  #fetchFrom(nodeId: number, partitions: readonly AssignedPartition[], nowMs: number): number {
    const source = this.#sources.get(nodeId) ?? {
      session: new FetchSession(),
      isWaiting: false,
      isFetchingNow: false,
    };
    this.#sources.set(nodeId, source);
    if (this.#canLongPoll(nodeId, source, nowMs)) {
      void this.#fetch(nodeId, partitions, source);
      return Number.POSITIVE_INFINITY;
    }
    const dueMs = (partition: AssignedPartition): number =>
      this.#hasMore(partition) ? nowMs : partition.fetchedMs + this.#pollIntervalMs;
    // Caught-up partitions are polled together, instead of each with a request of its own.
    const isPollDue = partitions.some((each) => !this.#hasMore(each) && dueMs(each) <= nowMs);
    const due = isPollDue ? partitions : partitions.filter((each) => this.#hasMore(each));
    if (due.length > 0 && !source.isFetchingNow) void this.#fetchImmediately(nodeId, due, source);
    return Math.min(...partitions.map(dueMs).filter((atMs) => atMs > nowMs));
  }

  /** The fetch interval for a caught-up partition that is not part of the current long poll. */
  get #pollIntervalMs(): number {
    const { fetchMaxWaitMs, fetchMinBytes, fetchesAhead } = this.#options.settings;
    if (fetchesAhead === false) return fetchMinBytes > 1 ? fetchMaxWaitMs : SHORT_POLL_INTERVAL_MS;
    return fetchMaxWaitMs > POLL_INTERVAL_MS ? POLL_INTERVAL_MS : Number.POSITIVE_INFINITY;
  }

  /** Returns whether the partition has lag, or its end offset is unknown. */
  #hasMore({ fetchOffset, highWatermark, lastStableOffset }: AssignedPartition): boolean {
    const isCommittedOnly = this.#options.settings.isolationLevel === "read_committed";
    const end = isCommittedOnly ? lastStableOffset : highWatermark;
    return end === -1 || fetchOffset < end;
  }

  async #fetch(
    nodeId: number,
    partitions: readonly AssignedPartition[],
    source: Source,
  ): Promise<void> {
    const { settings, lane } = this.#options;
    source.isWaiting = true;
    const part = source.session.next(this.#requested(partitions));
    const request = this.#request(part, settings.fetchMaxWaitMs);
    const response = await this.#send(nodeId, partitions, { request, lane });
    if (response === undefined) source.session.reset();
    else if (errorByCode(response.errorCode) === "NONE") source.session.answered(response);
    else source.session.reset();

    // A session omits an idle partition that it still has from an earlier assignment. Only a full
    // fetch returns that partition's high watermark.
    if (partitions.some(({ highWatermark, attempts }) => highWatermark === -1 && attempts === 0))
      source.session.reset();

    source.isWaiting = false;
    if (response?.responses.length === 0) this.wake();
    else this.#onFetchCompleted();
  }

  async #fetchImmediately(
    nodeId: number,
    partitions: readonly AssignedPartition[],
    source: Source,
  ): Promise<void> {
    source.isFetchingNow = true;
    const part = singleRequest(this.#requested(partitions));
    await this.#send(nodeId, partitions, {
      request: this.#request(part, 0),
      lane: this.#immediateLane,
    });
    source.isFetchingNow = false;
    this.#onFetchCompleted();
  }

  #onFetchCompleted(): void {
    this.#options.onChange();
    this.wake();
  }

  /** Sends a fetch and buffers its records. Returns undefined if the request failed. */
  async #send(
    nodeId: number,
    partitions: readonly AssignedPartition[],
    { request, lane }: { readonly request: FetchRequestDraft; readonly lane: string },
  ): Promise<FetchResponse | undefined> {
    const { cluster } = this.#options;
    const sent = new Map(partitions.map((partition) => [partition, partition.fetchOffset]));
    const unvalidated = partitions.filter((partition) => this.#validator.isDue(partition));
    const hasIds = partitions.every(({ topicId }) => topicId !== undefined);
    for (const partition of partitions) partition.isInFlight = true;
    let response: FetchResponse | undefined;
    const askedMs = this.#clock.monotonicMs();
    this.#options.watch?.started(nodeId);
    try {
      if (unvalidated.length > 0) {
        const connection = await cluster.connection(nodeId, lane);
        for (const each of await this.#validator.validate(connection, unvalidated))
          sent.delete(each);
      }
      const call = hasIds ? fetchCall : fetchByNameCall;
      const timeoutMs = cluster.requestTimeoutMs + request.maxWaitMs;
      response = await cluster.requestNode(nodeId, call, request, { lane, timeoutMs });
      this.counts.fetched(this.#clock.monotonicMs() - askedMs);
    } catch (error) {
      if (!this.#isClosed) this.#errors.unanswered(partitions, toError(error));
    }
    const nowMs = this.#clock.monotonicMs();
    for (const partition of partitions) {
      partition.isInFlight = false;
      partition.fetchedMs = nowMs;
    }
    this.#options.watch?.ended(nodeId, nowMs - askedMs);
    if (response === undefined || this.#isClosed) return undefined;
    this.#handleResponse(request, response, sent);
    return response;
  }

  #handleResponse(request: FetchRequestDraft, response: FetchResponse, sent: SentOffsets): void {
    this.#options.cluster.metadata.learnBrokers(response.nodeEndpoints);

    const error = errorByCode(response.errorCode);
    if (error === "NONE") this.#handlePartitions(response, sent);
    else if (!isSessionLost(request, error)) {
      for (const partition of sent.keys()) this.#errors.failed(partition, error, "fetch");
    }
  }

  #handlePartitions(response: FetchResponse, sent: SentOffsets): void {
    const names = new Map(Array.from(sent.keys(), ({ topicId, topic }) => [topicId, topic]));
    const byName = new Map(Array.from(sent.keys(), (partition) => [partition.name, partition]));
    const failed = new Set<AssignedPartition>();
    for (const { topic, topicId, partitions } of response.responses) {
      const name = topic === "" ? names.get(topicId) : topic;
      for (const data of partitions) {
        const partition = byName.get(`${name}-${data.partitionIndex}`);
        // Discard the data if the fetch offset changed while the request was in flight.
        if (partition === undefined || sent.get(partition) !== partition.fetchOffset) continue;
        const { attempts } = partition;
        this.#handlePartition(partition, data);
        if (partition.attempts > attempts) failed.add(partition);
      }
    }

    // An incremental response omits the partitions that are healthy and unchanged.
    for (const partition of sent.keys())
      if (!failed.has(partition)) this.#errors.succeeded(partition);
  }

  #handlePartition(partition: AssignedPartition, data: PartitionData): void {
    const { settings, cluster, serdesOf } = this.#options;
    const error = errorByCode(data.errorCode);
    if (error !== "NONE") {
      cluster.metadata.learnLeader(partition, data.currentLeader);
      if (error === "OFFSET_OUT_OF_RANGE") this.#errors.outOfRange(partition);
      else this.#errors.failed(partition, error, "fetchPartition");
      return;
    }
    if (data.divergingEpoch.endOffset >= 0) {
      this.#errors.truncated(partition, data.divergingEpoch.endOffset);
      return;
    }
    partition.highWatermark = data.highWatermark;
    partition.lastStableOffset = data.lastStableOffset;
    partition.logStartOffset = data.logStartOffset;
    if (data.preferredReadReplica >= 0) {
      const untilMs = this.#clock.monotonicMs() + settings.metadataMaxAgeMs;
      partition.nearest = { nodeId: data.preferredReadReplica, untilMs };
      // Without a metadata refresh, the leader would keep redirecting to this unknown broker.
      if (!cluster.metadata.brokers.has(data.preferredReadReplica))
        this.#errors.failed(partition, "REPLICA_NOT_AVAILABLE", "fetchPartition");
    }
    if ((data.records?.length ?? 0) === 0) return;
    this.counts.received(data.records?.length ?? 0);
    const chunk = new FetchedChunk(partition, data, {
      fetchOffset: partition.fetchOffset,
      isCommittedOnly: settings.isolationLevel === "read_committed",
      checkCrcs: settings.checkCrcs,
      maxDecompressedBatchBytes: settings.maxDecompressedBatchBytes,
      serdes: serdesOf(partition.topic),
    });
    this.#memory.received(chunk.firstBatchBytes);
    partition.add(chunk);
  }

  #requested(partitions: readonly AssignedPartition[]): FetchedFrom[] {
    const maxBytes = this.#memory.partitionMaxBytes();
    return partitions.map((partition) => this.#fetchedFrom(partition, maxBytes));
  }

  #fetchedFrom(partition: AssignedPartition, partitionMaxBytes: number): FetchedFrom {
    const { cluster } = this.#options;
    const { topic, fetchOffset, fetchEpoch } = partition;
    const leaderEpoch = cluster.metadata.partition(topic, partition.partition)?.leaderEpoch ?? -1;
    partition.topicId ??= topicIdOf(cluster.metadata, topic);
    return {
      topic,
      topicId: partition.topicId ?? ZERO_UUID,
      draft: {
        partition: partition.partition,
        currentLeaderEpoch: leaderEpoch,
        fetchOffset,
        lastFetchedEpoch: fetchEpoch,
        partitionMaxBytes,
      },
    };
  }

  #request(part: Pick<FetchRequestDraft, "topics">, maxWaitMs: number): FetchRequestDraft {
    const { settings } = this.#options;
    return {
      ...part,
      maxWaitMs,
      minBytes: maxWaitMs === 0 ? 0 : settings.fetchMinBytes,
      // The broker returns at least one batch even if it is larger, so the consumer cannot stall.
      maxBytes: this.#freeBytes,
      isolationLevel: settings.isolationLevel === "read_committed" ? 1 : 0,
      rackId: settings.clientRack,
    };
  }
}

/** Bounds the latency of partitions that became fetchable after a longer long poll was sent. */
const POLL_INTERVAL_MS = 500;
/** Without `fetchesAhead`, there is no long poll while a slow reader has buffered records. */
const SHORT_POLL_INTERVAL_MS = 100;

/** Returns whether the broker evicted the request's session. A full fetch follows immediately. */
function isSessionLost({ sessionEpoch = -1 }: FetchRequestDraft, error: ErrorName): boolean {
  return (
    sessionEpoch > 0 &&
    (error === "FETCH_SESSION_ID_NOT_FOUND" || error === "INVALID_FETCH_SESSION_EPOCH")
  );
}

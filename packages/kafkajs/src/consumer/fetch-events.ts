/**
 * Emits FETCH_START and FETCH in the order of KafkaJS, which runs this loop for each broker:
 *
 *   FETCH_START --> fetch, for up to maxWaitTimeInMs --> FETCH --> handle all batches --.
 *        ^                        | failed                                              |
 *        '------------------------'-----------------------------------------------------'
 *
 * Applications read a FETCH without a batch as "caught up", and any FETCH as "alive". Naru fetches
 * each partition as soon as its batch is done, so the events do not map to its requests one to one.
 */
import {
  fetchNodeOf,
  type AssignedPartition,
  type Cluster,
  type FetchedChunk,
  type FetchOutcome,
  type FetchWatch,
} from "@naru/client/parts";
import type { Timer } from "@naru/runtime";
import type { HeldPartition } from "./assigned-partition.ts";
import type { RunContext } from "./batch-call.ts";
import type { Dispatcher } from "./dispatcher.ts";

export interface FetchEventsOptions extends Pick<RunContext, "link" | "flowControl"> {
  readonly cluster: Cluster;
  readonly held: ReadonlyMap<string, HeldPartition>;
  /** Returns the partitions that have a fetched batch. */
  readonly buffered: () => Iterable<AssignedPartition>;
  readonly dispatcher: () => Pick<Dispatcher, "hasHandler" | "hasFreeSlot">;
  readonly maxWaitMs: number;
  readonly isCommittedOnly: boolean;
}

const IDLE_FETCH_MS_MIN = 10;

export class FetchEvents implements FetchWatch {
  readonly #options: FetchEventsOptions;
  /** The brokers with a FETCH_START that no FETCH or failure has followed. */
  readonly #fetching = new Set<number>();
  /** The brokers whose last request failed. */
  readonly #failing = new Set<number>();
  /** The duration of each broker's last request that returned records. */
  readonly #durationsMs = new Map<number, number>();
  /** The batches that a FETCH has announced. */
  readonly #announced = new WeakSet<FetchedChunk>();
  /** Undefined while the member is joining or has stopped, when KafkaJS does not fetch. */
  #idleTimer: Timer | undefined;

  constructor(options: FetchEventsOptions) {
    this.#options = options;
  }

  /** Starts the events, after a join. */
  resume(): void {
    const { link, maxWaitMs } = this.#options;
    this.#idleTimer?.cancel();
    this.#idleTimer = link.clock.schedule(Math.max(IDLE_FETCH_MS_MIN, maxWaitMs), () => {
      this.resume();
      this.#emitForIdleBrokers();
    });
  }

  /** Stops the events until `resume`. */
  suspend(): void {
    this.#idleTimer?.cancel();
    this.#idleTimer = undefined;
    this.#fetching.clear();
  }

  started(nodeId: number): void {
    if (this.#isObserved && this.#batchesOf(nodeId).length === 0) this.#emitStart(nodeId);
  }

  ended(nodeId: number, durationMs: number, outcome: FetchOutcome): void {
    if (outcome === "failed") {
      this.#failing.add(nodeId);
      this.#fetching.delete(nodeId);
      return;
    }

    this.#failing.delete(nodeId);
    if (outcome === "records") this.#durationsMs.set(nodeId, durationMs);
    if (outcome === "expired" && this.#isObserved && this.#isCaughtUp(nodeId))
      this.#emitFetch(nodeId, durationMs);
  }

  /** Emits one FETCH for all of a broker's fetched batches, once the previous ones are done. */
  batchStarting(partition: AssignedPartition): void {
    if (!this.#isObserved || this.#announced.has(partition.firstChunk!)) return;

    const nodeId = this.#nodeOf(partition);
    const batches = this.#batchesOf(nodeId);
    if (nodeId === -1 || batches.some((batch) => this.#announced.has(batch))) return;

    for (const batch of batches) this.#announced.add(batch);
    this.#emitFetch(nodeId, this.#durationsMs.get(nodeId) ?? 0);
  }

  /** KafkaJS sleeps instead of fetching from a broker without an active partition. */
  #emitForIdleBrokers(): void {
    if (!this.#isObserved) return;

    const { cluster, maxWaitMs } = this.#options;
    const busy = new Set(this.#activePartitions().map(({ assigned }) => this.#nodeOf(assigned)));

    // The cluster may be unreachable, and KafkaJS would then fail at its next heartbeat.
    const isDown = (nodeId: number): boolean => nodeId === -1 || this.#failing.has(nodeId);
    if (busy.size > 0 && [...busy].every(isDown)) return;

    for (const nodeId of cluster.metadata.brokers.keys())
      if (!busy.has(nodeId)) this.#emitFetch(nodeId, maxWaitMs);
  }

  /** A long poll may omit partitions, so an empty response does not cover the whole broker. */
  #isCaughtUp(nodeId: number): boolean {
    // In KafkaJS, even an empty batch waits for a free handler.
    if (!this.#options.dispatcher().hasFreeSlot) return false;

    const partitions = this.#activePartitions().filter(
      ({ assigned }) => this.#nodeOf(assigned) === nodeId,
    );
    return partitions.length > 0 && !partitions.some((held) => this.#hasPendingWork(held));
  }

  #hasPendingWork({ assigned, backoff, isSeeking }: HeldPartition): boolean {
    const { link, isCommittedOnly } = this.#options;
    if (assigned.firstChunk !== undefined || assigned.isRevoked || isSeeking) return true;

    const isRetrying = backoff !== undefined || assigned.retryAtMs > link.clock.monotonicMs();
    const endOffset = isCommittedOnly ? assigned.lastStableOffset : assigned.highWatermark;
    const hasLag = endOffset === -1 || assigned.fetchOffset < endOffset;
    return isRetrying || (hasLag && !assigned.wasResponseEmpty);
  }

  /** Returns the partitions that are not paused, or whose handler is still running. */
  #activePartitions(): HeldPartition[] {
    const { held, flowControl, dispatcher } = this.#options;
    if (!dispatcher().hasHandler) return [];

    return [...held.values()].filter(
      ({ assigned, hasBatch }) => hasBatch || !flowControl.isPaused(assigned),
    );
  }

  #batchesOf(nodeId: number): FetchedChunk[] {
    return [...this.#options.buffered()]
      .filter((partition) => this.#nodeOf(partition) === nodeId)
      .map(({ firstChunk }) => firstChunk!);
  }

  #nodeOf(partition: AssignedPartition): number {
    const { cluster, link } = this.#options;
    return fetchNodeOf(partition, cluster.metadata, link.clock.monotonicMs());
  }

  /** Without a listener, the partitions are not visited. */
  get #isObserved(): boolean {
    const { events } = this.#options.link;
    const hasListeners = events.hasListeners("FETCH") || events.hasListeners("FETCH_START");
    return hasListeners && this.#idleTimer !== undefined;
  }

  #emitStart(nodeId: number): void {
    if (this.#fetching.has(nodeId)) return;

    this.#fetching.add(nodeId);
    this.#options.link.events.emit("FETCH_START", { nodeId: String(nodeId) as never });
  }

  #emitFetch(nodeId: number, durationMs: number): void {
    this.#emitStart(nodeId);
    this.#fetching.delete(nodeId);
    this.#options.link.events.emit("FETCH", {
      numberOfBatches: 0,
      duration: Math.round(durationMs),
      nodeId: String(nodeId) as never,
    });
  }
}

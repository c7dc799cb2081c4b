import type { AssignmentReader } from "@naru/client/parts";
import { numberOf } from "../cluster/cluster-options.ts";
import { offsetsAt, NEW_TOPIC_ERRORS } from "../cluster/topic-metadata.ts";
import { BatchCall, currentCall, type RunContext } from "./batch-call.ts";
import { failureOf, meansRejoin, nonRetriable, type Failure } from "./failures.ts";
import type { HeldPartition } from "./assigned-partition.ts";

export interface DispatcherOptions extends RunContext {
  readonly reader: AssignmentReader;
  readonly held: ReadonlyMap<string, HeldPartition>;
  readonly isCommittedOnly: boolean;
  readonly onBatchStarting: (held: HeldPartition) => void;
  readonly onCrash: (error: Error) => void;
}

/**
 * Dispatches fetched batches to handlers, one call per partition at a time, and retries failures.
 */
export class Dispatcher {
  readonly #options: DispatcherOptions;
  readonly #concurrency: number;
  /**
   * Running calls by partition name. A call stays here even if a rebalance stops waiting for it.
   */
  readonly #calls = new Map<string, BatchCall>();
  /** Names of the partitions whose pause, seek or backoff has changed since the last dispatch. */
  readonly #changed = new Set<string>();

  constructor(options: DispatcherOptions) {
    const { eachMessage, eachBatch, partitionsConsumedConcurrently } = options.config;
    this.#options = options;
    this.#concurrency =
      eachMessage || eachBatch ? Math.max(1, numberOf(partitionsConsumedConcurrently, 1)) : 0;
  }

  /** Whether `run` was given a handler. */
  get hasHandler(): boolean {
    return this.#concurrency > 0;
  }

  /** Whether another call may start. */
  get hasFreeSlot(): boolean {
    return this.#calls.size < this.#concurrency;
  }

  /** Whether no handler is running and no commit of its batch is in progress. */
  get isIdle(): boolean {
    return this.#calls.size === 0;
  }

  /** Schedules a dispatch that applies the pauses and seeks of these partitions. */
  revisit(names: Iterable<string>): void {
    for (const name of names) this.#changed.add(name);
    this.#options.reader.changed();
  }

  /** Applies pauses and seeks, and starts handlers up to the concurrency limit. */
  dispatch(): void {
    const { lease, reader } = this.#options;
    for (const name of this.#changed) {
      this.#changed.delete(name);
      const held = this.#findIdlePartition(name);
      if (held !== undefined) this.#applyFlowControl(held);
    }

    const isBlocked = lease.blocksRecords();
    for (const assigned of reader.assignment.buffered) {
      const held = this.#findIdlePartition(assigned.name);
      if (held === undefined) continue;
      this.#applyFlowControl(held);
      if (isBlocked || assigned.firstChunk === undefined || !this.hasFreeSlot) continue;
      reader.assignment.served(assigned);
      this.#runHandler(held).catch(this.#crash);
    }
  }

  /** Resolves when the handlers of these partitions, or of all partitions, have returned. */
  async waitForHandlers(partitions?: readonly HeldPartition[]): Promise<void> {
    const calls = [...this.#calls.values()].filter(
      ({ held }) => partitions?.includes(held) ?? true,
    );
    await Promise.all(calls.map(({ released: waitForHandlers }) => waitForHandlers.promise));
  }

  /** If called from inside a handler, limits how long `stop` waits for that handler. */
  limitWaitForCaller(): void {
    this.#caller?.limitWaitForCaller().catch(this.#crash);
  }

  warnOfStuckHandlers(sessionTimeoutMs: number): void {
    for (const call of this.#calls.values()) call.warnIfStuck(sessionTimeoutMs);
  }

  /**
   * Returns whether the caller is a handler of this partition that has since lost the partition.
   */
  isCallerStale(name: string): boolean {
    const held = this.#caller?.held;
    return held?.name === name && held.assigned.isGone;
  }

  /** Cleans up after a removed partition, including a pending seek that no longer applies. */
  onPartitionRemoved(held: HeldPartition): void {
    held.backoff?.cancel();
    this.#calls.get(held.name)?.warnIfAbandoned("its partition was revoked or lost");
    if (this.#calls.has(held.name) || held.assigned.isRecreated)
      this.#options.flowControl.seeks.delete(held.name);
  }

  get #caller(): BatchCall | undefined {
    return [...this.#calls.values()].find((call) => call === currentCall.get());
  }

  /** Returns undefined during a handler call or a seek, whose end revisits the partition. */
  #findIdlePartition(name: string): HeldPartition | undefined {
    const held = this.#options.held.get(name);
    if (held === undefined || held.assigned.isRevoked || held.isSeeking) return undefined;
    return this.#calls.has(name) ? undefined : held;
  }

  #applyFlowControl(held: HeldPartition): void {
    const { flowControl } = this.#options;
    const { assigned, name } = held;
    const offset = flowControl.seeks.get(name);
    if (offset !== undefined) {
      flowControl.seeks.delete(name);
      this.#seek(held, offset).catch(this.#crash);
    }
    assigned.isPaused =
      held.isSeeking || held.backoff !== undefined || flowControl.isPaused(assigned);
    // Discard the buffered records, because applications pause in order to limit memory use.
    if (assigned.isPaused && assigned.bufferedBytes > 0) assigned.seek(assigned.position);
  }

  async #seek(held: HeldPartition, offset: number): Promise<void> {
    const { link, commits, isCommittedOnly } = this.#options;
    const { topic, partition } = held.assigned;
    held.isSeeking = true;
    held.hasSought = true;
    const query = { topic, partitions: [partition], timestamp: offset, isCommittedOnly };
    const [end] =
      offset < 0 ? await link.call((cluster) => offsetsAt(cluster, query), NEW_TOPIC_ERRORS) : [];
    held.resolve(Number(end?.offset ?? offset));
    if (commits.isAutomatic) held.forceNextCommit();
    await commits.commitAutomatically();
    held.isSeeking = false;
    this.revisit([held.name]);
  }

  async #runHandler(held: HeldPartition): Promise<void> {
    const { commits, reader } = this.#options;
    const call = new BatchCall(this.#options, held);
    this.#calls.set(held.name, call);
    this.#options.onBatchStarting(held);

    try {
      await call.run();
      held.resetFailures();
    } catch (error) {
      this.#onFailed(held, failureOf(error));
    }
    // Apply the handler's seek first, so that a backward seek does not commit the end of the batch.
    if (!held.assigned.isGone) this.#applyFlowControl(held);
    reader.changed();
    await commits.commitAutomatically();
    this.#calls.delete(held.name);
    this.revisit([held.name]);
  }

  #onFailed(held: HeldPartition, error: Failure): void {
    const { link, onCrash } = this.#options;
    const isFailure = !meansRejoin(error);
    const attempt = isFailure ? held.recordFailure() : 0;
    if (isFailure && error.retriable === false) onCrash(nonRetriable(error));
    else if (isFailure && attempt >= link.retry.options.retries)
      onCrash(link.retry.retriesExceededError(error));
    else {
      held.backoff = link.clock.schedule(link.retry.backoffMsAfter(attempt), () => {
        held.backoff = undefined;
        this.revisit([held.name]);
      });
    }
  }

  readonly #crash = (error: unknown): void => this.#options.onCrash(nonRetriable(failureOf(error)));
}

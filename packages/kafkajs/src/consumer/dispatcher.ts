import type { Reading } from "@naru/client/parts";
import { numberOf } from "../cluster/cluster-options.ts";
import { offsetsAt, TOPIC_ON_ITS_WAY } from "../cluster/topic-metadata.ts";
import { within } from "../within.ts";
import { BatchCall, currentCall, type RunParts } from "./batch-call.ts";
import { failureOf, meansRejoin, nonRetriable, type Failure } from "./failures.ts";
import type { HeldPartition } from "./held-partition.ts";

export interface DispatcherOptions extends RunParts {
  readonly reading: Reading;
  /** In the order in which they are served. */
  readonly held: Map<string, HeldPartition>;
  readonly isCommittedOnly: boolean;
  readonly onCrash: (error: Error) => void;
}

/** How long `stop` waits for the handler that called it, which may be awaiting it. */
const OWN_HANDLER_MS = 1_000;

/** Gives fetched batches to handlers, one partition to one handler, and retries those that fail. */
export class Dispatcher {
  readonly #options: DispatcherOptions;
  readonly #concurrency: number;
  /** By the name of their partition. A call stays here after a rebalance has given up on it. */
  readonly #calls = new Map<string, BatchCall>();

  constructor(options: DispatcherOptions) {
    const { eachMessage, eachBatch, partitionsConsumedConcurrently } = options.config;
    this.#options = options;
    this.#concurrency =
      eachMessage || eachBatch ? Math.max(1, numberOf(partitionsConsumedConcurrently, 1)) : 0;
  }

  /** Applies pauses and seeks, and starts the handlers that can start. */
  dispatch(): void {
    const { held: all, lease } = this.#options;
    const hasLapsed = lease.hasLapsed();
    for (const held of all.values()) {
      if (held.assigned.isRevoked || held.isSeeking || this.#calls.has(held.name)) continue;
      this.#steer(held);
      if (
        hasLapsed ||
        held.assigned.firstChunk === undefined ||
        this.#calls.size >= this.#concurrency
      )
        continue;
      // It goes to the end, so that a busy partition starves no other.
      all.delete(held.name);
      all.set(held.name, held);
      this.#call(held).catch(this.#crash);
    }
  }

  /** Resolves when the handlers of these partitions have returned; by default all handlers. */
  async released(partitions?: readonly HeldPartition[]): Promise<void> {
    const calls = [...this.#calls.values()].filter(
      ({ held }) => partitions?.includes(held) ?? true,
    );
    await Promise.all(calls.map(({ released }) => released.promise));
  }

  /** When the running code belongs to a handler, limits how long that one is waited for. */
  excuseCaller(): void {
    const released = [...this.#calls.values()].find((call) => call === currentCall.get())?.released;
    if (released !== undefined)
      void within(this.#options.link.clock, OWN_HANDLER_MS, released.promise).then(
        released.resolve,
      );
  }

  #steer(held: HeldPartition): void {
    const { steering } = this.#options;
    const { assigned, name } = held;
    const offset = steering.seeks.get(name);
    if (offset !== undefined) {
      steering.seeks.delete(name);
      this.#seek(held, offset).catch(this.#crash);
    }
    assigned.isPaused = held.isSeeking || held.backoff !== undefined || steering.isPaused(assigned);
    // Pausing is how programs limit their memory.
    if (assigned.isPaused && assigned.bufferedBytes > 0) assigned.seek(assigned.position);
  }

  async #seek(held: HeldPartition, offset: number): Promise<void> {
    const { link, commits, reading, isCommittedOnly } = this.#options;
    const { topic, partition } = held.assigned;
    held.isSeeking = true;
    const query = { topic, partitions: [partition], timestamp: offset, isCommittedOnly };
    const [end] =
      offset < 0 ? await link.call((cluster) => offsetsAt(cluster, query), TOPIC_ON_ITS_WAY) : [];
    held.resolve(Number(end?.offset ?? offset));
    // It is committed also when it is the first position, which may have no commit.
    if (commits.isAutomatic) held.committed(-1);
    await commits.commitAutomatically();
    held.isSeeking = false;
    reading.changed();
  }

  async #call(held: HeldPartition): Promise<void> {
    const { commits, reading, steering } = this.#options;
    const call = new BatchCall(this.#options, held);
    this.#calls.set(held.name, call);
    try {
      await call.run();
      held.succeeded();
    } catch (error) {
      this.#failed(held, failureOf(error));
    }
    // A handler that has sought back must not have the end of its batch committed.
    if (held.assigned.isGone) steering.seeks.delete(held.name);
    else this.#steer(held);
    reading.changed();
    await commits.commitAutomatically();
    this.#calls.delete(held.name);
    reading.changed();
  }

  #failed(held: HeldPartition, error: Failure): void {
    const { link, reading, onCrash } = this.#options;
    const isFailure = !meansRejoin(error);
    const attempt = isFailure ? held.failed() : 0;
    if (isFailure && error.retriable === false) onCrash(nonRetriable(error));
    else if (isFailure && attempt >= link.retry.options.retries)
      onCrash(link.retry.exceeded(error));
    else {
      held.backoff = link.clock.schedule(link.retry.backoffMsAfter(attempt), () => {
        held.backoff = undefined;
        reading.changed();
      });
    }
  }

  readonly #crash = (error: unknown): void => this.#options.onCrash(nonRetriable(failureOf(error)));
}

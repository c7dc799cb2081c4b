import type { ShareConsumer, TopicPartition } from "@naru/client";
import { deferred, exponentialBackoffMs, toError, waitAtMost, type Clock } from "@naru/runtime";
import { hasCode } from "../delivery/forwarding-producer.ts";
import { nameOf } from "../delivery/partition-workers.ts";
import type { HandlerSlots } from "./handler-slots.ts";
import { ShareDeliveries, type ShareContainerOptions } from "./share-deliveries.ts";
import { shareConsumerOptions } from "./share-group-setup.ts";

const BACKOFF = { initialMs: 1_000, maxMs: 30_000 };
/** The part of the close timeout that is reserved for acknowledgements and leaving the group. */
const LEAVING_MS_MAX = 3_000;

/** One membership of a listener in its share group. It acquires one record for each free slot. */
export class ShareListenerConsumer {
  readonly deliveries: ShareDeliveries;
  /** Resolves after the member has left the group. */
  readonly closed: Promise<void>;
  assignment: readonly TopicPartition[] = [];
  /** The error that closed this consumer. */
  failure: Error | undefined;
  readonly #options: ShareContainerOptions;
  readonly #slots: HandlerSlots;
  readonly #clock: Clock;
  readonly #consumer: ShareConsumer;
  readonly #joined = deferred<void>();
  readonly #stopping = new AbortController();
  #hasJoined = false;
  #onCapacity: (() => void) | undefined;

  constructor(options: ShareContainerOptions, slots: HandlerSlots) {
    this.#options = options;
    this.#slots = slots;
    this.#clock = options.kafka.runtime.clock;
    this.#consumer = options.kafka.shareConsumer({
      ...shareConsumerOptions(options.consumer),
      onAssignment: (partitions) => this.#assigned(partitions),
    });
    this.deliveries = new ShareDeliveries({
      ...options,
      slots,
      shareConsumer: this.#consumer,
      onEnded: () => this.wake(),
    });
    this.closed = this.#run();
  }

  /** Resolves when the member has joined, stopped or failed. */
  get joined(): Promise<void> {
    return this.#joined.promise;
  }

  get isStopping(): boolean {
    return this.#stopping.signal.aborted;
  }

  /** Called when there may be capacity for more records. */
  wake(): void {
    this.#onCapacity?.();
  }

  /** Acquires no more records, and leaves the group when the running handlers have finished. */
  stop(): void {
    this.#stopping.abort();
    this.#joined.resolve();
    this.wake();
  }

  /** Like `stop`, but releases the records of handlers that do not finish in time. */
  async close(timeoutMs: number): Promise<void> {
    const leavingMs = Math.min(LEAVING_MS_MAX, timeoutMs / 4);
    this.stop();
    await waitAtMost(this.#clock, timeoutMs - leavingMs, this.closed);
    await waitAtMost(this.#clock, leavingMs, this.#consumer.close({ timeoutMs: leavingMs }));
  }

  async #run(): Promise<void> {
    for (let failureCount = 0; !this.isStopping;) {
      try {
        await this.#poll();
        failureCount = 0;
      } catch (error) {
        if (!this.isStopping) await this.#failed(failureCount, toError(error));
        failureCount += 1;
      }
    }
    await this.deliveries.drain();
    await this.#consumer.close();
  }

  async #poll(): Promise<void> {
    const { isBatch, maxBufferedBytes, deliveryLimit } = this.#options;
    // Handlers that finish in the same tick are then refilled by one fetch.
    await new Promise<void>((resolve) => {
      this.#clock.atEndOfTurn(resolve);
    });
    if (this.isStopping) return;
    const { freeCount } = this.#slots;
    if (freeCount === 0 || this.deliveries.sizeBytes >= maxBufferedBytes) {
      return new Promise((resolve) => {
        this.#onCapacity = resolve;
      });
    }
    void deliveryLimit?.refresh();
    const { signal } = this.#stopping;
    this.deliveries.add(
      await this.#consumer.poll({ signal, maxRecords: isBatch ? Infinity : freeCount }),
    );
  }

  async #failed(failureCount: number, error: Error): Promise<void> {
    const { kafka, name } = this.#options;
    if (!this.#hasJoined || hasCode(error, "CLOSED")) {
      if (!hasCode(error, "CLOSED"))
        kafka.logger.error(`listener ${name}: stopped until it is restarted. ${error.message}`);
      this.failure = error;
      this.stop();
      return;
    }
    kafka.logger.error(`listener ${name}: cannot consume records. Retrying. ${error.message}`);
    const backoffMs = exponentialBackoffMs(failureCount, BACKOFF);
    await this.#clock.after(backoffMs, this.#stopping.signal).catch(() => {});
  }

  #assigned(assignment: readonly TopicPartition[]): void {
    const { events } = this.#options;
    const [before, after] = [new Set(this.assignment.map(nameOf)), new Set(assignment.map(nameOf))];
    const revoked = this.assignment.filter((each) => !after.has(nameOf(each)));
    const added = assignment.filter((each) => !before.has(nameOf(each)));
    this.assignment = assignment;
    this.#hasJoined = true;
    this.#joined.resolve();
    if (revoked.length > 0) events.emit("revoked", { partitions: revoked });
    if (added.length > 0) events.emit("assigned", { partitions: added });
  }
}

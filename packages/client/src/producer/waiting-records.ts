import { Fifo, scheduleExpiry, type Clock, type Timer } from "@naru/runtime";
import { PayloadCopies } from "./payload-copies.ts";
import type { OutgoingRecord } from "./producer-batch.ts";

/** A record that cannot be appended to a batch yet. */
export interface WaitingRecord {
  readonly record: OutgoingRecord;
  readonly deadlineMs: number;
  /** Whether its serialization, and any metadata refresh for its partition, has finished. */
  isReady: boolean;
  /** False once it has failed or is in a batch. The batch then decides its outcome. */
  isWaiting: boolean;
  /** Called when it leaves its queue, after all earlier records. */
  onDequeue: (() => void) | undefined;
}

/**
 * Records that wait for topic metadata, for a serde, or for space in `buffer.memory`. Each topic
 * has a FIFO queue, and a record waits for at most `max.block.ms`.
 */
export class WaitingRecords {
  readonly #clock: Clock;
  readonly #maxBlockMs: number;
  readonly #errorFor: (topic: string) => Error;
  readonly #topics = new Map<string, Fifo<WaitingRecord>>();
  readonly #copies = new PayloadCopies();
  #timer: Timer | undefined;

  /** `errorFor` returns the error for a record of this topic that has timed out. */
  constructor(clock: Clock, maxBlockMs: number, errorFor: (topic: string) => Error) {
    this.#clock = clock;
    this.#maxBlockMs = maxBlockMs;
    this.#errorFor = errorFor;
  }

  get isEmpty(): boolean {
    return this.#topics.size === 0;
  }

  /**
   * Returns whether this topic has waiting records, so that a new record must queue behind them.
   */
  has(topic: string): boolean {
    return this.#topics.size > 0 && this.#topics.has(topic);
  }

  /** Topics with waiting records. */
  get topics(): Iterable<string> {
    return this.#topics.keys();
  }

  add(topic: string, record: OutgoingRecord): WaitingRecord {
    this.#copies.detach(record);

    const queue = this.#topics.get(topic) ?? new Fifo<WaitingRecord>();
    this.#topics.set(topic, queue);

    const deadlineMs = this.#clock.monotonicMs() + this.#maxBlockMs;
    const waiting = { record, deadlineMs, isReady: true, isWaiting: true, onDequeue: undefined };
    queue.push(waiting);
    this.#timer ??= this.#scheduleExpiry(this.#maxBlockMs);
    return waiting;
  }

  /** Retries the waiting records in order. `accept` returns false if a record must keep waiting. */
  retry(accept: (topic: string, record: OutgoingRecord) => boolean): void {
    for (const [topic, queue] of this.#topics) {
      for (let first = queue.peek(); first !== undefined; first = queue.peek()) {
        if (first.isWaiting && !(first.isReady && accept(topic, first.record))) break;
        first.isWaiting = false;
        queue.shift();
        first.onDequeue?.();
      }
      if (queue.size === 0) this.#topics.delete(topic);
    }
  }

  /** Resolves when all currently waiting records have been appended or have failed. */
  async drained(): Promise<void> {
    const dequeued = Array.from(this.#topics.values(), (queue) => {
      const last = queue.last();
      return new Promise<void>((resolve) => {
        if (last === undefined) {
          resolve();
          return;
        }

        const previous = last.onDequeue;
        last.onDequeue = () => {
          previous?.();
          resolve();
        };
      });
    });
    await Promise.all(dequeued);
  }

  /** Fails the waiting records of one topic, or of all topics. */
  fail(error: Error, topic?: string): void {
    for (const [name, queue] of this.#topics) {
      if (topic !== undefined && name !== topic) continue;
      this.#topics.delete(name);
      for (const waiting of queue) {
        failWaitingRecord(waiting, error);
        waiting.onDequeue?.();
      }
    }

    this.cancelIdleTimer();
  }

  /**
   * Cancels the timer if no record is waiting. It would otherwise keep a closed producer in memory.
   */
  cancelIdleTimer(): void {
    if (!this.isEmpty) return;
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #expire(): void {
    this.#timer = undefined;
    const nowMs = this.#clock.monotonicMs();

    let nextMs = Number.POSITIVE_INFINITY;
    for (const [topic, queue] of this.#topics) {
      let first = queue.peek();
      for (; first !== undefined && first.deadlineMs <= nowMs; first = queue.peek()) {
        queue.shift();
        failWaitingRecord(first, this.#errorFor(topic));
        first.onDequeue?.();
      }
      if (first === undefined) this.#topics.delete(topic);
      else nextMs = Math.min(nextMs, first.deadlineMs);
    }

    if (nextMs !== Number.POSITIVE_INFINITY) this.#timer = this.#scheduleExpiry(nextMs - nowMs);
  }

  #scheduleExpiry(delayMs: number): Timer {
    return scheduleExpiry(this.#clock, delayMs, () => this.#expire());
  }
}

/** Fails a waiting record. It stays in its queue, and is skipped when it reaches the head. */
export function failWaitingRecord(waiting: WaitingRecord, error: Error): void {
  if (!waiting.isWaiting) return;
  waiting.isWaiting = false;
  waiting.record.call.failed(waiting.record.index, error, false);
}

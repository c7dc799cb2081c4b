import { Fifo, type Clock, type Timer } from "@naru/runtime";
import type { OutgoingRecord } from "./producer-batch.ts";

/** A record that cannot go into a batch yet. */
export interface WaitingRecord {
  readonly record: OutgoingRecord;
  readonly deadlineMs: number;
  /** Its serde is done. */
  isReady: boolean;
  /** Taken back by its signal, or failed: passed over. */
  isOver: boolean;
  /** Called when it has left its queue, as all before it have. */
  onEnd: (() => void) | undefined;
}

/**
 * Records that wait for their topic's metadata, for a serde, or for room in `buffer.memory`: by
 * topic in their order, at most `max.block.ms`.
 */
export class WaitingRecords {
  readonly #clock: Clock;
  readonly #maxBlockMs: number;
  readonly #errorFor: (topic: string) => Error;
  readonly #topics = new Map<string, Fifo<WaitingRecord>>();
  #timer: Timer | undefined;

  /** `errorFor` says what a record of this topic has waited for in vain. */
  constructor(clock: Clock, maxBlockMs: number, errorFor: (topic: string) => Error) {
    this.#clock = clock;
    this.#maxBlockMs = maxBlockMs;
    this.#errorFor = errorFor;
  }

  get isEmpty(): boolean {
    return this.#topics.size === 0;
  }

  /** Whether records of this topic wait, so that a new one must wait behind them. */
  has(topic: string): boolean {
    return this.#topics.size > 0 && this.#topics.has(topic);
  }

  /** Topics with records that wait. */
  get topics(): Iterable<string> {
    return this.#topics.keys();
  }

  add(topic: string, record: OutgoingRecord): WaitingRecord {
    const queue = this.#topics.get(topic) ?? new Fifo<WaitingRecord>();
    this.#topics.set(topic, queue);
    const deadlineMs = this.#clock.monotonicMs() + this.#maxBlockMs;
    const waiting = { record, deadlineMs, isReady: true, isOver: false, onEnd: undefined };
    queue.push(waiting);
    this.#timer ??= this.#armed(this.#maxBlockMs);
    return waiting;
  }

  /** Tries those that wait, in their order; `accept` says whether one need not wait any more. */
  retry(accept: (topic: string, record: OutgoingRecord) => boolean): void {
    for (const [topic, queue] of this.#topics) {
      for (let first = queue.peek(); first !== undefined; first = queue.peek()) {
        if (!first.isOver && !(first.isReady && accept(topic, first.record))) break;
        queue.shift();
        first.onEnd?.();
      }
      if (queue.size === 0) this.#topics.delete(topic);
    }
  }

  /** Resolves once all that wait now are in batches or have failed. */
  async drained(): Promise<void> {
    const ends = Array.from(this.#topics.values(), (queue) => {
      const last = queue.last();
      return new Promise<void>((resolve) => {
        if (last === undefined) {
          resolve();
          return;
        }
        const before = last.onEnd;
        last.onEnd = () => {
          before?.();
          resolve();
        };
      });
    });
    await Promise.all(ends);
  }

  /** Fails all that wait, of one topic or of every one. */
  fail(error: Error, topic?: string): void {
    for (const [name, queue] of this.#topics) {
      if (topic !== undefined && name !== topic) continue;
      this.#topics.delete(name);
      for (const waiting of queue) {
        endWaiting(waiting, error);
        waiting.onEnd?.();
      }
    }
    this.cancelIdleTimer();
  }

  /** The timer outlives the records that armed it, and would keep a closed producer in memory. */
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
        endWaiting(first, this.#errorFor(topic));
        first.onEnd?.();
      }
      if (first === undefined) this.#topics.delete(topic);
      else nextMs = Math.min(nextMs, first.deadlineMs);
    }
    if (nextMs !== Number.POSITIVE_INFINITY) this.#timer = this.#armed(nextMs - nowMs);
  }

  #armed(delayMs: number): Timer {
    return this.#clock.schedule(delayMs, () => this.#expire());
  }
}

/** Fails a record that waits; it is passed over when its turn comes. */
export function endWaiting(waiting: WaitingRecord, error: Error): void {
  if (waiting.isOver) return;
  waiting.isOver = true;
  waiting.record.call.failed(waiting.record.index, error);
}

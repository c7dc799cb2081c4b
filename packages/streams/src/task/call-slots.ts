import { deferred, type Clock, type Deferred } from "@naru/runtime";
import type { AsyncMapping } from "../topology/plan.ts";

/** Starts a call, and identifies it. */
type Start = () => void;

interface Slots {
  readonly running: Set<Start>;
  readonly waiting: Set<Start>;
}

/** Limits the concurrent calls of each `mapValuesAsync` across all tasks of an instance. */
export class CallSlots {
  /** The clock of the calls' timeouts. */
  readonly clock: Clock;
  /** Called when a call has ended, which may allow a task to continue. */
  onRelease: (() => void) | undefined;
  readonly #slots = new Map<AsyncMapping, Slots>();
  #released: Deferred<void> | undefined;

  constructor(clock: Clock) {
    this.clock = clock;
  }

  /** Calls `start` as soon as a slot is free, in the order of the requests. */
  acquire(mapping: AsyncMapping, start: Start): void {
    if (!this.#slots.has(mapping))
      this.#slots.set(mapping, { running: new Set(), waiting: new Set() });
    this.#slots.get(mapping)!.waiting.add(start);
    this.#startNext(mapping);
  }

  /** Frees the slot of a call, or withdraws its request. */
  release(mapping: AsyncMapping, start: Start): void {
    const { running, waiting } = this.#slots.get(mapping)!;
    running.delete(start);
    waiting.delete(start);
    this.#startNext(mapping);

    this.#released?.resolve();
    this.#released = undefined;
    this.onRelease?.();
  }

  /** Resolves when the next call has ended. */
  nextRelease(): Promise<void> {
    return (this.#released ??= deferred()).promise;
  }

  #startNext(mapping: AsyncMapping): void {
    const { running, waiting } = this.#slots.get(mapping)!;
    const [start] = waiting;
    if (start === undefined || running.size >= mapping.concurrency) return;

    waiting.delete(start);
    running.add(start);
    start();
  }
}

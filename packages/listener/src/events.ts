import type { TopicPartition } from "@naru/client";
import { ConsumedRecord } from "@naru/client/parts";
import { reasonOf, StackTraces, type Logger } from "@naru/runtime";
import type { Failure, RawRecord } from "./delivery/delivery.ts";

/** The events that a listener emits. */
export interface ListenerEvents {
  /**
   * Partitions were assigned to this process. The list is empty if other members have them all.
   * The listener does not wait for a callback's promise before it processes their records.
   */
  readonly assigned: { readonly partitions: readonly TopicPartition[] };
  readonly revoked: { readonly partitions: readonly TopicPartition[] };
  /** An attempt failed, whether or not it will be retried. A `Hold` with a delay is no failure. */
  readonly failed: {
    readonly record: RawRecord;
    readonly attempt: number;
    readonly error: Failure;
  };
  /** The record will be retried, in place or from the next retry topic. */
  readonly retried: {
    readonly record: RawRecord;
    /** The number of the next attempt. */
    readonly attempt: number;
    readonly delayMs: number;
    /** The retry topic, or undefined if the record is retried in place. */
    readonly topic: string | undefined;
  };
  /**
   * No attempts remain. The record was dead-lettered, or discarded with `dltStrategy: "NO_DLT"`.
   */
  readonly dead: {
    readonly record: RawRecord;
    readonly error: Failure;
    readonly topic: string | undefined;
  };
  /**
   * A share group delivers the record for the last time, and there is no dead-letter topic. The
   * broker archives the record unless its handler succeeds in this process.
   */
  readonly lastDelivery: { readonly record: RawRecord; readonly deliveryCount: number };
  /** No record has arrived for `idleAfterMs`, and none is queued. Emitted repeatedly. */
  readonly idle: { readonly idleMs: number };
  /** A record has been processing or retrying in place for `stuckAfterMs`. Emitted repeatedly. */
  readonly stuck: {
    readonly record: RawRecord;
    readonly attempt: number;
    readonly durationMs: number;
  };
}

/** Calls event callbacks, and logs the errors that they throw. */
export class Emitter<Events extends object> {
  readonly #logger: Logger;
  readonly #stackTraces = new StackTraces();
  /** Runs a callback in the async context of the listener. */
  readonly #runInContext: (callback: () => void) => void;
  readonly #callbacks = new Map<keyof Events, Set<(event: never) => void>>();

  constructor(logger: Logger, run = (callback: () => void): void => callback()) {
    this.#runInContext = run;
    this.#logger = logger;
  }

  on<Name extends keyof Events>(name: Name, callback: (event: Events[Name]) => void): void {
    this.#callbacks.getOrInsert(name, new Set()).add(callback);
  }

  off<Name extends keyof Events>(name: Name, callback: (event: Events[Name]) => void): void {
    this.#callbacks.get(name)?.delete(callback);
  }

  emit<Name extends keyof Events>(name: Name, event: Events[Name]): void {
    for (const callback of this.#callbacks.get(name) ?? []) {
      try {
        this.#runInContext(() =>
          (callback as (event: Events[Name]) => void)(withEagerRecord(event)),
        );
      } catch (error) {
        const reason = reasonOf(error) + this.#stackTraces.once(error);
        this.#logger.error(
          `listener: a callback for the '${String(name)}' event threw an error: ${reason}`,
        );
      }
    }
  }
}

/** Replaces an event's lazy record with one that the application can copy and forward. */
function withEagerRecord<Event>(event: Event): Event {
  const { record } = event as { readonly record?: RawRecord };
  return record === undefined ? event : { ...event, record: new ConsumedRecord(record) };
}

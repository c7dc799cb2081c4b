import type { TopicPartition } from "@naru/client";
import { reasonOf, StackTraces, type Logger } from "@naru/runtime";

/** The same states as in Java. REBALANCING means that tasks are being assigned or restored. */
export type StreamsState =
  | "CREATED"
  | "REBALANCING"
  | "RUNNING"
  | "PENDING_SHUTDOWN"
  | "PENDING_ERROR"
  | "NOT_RUNNING"
  | "ERROR";

/** Receives each change of `KafkaStreams.state`. */
export type StateListener = (newState: StreamsState, oldState: StreamsState) => unknown;

/** Receives the progress of each partition that restores a store or a global table. */
export interface StateRestoreListener {
  /** Called first, even if there is nothing to restore. `endingOffset` is exclusive. */
  onRestoreStart?(
    topicPartition: TopicPartition,
    storeName: string,
    startingOffset: number,
    endingOffset: number,
  ): unknown;
  /** Called after each batch, with the offset of its last record and its number of records. */
  onBatchRestored?(
    topicPartition: TopicPartition,
    storeName: string,
    batchEndOffset: number,
    numRestored: number,
  ): unknown;
  /** Called when the store is restored. */
  onRestoreEnd?(topicPartition: TopicPartition, storeName: string, totalRestored: number): unknown;
  /** Called instead of `onRestoreEnd` if a rebalance, a shutdown or an error ends the restore. */
  onRestoreSuspended?(
    topicPartition: TopicPartition,
    storeName: string,
    totalRestored: number,
  ): unknown;
}

/** Calls the application's listeners, and logs their errors. */
export class Listeners {
  state: StateListener | undefined;
  restore: StateRestoreListener | undefined;
  readonly #logger: Logger;
  readonly #stackTraces = new StackTraces();
  readonly #currentState: () => StreamsState;
  #reportedState: StreamsState = "CREATED";

  constructor(logger: Logger, currentState: () => StreamsState) {
    this.#logger = logger;
    this.#currentState = currentState;
  }

  /** Must be called whenever the state may have changed. */
  reportState(): void {
    const listener = this.state;
    if (listener === undefined) return;

    const [newState, oldState] = [this.#currentState(), this.#reportedState];
    this.#reportedState = newState;
    if (newState !== oldState) this.#call("state", () => listener(newState, oldState));
  }

  reportRestore(report: (listener: StateRestoreListener) => unknown): void {
    const listener = this.restore;
    if (listener !== undefined) this.#call("restore", () => report(listener));
  }

  /** Uses a microtask, so that a listener cannot close the instance in the middle of a change. */
  #call(kind: string, call: () => unknown): void {
    Promise.resolve()
      .then(call)
      .catch((error: unknown) => {
        const reason = reasonOf(error) + this.#stackTraces.once(error);
        this.#logger.warn(`streams: the ${kind} listener failed: ${reason}`);
      });
  }
}

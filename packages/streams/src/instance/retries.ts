import type { Kafka } from "@naru/client";
import { OutageLog } from "@naru/client/parts";
import { exponentialBackoffMs, messageOf, toError } from "@naru/runtime";
import { codeOf, StreamsError } from "../streams-error.ts";

/**
 * Errors that mean this instance was fenced or lost its transaction. A new producer and a rejoin
 * recover from them.
 */
const TASK_MIGRATED_CODES: ReadonlySet<unknown> = new Set([
  "ILLEGAL_GENERATION",
  "UNKNOWN_MEMBER_ID",
  "GROUP_ID_NOT_FOUND",
  "REBALANCE_IN_PROGRESS",
  "PRODUCER_FENCED",
  "INVALID_PRODUCER_EPOCH",
  "INVALID_PRODUCER_ID_MAPPING",
  "INVALID_TXN_STATE",
  "TRANSACTION_ABORTABLE",
  "OUT_OF_ORDER_SEQUENCE_NUMBER",
  "UNKNOWN_PRODUCER_ID",
  "TIMED_OUT",
]);
const BACKOFF = { initialMs: 20, maxMs: 1_000 };

/** Returns whether the error is recoverable by restarting from the last commit. */
export function isRecoverable(error: unknown): boolean {
  return (
    (error as { retriable?: unknown } | null)?.retriable === true ||
    TASK_MIGRATED_CODES.has(codeOf(error))
  );
}

/** Retries recoverable errors until they have persisted for `task.timeout.ms`. */
export class Retries {
  readonly #kafka: Kafka;
  readonly #timeoutMs: number;
  readonly #signal: AbortSignal;
  readonly #outages: OutageLog;
  #failingSinceMs = 0;
  #count = 0;

  constructor(kafka: Kafka, timeoutMs: number, signal: AbortSignal = new AbortController().signal) {
    this.#kafka = kafka;
    this.#timeoutMs = timeoutMs;
    this.#signal = signal;
    this.#outages = new OutageLog(kafka.logger);
  }

  /** Runs `work`, and retries it after recoverable errors. */
  async run<Result>(work: () => Promise<Result>): Promise<Result> {
    for (;;) {
      try {
        const result = await work();
        this.onSuccess();
        return result;
      } catch (error) {
        this.#signal.throwIfAborted();
        if (!isRecoverable(error)) throw error;
        await this.backOff(error, messageOf(error));
      }
    }
  }

  /**
   * Logs a warning and backs off. Throws TASK_TIMED_OUT if errors have persisted past the timeout.
   */
  async backOff(cause: unknown, warning: string): Promise<void> {
    const {
      runtime: { clock },
      logger,
    } = this.#kafka;
    if (this.#count === 0) this.#failingSinceMs = clock.monotonicMs();
    if (clock.monotonicMs() - this.#failingSinceMs > this.#timeoutMs) {
      throw new StreamsError(
        "TASK_TIMED_OUT",
        `The instance made no progress for ${this.#timeoutMs} ms (taskTimeoutMs): ${warning}`,
        { cause },
      );
    }
    if (this.#outages.isNew("streams", cause)) logger.warn(`streams: ${warning}`);
    this.#count += 1;
    await clock.after(exponentialBackoffMs(this.#count - 1, BACKOFF), this.#signal);
  }

  onSuccess(): void {
    this.#count = 0;
    this.#outages.recovered("streams");
  }
}

/** Stops waiting for a promise when the signal aborts. */
export function unlessAborted<Result>(
  promise: Promise<Result>,
  signal: AbortSignal,
): Promise<Result> {
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(toError(signal.reason));
    if (signal.aborted) abort();
    signal.addEventListener("abort", abort, { once: true });
    promise.finally(() => signal.removeEventListener("abort", abort)).then(resolve, reject);
  });
}

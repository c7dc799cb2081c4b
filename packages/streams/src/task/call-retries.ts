import {
  exponentialBackoffMs,
  reasonOf,
  type Clock,
  type Logger,
  type StackTraces,
} from "@naru/runtime";

const BACKOFF = { initialMs: 50, maxMs: 1_000 };
/** Minimum interval between a node's warnings about retries. */
const WARNING_INTERVAL_MS = 30_000;

interface Failure {
  readonly node: string;
  readonly error: unknown;
  readonly taskTimeoutMs: number;
  readonly logger: Logger;
  readonly stackTraces: StackTraces;
}

interface FailingCall {
  readonly node: string;
  /** When its first attempt failed, on the monotonic clock. */
  sinceMs: number;
  retryCount: number;
}

/** The `mapValuesAsync` calls of an instance that are being retried. */
export class CallRetries {
  /** Set by the test driver, which counts a backoff as elapsed without waiting for it. */
  skipsBackoff = false;
  readonly #failing = new Map<object, FailingCall>();
  readonly #lastWarningMs = new Map<string, number>();
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The call that has been failing the longest. */
  get oldest(): Readonly<FailingCall> | undefined {
    return this.#failing.values().next().value;
  }

  /** Records a failed attempt. Returns the backoff, or undefined after `taskTimeoutMs`. */
  failed(call: object, failure: Failure): number | undefined {
    const { node, error, taskTimeoutMs, logger, stackTraces } = failure;
    const nowMs = this.#clock.monotonicMs();
    const failing = this.#failing.get(call) ?? { node, sinceMs: nowMs, retryCount: 0 };
    const remainingMs = failing.sinceMs + taskTimeoutMs - nowMs;
    if (remainingMs <= 0) return undefined;

    if (nowMs >= (this.#lastWarningMs.get(node) ?? -Infinity) + WARNING_INTERVAL_MS) {
      this.#lastWarningMs.set(node, nowMs);
      logger.warn(
        `streams: a mapValuesAsync call of node ${node} failed, and is retried for up to ` +
          `${taskTimeoutMs} ms (taskTimeoutMs): ${reasonOf(error)}${stackTraces.once(error)}`,
      );
    }

    const backoffMs = Math.min(
      Math.ceil(remainingMs),
      exponentialBackoffMs(failing.retryCount, BACKOFF),
    );
    failing.retryCount += 1;
    this.#failing.set(call, failing);
    if (!this.skipsBackoff) return backoffMs;

    failing.sinceMs -= backoffMs;
    return 0;
  }

  ended(call: object): void {
    this.#failing.delete(call);
  }
}

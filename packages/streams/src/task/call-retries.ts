import { exponentialBackoffMs, messageOf } from "@naru/runtime";
import type { TaskHost } from "./task-host.ts";

const BACKOFF = { initialMs: 50, maxMs: 1_000 };
/** Minimum interval between a node's warnings about retries. */
const WARNING_INTERVAL_MS = 30_000;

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
  readonly #warnedMs = new Map<string, number>();

  /** The call that has been failing the longest. */
  get oldest(): Readonly<FailingCall> | undefined {
    return this.#failing.values().next().value;
  }

  /** Records a failed attempt. Returns the backoff, or undefined after `taskTimeoutMs`. */
  failed(host: TaskHost, node: string, call: object, error: unknown): number | undefined {
    const { taskTimeoutMs } = host.settings;
    const nowMs = host.callSlots.clock.monotonicMs();
    const failing = this.#failing.get(call) ?? { node, sinceMs: nowMs, retryCount: 0 };
    const leftMs = failing.sinceMs + taskTimeoutMs - nowMs;
    if (leftMs <= 0) return undefined;

    if (nowMs >= (this.#warnedMs.get(node) ?? -Infinity) + WARNING_INTERVAL_MS) {
      this.#warnedMs.set(node, nowMs);
      host.logger.warn(
        `streams: a mapValuesAsync call of node ${node} failed, and is retried for up to ` +
          `${taskTimeoutMs} ms (taskTimeoutMs): ${messageOf(error)}`,
      );
    }

    const backoffMs = Math.min(
      Math.ceil(leftMs),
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

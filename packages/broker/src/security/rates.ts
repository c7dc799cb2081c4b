/** The sampling window of a quota: `quota.window.num` and `quota.window.size.seconds`. */
export interface QuotaWindow {
  readonly sampleCount: number;
  readonly sampleMs: number;
}

/** A rate over a window of recent samples, as in Kafka's quotas. Times are monotonic. */
export class SampledRate {
  readonly #window: QuotaWindow;
  /** Oldest first. */
  readonly #samples: { readonly startMs: number; lastMs: number; sum: number }[] = [];

  constructor(window: QuotaWindow) {
    this.#window = window;
  }

  /** Records an amount. A negative amount reverts one that was just recorded. */
  record(amount: number, nowMs: number): void {
    const current = this.#samples.at(-1);
    if (current === undefined || nowMs - current.startMs >= this.#window.sampleMs) {
      this.#expire(nowMs);
      this.#samples.push({ startMs: nowMs, lastMs: nowMs, sum: amount });
      return;
    }
    current.sum += amount;
    current.lastMs = nowMs;
  }

  /** Returns the delay that brings the rate down to `perSecond`, or 0 if it is within the limit. */
  throttleMs(perSecond: number, nowMs: number): number {
    this.#expire(nowMs);
    const { sampleCount, sampleMs } = this.#window;
    const elapsedMs = nowMs - (this.#samples[0]?.startMs ?? nowMs);
    // Missing samples count as empty, which allows an initial burst.
    const missingCount = Math.max(0, sampleCount - 1 - Math.floor(elapsedMs / sampleMs));
    const sum = this.#samples.reduce((total, sample) => total + sample.sum, 0);
    return asThrottleMs((sum / perSecond) * 1_000 - elapsedMs - missingCount * sampleMs);
  }

  #expire(nowMs: number): void {
    const oldestMs = nowMs - this.#window.sampleCount * this.#window.sampleMs;
    while (this.#samples.length > 0 && this.#samples[0]!.lastMs <= oldestMs) this.#samples.shift();
  }
}

/**
 * The token bucket of KIP-599. It refills at the quota rate, holds at most one window's worth of
 * tokens, and can go negative.
 */
export class TokenBucket {
  readonly #windowSeconds: number;
  #tokens = Number.POSITIVE_INFINITY;
  #lastMs = 0;

  constructor({ sampleCount, sampleMs }: QuotaWindow) {
    this.#windowSeconds = (sampleCount * sampleMs) / 1_000;
  }

  /** Takes tokens and returns the time until the balance is no longer negative. */
  take(count: number, { perSecond, nowMs }: { perSecond: number; nowMs: number }): number {
    const filled = this.#tokens + (perSecond * (nowMs - this.#lastMs)) / 1_000;
    this.#tokens = Math.min(filled, perSecond * this.#windowSeconds) - count;
    this.#lastMs = nowMs;
    return asThrottleMs((-this.#tokens / perSecond) * 1_000);
  }
}

/** `throttle_time_ms` is an int32. */
function asThrottleMs(ms: number): number {
  return ms > 0 ? Math.min(Math.round(ms), 0x7fff_ffff) : 0;
}

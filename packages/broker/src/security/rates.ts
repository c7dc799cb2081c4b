/** The samples over which a quota is measured: `quota.window.num`, `quota.window.size.seconds`. */
export interface QuotaWindow {
  readonly sampleCount: number;
  readonly sampleMs: number;
}

/** A rate over the last samples, as Kafka measures it for quotas. Times are monotonic. */
export class SampledRate {
  readonly #window: QuotaWindow;
  /** The oldest first. */
  readonly #samples: { readonly startMs: number; lastMs: number; sum: number }[] = [];

  constructor(window: QuotaWindow) {
    this.#window = window;
  }

  /** Counts an amount. A negative one takes back what was counted just before. */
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

  /** The pause after which the rate is down to `perSecond`; 0 when it is not above. */
  throttleMs(perSecond: number, nowMs: number): number {
    this.#expire(nowMs);
    const { sampleCount, sampleMs } = this.#window;
    const elapsedMs = nowMs - (this.#samples[0]?.startMs ?? nowMs);
    // A young rate counts as if the missing samples were empty, which allows a first burst.
    const missingCount = Math.max(0, sampleCount - 1 - Math.floor(elapsedMs / sampleMs));
    const sum = this.#samples.reduce((total, sample) => total + sample.sum, 0);
    return asThrottleMs((sum / perSecond) * 1_000 - elapsedMs - missingCount * sampleMs);
  }

  #expire(nowMs: number): void {
    const oldestMs = nowMs - this.#window.sampleCount * this.#window.sampleMs;
    while (this.#samples.length > 0 && this.#samples[0]!.lastMs <= oldestMs) this.#samples.shift();
  }
}

/** The bucket of KIP-599: it fills at the quota's rate up to one window, and may be overdrawn. */
export class TokenBucket {
  readonly #windowSeconds: number;
  #tokens = Number.POSITIVE_INFINITY;
  #lastMs = 0;

  constructor({ sampleCount, sampleMs }: QuotaWindow) {
    this.#windowSeconds = (sampleCount * sampleMs) / 1_000;
  }

  /** Takes tokens, and returns the time until the bucket is no longer overdrawn. */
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

import type { NetworkLimits } from "./network-limits.ts";

/** Minimum bytes of an incomplete frame that must arrive in each `naru.frame.timeout.ms`. */
const PROGRESS_BYTES = 65_536;

/**
 * Tracks the idle timeout and the frame timeout of a connection, in monotonic milliseconds. Slow
 * connections and large frames are allowed. Only a frame that barely grows times out.
 */
export class ReadTimeouts {
  #lastActiveMs: number;
  /** When the incomplete frame last made progress, or undefined if there is none. */
  #progressMs: number | undefined;
  #progressBytes = 0;

  constructor(nowMs: number) {
    this.#lastActiveMs = nowMs;
  }

  get lastActiveMs(): number {
    return this.#lastActiveMs;
  }

  recordActivity(nowMs: number): void {
    this.#lastActiveMs = nowMs;
  }

  /** Records the received bytes of an incomplete frame. 0 means no frame, or reading is paused. */
  recordFrameProgress(bytes: number, nowMs: number): void {
    this.#lastActiveMs = nowMs;
    if (bytes === 0) {
      this.#progressMs = undefined;
      return;
    }
    const hasGrown = bytes >= this.#progressBytes + PROGRESS_BYTES;
    // A lower count than before means that a new frame has started.
    if (this.#progressMs === undefined || hasGrown || bytes < this.#progressBytes) {
      this.#progressMs = nowMs;
      this.#progressBytes = bytes;
    }
  }

  /** Returns which timeout has expired, if any. */
  check(nowMs: number, limits: NetworkLimits): "frame" | "idle" | undefined {
    if (this.#progressMs !== undefined && nowMs >= this.#progressMs + limits.frameTimeoutMs) {
      return "frame";
    }
    if (limits.idleMaxMs >= 0 && nowMs >= this.#lastActiveMs + limits.idleMaxMs) return "idle";
    return undefined;
  }

  /** Returns when `check` must be called next. */
  nextDeadlineMs(limits: NetworkLimits): number {
    const idleMs =
      limits.idleMaxMs < 0 ? Number.POSITIVE_INFINITY : this.#lastActiveMs + limits.idleMaxMs;
    if (this.#progressMs === undefined) return idleMs;
    return Math.min(idleMs, this.#progressMs + limits.frameTimeoutMs);
  }
}

import type { Clock, Logger, Timer } from "@naru/runtime";

export interface HeartbeatTimerOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  /** false: a heartbeat never comes early. Default: true. */
  readonly isAligned?: boolean | undefined;
  /** Sends one heartbeat. It never rejects. */
  readonly beat: () => Promise<void>;
}

/**
 * Sends heartbeats, one at a time, whatever the loop over records does. When user code has blocked
 * the event loop for so long that a heartbeat was missed, a warning says so: once, and again only
 * when it was twice as long.
 */
export class HeartbeatTimer {
  readonly #options: HeartbeatTimerOptions;
  #timer: Timer | undefined;
  #isRunning = false;
  #isBeating = false;
  /** The next one is due as soon as the one on its way was answered. */
  #isHurried = false;
  #intervalMs = 0;
  #blockedMsMax = 0;

  constructor(options: HeartbeatTimerOptions) {
    this.#options = options;
  }

  /** A heartbeat is on its way. */
  get isBeating(): boolean {
    return this.#isBeating;
  }

  /** The first heartbeat comes after one interval; while it runs, only the interval changes. */
  start(intervalMs: number): void {
    this.#intervalMs = intervalMs;
    if (this.#isRunning) return;
    this.#isRunning = true;
    this.#arm(intervalMs);
  }

  stop(): void {
    this.#isRunning = false;
    this.#isHurried = false;
    this.#timer?.cancel();
  }

  /** Sends the next one now, or right after the one that is on its way. */
  hurry(): void {
    if (!this.#isRunning) return;
    if (this.#isBeating) this.#isHurried = true;
    else this.#arm(0);
  }

  #arm(delayMs: number): void {
    const { clock } = this.#options;
    const dueMs = clock.monotonicMs() + delayMs;
    this.#timer?.cancel();
    this.#timer = clock.schedule(delayMs, () => {
      this.#checkLateness(clock.monotonicMs() - dueMs);
      if (this.#isBeating) this.#isHurried = true;
      else void this.#beat();
    });
  }

  async #beat(): Promise<void> {
    this.#isBeating = true;
    await this.#options.beat();
    this.#isBeating = false;
    if (!this.#isRunning) return;
    this.#arm(this.#isHurried ? 0 : this.#untilNextMs());
    this.#isHurried = false;
  }

  /**
   * One interval, or up to half of one less: the members of a process then beat in the same turn of
   * the event loop. Waking up costs an idle process more than a heartbeat does.
   */
  #untilNextMs(): number {
    if (this.#options.isAligned === false) return this.#intervalMs;
    const stepMs = Math.max(1, this.#intervalMs / 2);
    return this.#intervalMs - (this.#options.clock.monotonicMs() % stepMs);
  }

  #checkLateness(lateMs: number): void {
    if (lateMs < Math.max(this.#intervalMs, 2 * this.#blockedMsMax, BLOCKED_MS_MIN)) return;
    this.#blockedMsMax = lateMs;
    this.#options.logger.warn(
      `consumer: the event loop was blocked for ${Math.round(lateMs)} ms or longer, so no ` +
        "heartbeat was sent. The group removes a member that sends no heartbeat within the " +
        "session timeout. Move long-running work to a worker thread, or yield to the event " +
        "loop regularly.",
    );
  }
}

/** Less is no matter for any session. */
const BLOCKED_MS_MIN = 1_000;

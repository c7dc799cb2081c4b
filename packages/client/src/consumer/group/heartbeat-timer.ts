import { advise, type Clock, type Logger, type Timer } from "@naru/runtime";

export interface HeartbeatTimerOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Whether heartbeats may be sent early to align them with other members. Default: true. */
  readonly isAligned?: boolean | undefined;
  /** Sends one heartbeat. It never rejects. */
  readonly sendHeartbeat: () => Promise<void>;
}

/**
 * Sends heartbeats one at a time, independently of the consume loop. Logs a warning if user code
 * blocks the event loop long enough to miss a heartbeat, and again only if a later block is at
 * least twice as long.
 */
export class HeartbeatTimer {
  readonly #options: HeartbeatTimerOptions;
  #timer: Timer | undefined;
  #isRunning = false;
  #isInFlight = false;
  /** Whether to send the next heartbeat as soon as the one in flight completes. */
  #isNextImmediate = false;
  #intervalMs = 0;
  #blockedMsMax = 0;

  constructor(options: HeartbeatTimerOptions) {
    this.#options = options;
  }

  /** Whether a heartbeat is in flight. */
  get isInFlight(): boolean {
    return this.#isInFlight;
  }

  /** Schedules the first heartbeat after one interval. If running, only updates the interval. */
  start(intervalMs: number): void {
    this.#intervalMs = intervalMs;
    if (this.#isRunning) return;
    this.#isRunning = true;
    this.#schedule(intervalMs);
  }

  stop(): void {
    this.#isRunning = false;
    this.#isNextImmediate = false;
    this.#timer?.cancel();
  }

  /** Sends a heartbeat now, or right after the one in flight. */
  sendNow(): void {
    if (!this.#isRunning) return;
    if (this.#isInFlight) this.#isNextImmediate = true;
    else this.#schedule(0);
  }

  #schedule(delayMs: number): void {
    const { clock } = this.#options;
    const dueMs = clock.monotonicMs() + delayMs;
    this.#timer?.cancel();
    this.#timer = clock.schedule(delayMs, () => {
      this.#checkLateness(clock.monotonicMs() - dueMs);
      if (this.#isInFlight) this.#isNextImmediate = true;
      else void this.#send();
    });
  }

  async #send(): Promise<void> {
    this.#isInFlight = true;
    await this.#options.sendHeartbeat();
    this.#isInFlight = false;
    if (!this.#isRunning) return;
    this.#schedule(this.#isNextImmediate ? 0 : this.#untilNextMs());
    this.#isNextImmediate = false;
  }

  /**
   * Returns the interval, shortened by up to half so that all members in the process heartbeat in
   * the same event-loop iteration. For an idle process, a wakeup costs more than a heartbeat.
   */
  #untilNextMs(): number {
    if (this.#options.isAligned === false) return this.#intervalMs;
    const stepMs = Math.max(1, this.#intervalMs / 2);
    return this.#intervalMs - (this.#options.clock.monotonicMs() % stepMs);
  }

  #checkLateness(lateMs: number): void {
    if (lateMs < Math.max(this.#intervalMs, 2 * this.#blockedMsMax, BLOCKED_MS_MIN)) return;
    this.#blockedMsMax = lateMs;
    advise(
      this.#options,
      "NARU_EVENT_LOOP_BLOCKED",
      `consumer: the event loop was blocked for ${Math.round(lateMs)} ms or longer, so no ` +
        "heartbeat was sent. The group removes a member that sends no heartbeat within the " +
        "session timeout. Move long-running work to a worker thread, or yield to the event " +
        "loop regularly.",
    );
  }
}

/** Shorter delays do not endanger a session, so they are not logged. */
const BLOCKED_MS_MIN = 1_000;

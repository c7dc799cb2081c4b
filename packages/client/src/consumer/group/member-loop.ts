import { toError, waitAtMost, type Clock } from "@naru/runtime";

/** What a loop has to know of a step of a member's rules. */
interface Step {
  readonly kind: string;
}

export interface MemberLoopOptions<Taken extends Step> {
  /** Schedules the timeouts of `end`. */
  readonly clock: Pick<Clock, "schedule">;
  /** "wait" waits for `wake`; "leave" and "fail" end the loop. */
  readonly next: () => Taken;
  /** The signal aborts when the member is to leave. */
  readonly take: (step: Taken, signal: AbortSignal) => Promise<void>;
  /** A step could not be taken, and no retry helps. The rules say what comes next. */
  readonly failed: (error: Error) => void;
}

/** What a member still does when it is to leave. */
const stepsOfLeaving = new Set(["revoke", "lose", "fail"]);

/** Takes the steps of a member's rules, one after the other. */
export class MemberLoop<Taken extends Step> {
  readonly #options: MemberLoopOptions<Taken>;
  #running: Promise<void> = Promise.resolve();
  #leaving: AbortController | undefined;
  #isWoken = false;
  #resolve: (() => void) | undefined;

  constructor(options: MemberLoopOptions<Taken>) {
    this.#options = options;
  }

  get isRunning(): boolean {
    return this.#leaving !== undefined;
  }

  /** Does nothing when the loop runs. `prepare` comes before the first step. */
  start(prepare: () => void): void {
    if (this.#leaving !== undefined) return;
    const leaving = new AbortController();
    this.#leaving = leaving;
    // An earlier loop may still hang in user code: calls to the owner never overlap.
    this.#running = this.#running.then(async () => {
      prepare();
      await this.#run(leaving.signal);
      if (this.#leaving === leaving) this.#leaving = undefined;
    });
  }

  /** Something may have changed what comes next. */
  wake(): void {
    this.#isWoken = true;
    this.#resolve?.();
  }

  /**
   * Ends the loop once its rules say "leave", then says goodbye. Both end in time: a member whose
   * user code hangs says goodbye, too, so that others can go on.
   */
  async end(goodbye: () => Promise<void>, timeoutMs: number): Promise<void> {
    if (this.#leaving === undefined) return;
    this.#leaving.abort();
    this.#leaving = undefined;
    this.wake();
    const goodbyeMs = Math.min(GOODBYE_MS, timeoutMs / 2);
    await waitAtMost(this.#options.clock, timeoutMs - goodbyeMs, this.#running);
    await waitAtMost(this.#options.clock, goodbyeMs, goodbye());
  }

  async #run(signal: AbortSignal): Promise<void> {
    for (;;) {
      this.#isWoken = false;
      const step = this.#options.next();
      // After its goodbye the rules may ask a member to go on: a late response has reached them, or
      // it was started again. Such a step would be broken off at once, and be asked for for ever.
      if (step.kind === "leave" || (signal.aborted && !stepsOfLeaving.has(step.kind))) return;
      if (step.kind === "wait") await this.#news();
      else await this.#take(step, signal);
      if (step.kind === "fail") return;
    }
  }

  async #take(step: Taken, signal: AbortSignal): Promise<void> {
    // Whoever hears of the failure may start the member again.
    if (step.kind === "fail" && !signal.aborted) this.#leaving = undefined;
    try {
      await this.#options.take(step, signal);
    } catch (error) {
      // What was broken off because the member leaves has not failed.
      if (!signal.aborted) this.#options.failed(toError(error));
    }
  }

  async #news(): Promise<void> {
    if (this.#isWoken) return;
    await new Promise<void>((resolve) => {
      this.#resolve = resolve;
    });
    this.#resolve = undefined;
  }
}

/** How much of the time is left for the goodbye, at most. */
const GOODBYE_MS = 5_000;

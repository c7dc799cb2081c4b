import type { Timer } from "@naru/runtime";
import type { CallSlots } from "../task/call-slots.ts";
import type { LocalTasks } from "./local-tasks.ts";

const CHECK_INTERVAL_MS = 250;
/** A rebalance or a shutdown stops waiting for a call that has been failing for this long. */
const ABANDON_AFTER_MS = 5_000;

/** Ends a commit that waits for failing calls. The tasks must then roll back. */
export class CallsAbandonedError extends Error {
  readonly retriable = true;
}

interface CallWaitOptions {
  readonly slots: CallSlots;
  readonly localTasks: LocalTasks;
  readonly stopSignal: AbortSignal;
  /** Applies an assignment that revokes no running task, and starts restored tasks. */
  readonly applyAssignment: () => Promise<void>;
}

/** Keeps the instance in its group while a flush waits for calls and so blocks the stream loop. */
export class CallWait {
  readonly #options: CallWaitOptions;
  #timer: Timer | undefined;
  #isCheckDue = false;

  constructor(options: CallWaitOptions) {
    this.#options = options;
  }

  /** Called before each wait for a call. Ends that wait when the next check is due. */
  async check(): Promise<void> {
    const { slots, localTasks, stopSignal, applyAssignment } = this.#options;
    this.#timer ??= slots.clock.schedule(CHECK_INTERVAL_MS, () => {
      this.#timer = undefined;
      this.#isCheckDue = true;
      slots.wake();
    });
    if (!this.#isCheckDue) return;
    this.#isCheckDue = false;

    if (localTasks.interruption !== undefined) throw localTasks.interruption;
    await localTasks.resetPollTimer();
    if (!stopSignal.aborted && !localTasks.isRevokingRunningTask) return applyAssignment();

    const { oldest } = slots.retries;
    if (oldest === undefined || slots.clock.monotonicMs() < oldest.sinceMs + ABANDON_AFTER_MS)
      return;
    throw new CallsAbandonedError(
      `The ${stopSignal.aborted ? "shutdown" : "rebalance"} continues without a commit, because a ` +
        `mapValuesAsync call of node ${oldest.node} has been failing for at least ${ABANDON_AFTER_MS} ms.`,
    );
  }

  /** Called when the flush has ended. */
  end(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#isCheckDue = false;
  }
}

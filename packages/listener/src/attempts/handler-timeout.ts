import type { Clock } from "@naru/runtime";
import type { Work } from "../delivery/running-batch.ts";
import { handlerTimeoutError } from "../failure-text.ts";
import type { ListenerLogger } from "../listener-logger.ts";
import type { Call } from "./attempts.ts";

/** The time that a handler gets to react to its signal before a warning. */
const GRACE_MS = 1_000;

/** Applies `handlerTimeoutMs`, which aborts a call's signal and transaction, and fails it. */
export class HandlerTimeout {
  readonly #clock: Clock;
  readonly #logger: ListenerLogger;
  readonly #timeoutMs: number | undefined;
  /** The ordered calls that are still running after their timeout, with the time of the timeout. */
  readonly #overdue = new Map<Work, number>();

  constructor(timeoutMs: number | undefined, clock: Clock, logger: ListenerLogger) {
    this.#clock = clock;
    this.#logger = logger;
    this.#timeoutMs = timeoutMs;
  }

  /**
   * Wraps a handler call. An unordered call ends at the timeout. An ordered call ends only when its
   * handler does, because the handler could otherwise overwrite the result of a later record.
   */
  wrap(call: Call, { isOrdered }: { readonly isOrdered: boolean }): Call {
    const timeoutMs = this.#timeoutMs;
    if (timeoutMs === undefined) return call;

    return async (work) => {
      const { transaction } = work;
      const { promise, resolve, reject } = Promise.withResolvers();
      let timeout: Error | undefined;

      let timer = this.#clock.schedule(timeoutMs, () => {
        timeout = handlerTimeoutError(timeoutMs);
        transaction?.abort();
        work.abortAttempt(timeout);
        if (!isOrdered) return reject(timeout);

        this.#markOverdue(work);
        timer = this.#clock.schedule(GRACE_MS, () => this.#warn(work));
      });

      try {
        Promise.resolve(call(work)).then(resolve, reject);
        const result = await promise;
        // A handler that returns after the abort may have stopped early.
        if (timeout === undefined) return result;
        throw timeout;
      } catch (error) {
        throw timeout ?? error;
      } finally {
        timer.cancel();
        if (this.#overdue.delete(work)) setTimedOutMs(work, undefined);
      }
    };
  }

  /** Returns the calls that have blocked their lanes for this long since their timeout. */
  overdueFor(durationMs: number): Work[] {
    const latestMs = this.#clock.monotonicMs() - durationMs;
    const calls = [...this.#overdue].filter(([, timedOutMs]) => timedOutMs <= latestMs);
    return calls.map(([work]) => work).filter(({ isAbandoned }) => !isAbandoned);
  }

  #markOverdue(work: Work): void {
    // An abandoned call may never end.
    for (const each of this.#overdue.keys()) if (each.isAbandoned) this.#overdue.delete(each);

    const nowMs = this.#clock.monotonicMs();
    this.#overdue.set(work, nowMs);
    setTimedOutMs(work, nowMs);
  }

  #warn({ record, isAbandoned }: Work): void {
    if (isAbandoned) return;

    const text =
      `the handler of ${record.topic}-${record.partition} at offset ${record.offset} is still ` +
      `running after handlerTimeoutMs (${this.#timeoutMs} ms). To keep the order, its retry and ` +
      "the records behind it wait until it ends. Pass its signal to the calls that it awaits.";
    this.#logger.summarized("warn", "running after a timeout", text);
  }
}

function setTimedOutMs(work: Work, timedOutMs: number | undefined): void {
  for (const delivery of work.members ?? [work]) delivery.timedOutMs = timedOutMs;
}

import { isProtocolError } from "@naru/protocol";
import { messageOf, type Clock, type Logger } from "@naru/runtime";
import { OutageLog } from "./outage-log.ts";

/** Leader elections, coordinator loads and topic creation normally take less than this. */
export const GRACE_MS = 10_000;
/** An operation without an attempt for this long was abandoned, as when a partition is revoked. */
const ABANDONED_MS = 120_000;

interface Failure {
  /** The first failure whose cause is not logged yet. Undefined if the last cause is logged. */
  readonly sinceMs: number | undefined;
  readonly lastMs: number;
}

/**
 * Decides when failed requests become an outage in the OutageLog. It ends when all have recovered.
 *
 * Error codes are routine, so a ProtocolError is logged only when its operation has been failing
 * for `GRACE_MS`. Any other failure, such as a lost connection, is logged immediately.
 */
export class ErrorReporter {
  readonly #outages: OutageLog;
  readonly #subject: string;
  readonly #clock: Clock;
  /** The failing operations, ordered by their last attempt. */
  readonly #failing = new Map<string, Failure>();

  constructor(logger: Logger, subject: string, clock: Clock) {
    this.#outages = new OutageLog(logger);
    this.#subject = subject;
    this.#clock = clock;
  }

  /** Records a failed attempt. `operation` names one of several, such as a partition. */
  failed(error: unknown, operation = ""): void {
    const lastMs = this.#clock.monotonicMs();
    const sinceMs = this.#failing.get(operation)?.sinceMs ?? lastMs;
    const cause = isProtocolError(error) ? { code: error.code } : undefined;

    if (cause === undefined || lastMs - sinceMs >= GRACE_MS)
      this.#outages.failed(this.#subject, `${this.#subject}: ${messageOf(error)} Retrying.`, cause);

    this.#failing.delete(operation);
    this.#failing.set(operation, {
      sinceMs: this.#outages.has(this.#subject, cause) ? undefined : sinceMs,
      lastMs,
    });
  }

  /** Records a successful attempt. */
  recovered(operation = ""): void {
    if (this.#failing.size === 0) return;
    this.#failing.delete(operation);

    const nowMs = this.#clock.monotonicMs();
    for (const [other, { lastMs }] of this.#failing) {
      if (nowMs - lastMs < ABANDONED_MS) return;
      this.#failing.delete(other);
    }

    this.#outages.recovered(this.#subject);
  }
}

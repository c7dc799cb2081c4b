import { isProtocolError } from "@naru/protocol";
import { messageOf, type Clock, type Logger } from "@naru/runtime";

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
 * Logs the failures of retried operations, once per cause, and logs when all have recovered.
 *
 * Error codes are routine, so a ProtocolError is logged only when its operation has been failing
 * for `GRACE_MS`. Any other failure, such as a lost connection, is logged immediately.
 */
export class ErrorReporter {
  readonly #logger: Logger;
  readonly #what: string;
  readonly #clock: Clock;
  /** The failing operations, ordered by their last attempt. */
  readonly #failing = new Map<string, Failure>();
  readonly #loggedCauses = new Set<string>();

  constructor(logger: Logger, what: string, clock: Clock) {
    this.#logger = logger;
    this.#what = what;
    this.#clock = clock;
  }

  /** Records a failed attempt. `operation` names one of several, such as a partition. */
  failed(error: unknown, operation = ""): void {
    const lastMs = this.#nowMs();
    const sinceMs = this.#failing.get(operation)?.sinceMs ?? lastMs;
    const cause = isProtocolError(error) ? error.code : "other";

    const isDue = cause === "other" || lastMs - sinceMs >= GRACE_MS;
    if (isDue && !this.#loggedCauses.has(cause)) {
      this.#loggedCauses.add(cause);
      this.#logger.warn(`${this.#what}: ${messageOf(error)} Retrying.`);
    }

    this.#failing.delete(operation);
    this.#failing.set(operation, {
      sinceMs: this.#loggedCauses.has(cause) ? undefined : sinceMs,
      lastMs,
    });
  }

  /** Records a successful attempt. */
  recovered(operation = ""): void {
    if (this.#failing.size === 0) return;
    this.#failing.delete(operation);

    const nowMs = this.#nowMs();
    for (const [other, { lastMs }] of this.#failing) {
      if (nowMs - lastMs < ABANDONED_MS) return;
      this.#failing.delete(other);
    }

    if (this.#loggedCauses.size > 0) this.#logger.warn(`${this.#what}: recovered.`);
    this.#loggedCauses.clear();
  }

  #nowMs(): number {
    return this.#clock.monotonicMs();
  }
}

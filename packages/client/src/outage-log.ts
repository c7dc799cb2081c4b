import type { Logger } from "@naru/runtime";

/**
 * Limits the log lines of a retried operation to one per cause, and logs its recovery.
 *
 * Use it for failures that are never routine, such as those that outlast the client's own retries.
 * Unlike ErrorReporter, it has no grace period, and the caller chooses the message and its level.
 */
export class OutageLog {
  readonly #logger: Pick<Logger, "warn">;
  /** The logged causes of each failing subject. */
  readonly #causes = new Map<string, Set<string>>();

  constructor(logger: Pick<Logger, "warn">) {
    this.#logger = logger;
  }

  /** Records a failed attempt, and returns whether the caller must log it. */
  isNew(subject: string, error: unknown): boolean {
    // Messages contain offsets and attempt counts, so only codes identify a cause.
    const { code, cause } = Object(error) as { code?: string; cause?: { code?: string } };
    const codes = `${code} ${cause?.code}`;
    const causes = this.#causes.get(subject) ?? new Set();
    if (causes.has(codes)) return false;

    this.#causes.set(subject, causes.add(codes));
    return true;
  }

  /** Records a successful attempt. */
  recovered(subject: string): void {
    if (this.#causes.delete(subject)) this.#logger.warn(`${subject}: recovered.`);
  }
}

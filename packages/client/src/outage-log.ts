import type { Logger } from "@naru/runtime";

/** Limits the log lines of a retried operation to one per cause, and logs its recovery. */
export class OutageLog {
  readonly #logger: Pick<Logger, "warn">;
  /** The logged causes of each failing subject. */
  readonly #causes = new Map<string, Set<string>>();

  constructor(logger: Pick<Logger, "warn">) {
    this.#logger = logger;
  }

  /** Returns whether the cause of `error` was logged in the current outage. */
  has(subject: string, error?: unknown): boolean {
    return this.#causes.get(subject)?.has(causeOf(error)) ?? false;
  }

  /** Records a failed attempt, and returns whether the caller must log it. */
  isNew(subject: string, error: unknown): boolean {
    if (this.has(subject, error)) return false;

    this.#causes.set(subject, new Set(this.#causes.get(subject)).add(causeOf(error)));
    return true;
  }

  /** Records a failed attempt, and warns if it is the first, or if `error` is a new cause. */
  failed(subject: string, message: string, error?: unknown): void {
    if (this.isNew(subject, error)) this.#logger.warn(message);
  }

  /** Records a successful attempt. */
  recovered(subject: string, message = `${subject}: recovered.`): void {
    if (this.#causes.delete(subject)) this.#logger.warn(message);
  }

  /** Ends an outage whose operation is no longer retried, so that the next one is logged. */
  abandon(subject: string): void {
    this.#causes.delete(subject);
  }
}

/** Messages contain offsets and attempt counts, so only codes identify a cause. */
function causeOf(error: unknown): string {
  const { code, cause } = Object(error) as { code?: string; cause?: { code?: string } };
  return `${code} ${cause?.code}`;
}

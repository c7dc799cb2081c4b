import { messageOf } from "@naru/runtime";
import type { Logger } from "@naru/runtime";

/** Logs the first of consecutive retriable failures, and logs the recovery. */
export class ErrorReporter {
  readonly #logger: Logger;
  readonly #what: string;
  #hasBegun = false;

  constructor(logger: Logger, what: string) {
    this.#logger = logger;
    this.#what = what;
  }

  /** Logs a warning, unless the previous attempt also failed. */
  failed(error: unknown): void {
    if (this.#hasBegun) return;
    this.#hasBegun = true;
    const reason = messageOf(error);
    this.#logger.warn(`${this.#what}: ${reason} Retrying.`);
  }

  recovered(): void {
    if (!this.#hasBegun) return;
    this.#hasBegun = false;
    this.#logger.warn(`${this.#what}: recovered.`);
  }
}

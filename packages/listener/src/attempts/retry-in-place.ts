import { reasonOf } from "@naru/runtime";
import { delayBefore, withJitter, type Backoff } from "../backoff.ts";
import type { Delivery } from "../delivery/delivery.ts";
import { failureOf } from "../delivery/failure.ts";
import type { Verdict } from "../delivery/outcome.ts";
import { isHold, isReject } from "../hold-and-reject.ts";
import type { ListenerContext } from "../listener-context.ts";
import type { RetryOptions } from "../listener-options.ts";
import type { FailureOutcome, FailurePolicy } from "./attempts.ts";
import type { RejectHint } from "./reject-hint.ts";

const DEFAULT_BACKOFF: Backoff = { delay: 100, multiplier: 2, maxDelay: 30_000 };

export interface RetryInPlaceOptions extends ListenerContext, RetryOptions {
  /** Takes over the records that are rejected or have no attempts left. `attempts` requires it. */
  readonly deadLetters?: FailurePolicy | undefined;
  /** Set if only a `Reject` moves a record to the dead-letter topic. */
  readonly rejectHint?: RejectHint | undefined;
}

/**
 * Retries a failed record in place, indefinitely unless `attempts` sets a limit. Without
 * `deadLetters`, a poison pill (a rejected record) stops its partition.
 */
export class RetryInPlace implements FailurePolicy {
  readonly #options: RetryInPlaceOptions;

  constructor(options: RetryInPlaceOptions) {
    this.#options = options;
  }

  failed(delivery: Delivery, thrown: unknown): FailureOutcome | Promise<FailureOutcome> {
    const { attempts = Infinity, deadLetters } = this.#options;
    const isFinal = delivery.usedAttempts >= attempts || isReject(thrown);
    return isFinal && deadLetters !== undefined
      ? deadLetters.failed(delivery, thrown)
      : this.#verdictOn(delivery, thrown);
  }

  readonly backoffAfter = (attempt: number): number => {
    const { backoff = DEFAULT_BACKOFF, kafka } = this.#options;
    return withJitter(delayBefore(attempt + 1, backoff), backoff, kafka.runtime.random);
  };

  #verdictOn(delivery: Delivery, thrown: unknown): Verdict {
    const { kafka, logger, events, rejectHint } = this.#options;
    const { record, attempt } = delivery;
    const error = failureOf(thrown);
    const message = reasonOf(thrown, error.message);

    delivery.failure = error;
    events.emit("failed", { record, attempt, error });

    const location = `${record.topic}-${record.partition} at offset ${record.offset}`;
    if (isReject(thrown)) {
      logger.error(`listener: ${location} was rejected, and its partition stops there: ${message}`);
      return "stop";
    }

    const delayMs = this.backoffAfter(delivery.usedAttempts);
    if (!isHold(thrown)) {
      const text = `${location} failed and will be retried in ${delayMs} ms: ${message}`;
      logger.summarized("warn", `retry after ${error.name}`, text, thrown);
      rejectHint?.onFailure(delivery);
    }
    events.emit("retried", { record, attempt: attempt + 1, delayMs, topic: undefined });
    return { retryAtMs: kafka.runtime.clock.monotonicMs() + delayMs };
  }
}

import { advise, type Clock, type Logger, type WarningOwner } from "@naru/runtime";
import type { Delivery } from "../delivery/delivery.ts";
import type { Completions } from "../delivery/completions.ts";

/** A record keeps failing when it has reached both of these. */
const FAILING = { attemptCount: 5, durationMs: 60_000 };

/** Suggests a `Reject` for a record that keeps failing while others succeed. */
export class RejectHint {
  readonly #owner: WarningOwner;
  readonly #clock: Clock;
  readonly #completions: Completions;
  /** When each record first failed, and when it last did. */
  readonly #failures = new WeakMap<Delivery, { readonly firstMs: number; lastMs: number }>();
  #lastFailureMs = -1;

  constructor(logger: Logger, clock: Clock, completions: Completions) {
    this.#owner = { logger };
    this.#clock = clock;
    this.#completions = completions;
  }

  onFailure(delivery: Delivery): void {
    const nowMs = this.#clock.monotonicMs();
    const { firstMs, lastMs } = this.#failures.get(delivery) ?? { firstMs: nowMs, lastMs: nowMs };
    // A few calls also succeed as an outage begins. If others fail too, a success must be recent.
    const failsAlone = this.#lastFailureMs === lastMs;
    const othersSucceed = this.#completions.latestBeganMs > (failsAlone ? firstMs : lastMs);

    this.#failures.set(delivery, { firstMs, lastMs: nowMs });
    this.#lastFailureMs = nowMs;

    const { record, attempt } = delivery;
    const keepsFailing = attempt >= FAILING.attemptCount && nowMs - firstMs >= FAILING.durationMs;
    if (!keepsFailing || !othersSucceed) return;

    advise(
      this.#owner,
      "NARU_RECORD_KEEPS_FAILING",
      `listener: ${record.topic}-${record.partition} at offset ${record.offset} has failed ` +
        `${attempt} times, while other records succeeded. With deadLetterTopic, it is retried ` +
        "until the handler succeeds or throws a Reject. If a retry cannot fix this error, throw " +
        "a Reject for it, which moves the record to the dead-letter topic.",
    );
  }
}

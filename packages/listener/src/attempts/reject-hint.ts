import { advise, type Clock, type Logger, type WarningOwner } from "@naru/runtime";
import type { Delivery } from "../delivery/delivery.ts";
import type { Completions } from "../delivery/completions.ts";

/** A record keeps failing when it has reached both of these. */
const FAILING = { attemptCount: 5, durationMs: 60_000 };

/** A record also fails once or twice beside successes when an outage ends. */
const BESIDE_SUCCESS_COUNT_MIN = 3;

/** The failures of one record. */
interface Failures {
  readonly firstMs: number;
  lastMs: number;
  /** The number of its latest failures during which other records succeeded. */
  besideSuccessCount: number;
}

/** Suggests a `Reject` for a record that keeps failing while others succeed. */
export class RejectHint {
  readonly #owner: WarningOwner;
  readonly #clock: Clock;
  readonly #completions: Completions;
  readonly #failures = new WeakMap<Delivery, Failures>();
  #lastFailureMs = -1;

  constructor(logger: Logger, clock: Clock, completions: Completions) {
    this.#owner = { logger };
    this.#clock = clock;
    this.#completions = completions;
  }

  onFailure(delivery: Delivery): void {
    const nowMs = this.#clock.monotonicMs();
    const { firstMs, besideSuccessCount } = this.#count(delivery, nowMs);

    const { record, usedAttempts } = delivery;
    const keepsFailing =
      usedAttempts >= FAILING.attemptCount && nowMs - firstMs >= FAILING.durationMs;
    if (!keepsFailing || besideSuccessCount < BESIDE_SUCCESS_COUNT_MIN) return;

    advise(
      this.#owner,
      "NARU_RECORD_KEEPS_FAILING",
      `listener: ${record.topic}-${record.partition} at offset ${record.offset} has failed ` +
        `${usedAttempts} times, while other records succeeded. With deadLetterTopic, it is retried ` +
        "until the handler succeeds or throws a Reject. If a retry cannot fix this error, throw " +
        "a Reject for it, which moves the record to the dead-letter topic.",
    );
  }

  #count(delivery: Delivery, nowMs: number): Failures {
    const initial = { firstMs: nowMs, lastMs: nowMs, besideSuccessCount: 0 };
    const failures = this.#failures.getOrInsert(delivery, initial);

    // A few calls also succeed as an outage begins. If others fail too, a success must be recent.
    const failsAlone = this.#lastFailureMs === failures.lastMs;
    const sinceMs = failsAlone ? failures.firstMs : failures.lastMs;
    const othersSucceed = this.#completions.latestBeganMs > sinceMs;

    failures.besideSuccessCount = othersSucceed ? failures.besideSuccessCount + 1 : 0;
    failures.lastMs = nowMs;
    this.#lastFailureMs = nowMs;
    return failures;
  }
}

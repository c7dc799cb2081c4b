import type { Delivery } from "../delivery/delivery.ts";
import type { Outcome } from "../delivery/outcome.ts";
import type { Work } from "../delivery/running-batch.ts";

/** Fewer failed probes in a row are often bad records, whose backoff must not delay the others. */
const OUTAGE_PROBE_COUNT = 3;

/**
 * Distinguishes an outage from a bad record. After a batch has thrown, one of its records runs
 * alone as a probe, and the others follow in halves. If several probes fail in a row, the records
 * of failed batches wait for the last one's backoff, and then run alone until one succeeds.
 *
 * No record waits for the probe's result, so a slow probe blocks only its own lane.
 */
export class OutageProbes {
  /** The backoff of the last probe that has failed. */
  backoffMs = 0;
  /** The number of probes that have failed since a call succeeded. */
  #failedCount = 0;
  #needsProbe = false;

  get isOutage(): boolean {
    return this.#failedCount >= OUTAGE_PROBE_COUNT;
  }

  /**
   * Returns whether the delivery starts before the retries. A failed probe would otherwise use all
   * its attempts before the other probes have started.
   */
  precedesRetries(delivery: Delivery): boolean {
    return this.#failedCount > 0 && !this.isOutage && delivery.history.isSuspect;
  }

  /** Returns whether the delivery is a probe. */
  start(delivery: Delivery): boolean {
    const isProbe = this.#needsProbe && delivery.history.mayProbe;
    if (isProbe) this.#needsProbe = false;
    return isProbe;
  }

  /** Call it before the outcome changes the history of a record. */
  onCallEnded(work: Work, outcome: Outcome, nowMs: number): void {
    if (!work.hasThrown) {
      this.#failedCount = 0;
      this.#needsProbe = false;
    } else if (work.members !== undefined) {
      this.#needsProbe = true;
    } else if (work.pastAttempts === 1 && work.history.mayProbe) {
      // The delay of a `Hold` applies only to its own record.
      const hasBackoff =
        typeof outcome === "object" && "retryAtMs" in outcome && !outcome.isRequested;
      this.#failedCount += 1;
      if (!this.isOutage) this.#needsProbe = true;
      this.backoffMs = hasBackoff ? outcome.retryAtMs - nowMs : 0;
    }
  }
}

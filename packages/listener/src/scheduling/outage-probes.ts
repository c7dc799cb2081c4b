import { isSuspect, type Delivery } from "../delivery/delivery.ts";
import type { Outcome } from "../delivery/outcome.ts";

/**
 * Distinguishes an outage from a bad record. After a batch has thrown, one of its records runs
 * alone as a probe, and the others follow in halves. If the probe fails too, the records of failed
 * batches wait for its backoff, and then run alone until one succeeds.
 *
 * No record waits for the probe's result, so a slow probe blocks only its own lane.
 */
export class OutageProbes {
  /** Whether a probe has failed, and no call has succeeded since. */
  isOutage = false;
  /** The backoff of the probe that has failed. */
  backoffMs = 0;
  #needsProbe = false;

  /** Returns whether the delivery is a probe. */
  start(delivery: Delivery): boolean {
    const isProbe = this.#needsProbe && mayProbe(delivery);
    if (isProbe) this.#needsProbe = false;
    return isProbe;
  }

  /** Call it before the members of a batch are removed from `delivery`. */
  onCallEnded(delivery: Delivery, outcome: Outcome, nowMs: number): void {
    if (!delivery.hasThrown) this.isOutage = this.#needsProbe = false;
    else if (delivery.members !== undefined) this.#needsProbe = true;
    else if (delivery.attempt === 1 && mayProbe(delivery)) {
      const isRetried = typeof outcome === "object" && "retryAtMs" in outcome;
      this.isOutage = true;
      this.backoffMs = isRetried ? outcome.retryAtMs - nowMs : 0;
    }
  }
}

/** A record that must run alone anyway is likely to be bad. */
function mayProbe(delivery: Delivery): boolean {
  return isSuspect(delivery) && delivery.batchSizeMax > 1;
}

import { isSuspect, type Delivery } from "../delivery/delivery.ts";

/**
 * Distinguishes an outage from a bad record. After a call has thrown, one record of a failed batch
 * runs alone as a probe, and the others wait. If it succeeds, they follow in halves. If it fails,
 * they wait with the retries, which run alone until one succeeds.
 */
export class OutageProbes {
  #running: Delivery | undefined;
  #hasLastCallThrown = false;

  mayStart(delivery: Delivery): boolean {
    return this.#running === undefined || !this.#needsProbe(delivery);
  }

  /** Returns whether the delivery is a probe. */
  start(delivery: Delivery): boolean {
    if (this.#needsProbe(delivery)) this.#running = delivery;
    return this.#running === delivery;
  }

  /** Returns whether the call was a probe that failed. */
  onCallEnded(delivery: Delivery): boolean {
    const isProbe = this.#running === delivery;
    if (isProbe) this.#running = undefined;

    this.#hasLastCallThrown = delivery.hasThrown;
    return isProbe && delivery.hasThrown;
  }

  onAbandoned(delivery: Delivery): void {
    if (this.#running === delivery) this.#running = undefined;
  }

  /** Records that must run alone anyway do not wait for each other. */
  #needsProbe(delivery: Delivery): boolean {
    return this.#hasLastCallThrown && isSuspect(delivery) && delivery.batchSizeMax > 1;
  }
}

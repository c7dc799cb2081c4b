import type { Delivery } from "./delivery.ts";

/** The deliveries of a listener's source topics that have completed. An outage has none. */
export class Completions {
  count = 0;
  /** The latest time at which the first attempt of one of them began. */
  latestBeganMs = -1;
  /** The same time for the deliveries that have failed. */
  latestFailedBeganMs = -1;

  onFailed({ beganMs }: Delivery): void {
    this.latestFailedBeganMs = Math.max(this.latestFailedBeganMs, beganMs);
  }

  add({ beganMs, failureOutcome }: Delivery): void {
    // A forwarded record has failed.
    if (failureOutcome !== undefined) return;

    this.count += 1;
    if (beganMs > this.latestBeganMs) this.latestBeganMs = beganMs;
  }
}

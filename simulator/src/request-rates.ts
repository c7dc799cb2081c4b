import type { Clock } from "@naru/runtime";
import type { Findings } from "./checkers.ts";

/** An idle follower sends 2 requests per second, and a stopped controller is retried 10 times. */
const REQUESTS_PER_SECOND_MAX = 15;

/** Detects busy loops by bounding the request rate of a quiet cluster. */
export class RequestRates {
  readonly #clock: Clock;
  #onRequest: ((kind: string) => void) | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Counts a request or a connection attempt. Its `kind` names the API, sender and receiver. */
  count(kind: string): void {
    this.#onRequest?.(kind);
  }

  /** Watches for a period. Returns at the first busy loop, which would be slow to simulate. */
  async busyLoops(periodMs: number): Promise<Findings> {
    const countMax = (REQUESTS_PER_SECOND_MAX * periodMs) / 1_000;
    const counts = new Map<string, number>();

    const findings = await new Promise<Findings>((resolve) => {
      this.#clock.schedule(periodMs, () => resolve([]));
      this.#onRequest = (kind) => {
        const count = (counts.get(kind) ?? 0) + 1;
        counts.set(kind, count);
        if (count > countMax) resolve([`busy loop: over ${countMax} ${kind} in ${periodMs} ms.`]);
      };
    });

    this.#onRequest = undefined;
    return findings;
  }
}

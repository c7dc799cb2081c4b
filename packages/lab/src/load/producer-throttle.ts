import type { Load, LoadSample } from "./load.ts";

const BEHIND_MS_MAX = 1_000;
/** If consumers receive nothing for this long, the missing records count as lost, not as lag. */
const WRITE_OFF_MS = 5_000;

/** Pauses producers while consumers lag more than a second behind the acknowledged records. */
export class ProducerThrottle {
  readonly #load: Pick<Load, "pause" | "resume">;
  readonly #groupCount: number;
  #recent: LoadSample[] = [];
  #lostCount = 0;

  /** `groupCount` is the number of consumer groups, each of which receives every record. */
  constructor(load: Pick<Load, "pause" | "resume">, groupCount: number) {
    this.#load = load;
    this.#groupCount = groupCount;
  }

  /** Applies the latest sample. Call it several times a second. */
  async apply(now: LoadSample): Promise<void> {
    this.#recent = [...this.#recent.filter(({ atMs }) => atMs > now.atMs - 2 * WRITE_OFF_MS), now];
    const ago = (ms: number) => this.#recent.findLast(({ atMs }) => atMs <= now.atMs - ms);
    const missing = (ago(BEHIND_MS_MAX)?.acknowledged ?? 0) * this.#groupCount - now.received;
    if (ago(WRITE_OFF_MS)?.received === now.received) this.#lostCount = Math.max(0, missing);
    await (missing > this.#lostCount
      ? this.#load.pause("producing")
      : this.#load.resume("producing"));
  }
}

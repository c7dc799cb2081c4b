import type { Load, LoadSample } from "./load.ts";

const LAG_MS_MAX = 1_000;
/** If consumers receive nothing for this long, the missing records count as lost, not as lag. */
const LOST_AFTER_MS = 5_000;

/** Pauses producers while consumers lag more than a second behind the acknowledged records. */
export class ProducerThrottle {
  readonly #load: Pick<Load, "pause" | "resume">;
  readonly #groupCount: number;
  #recentSamples: LoadSample[] = [];
  #lostCount = 0;

  /** `groupCount` is the number of consumer groups, each of which receives every record. */
  constructor(load: Pick<Load, "pause" | "resume">, groupCount: number) {
    this.#load = load;
    this.#groupCount = groupCount;
  }

  /** Applies the latest sample. Call it several times a second. */
  async apply(sample: LoadSample): Promise<void> {
    this.#recentSamples = [
      ...this.#recentSamples.filter(({ atMs }) => atMs > sample.atMs - 2 * LOST_AFTER_MS),
      sample,
    ];
    const sampleAgo = (ms: number) =>
      this.#recentSamples.findLast(({ atMs }) => atMs <= sample.atMs - ms);
    const missing = (sampleAgo(LAG_MS_MAX)?.acknowledged ?? 0) * this.#groupCount - sample.received;
    if (sampleAgo(LOST_AFTER_MS)?.received === sample.received)
      this.#lostCount = Math.max(0, missing);
    await (missing > this.#lostCount
      ? this.#load.pause("producing")
      : this.#load.resume("producing"));
  }
}

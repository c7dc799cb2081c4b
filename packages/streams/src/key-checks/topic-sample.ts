import type { Bytes } from "../bytes/bytes.ts";

/** Older samples are dropped, so that rare stray keys do not add up. */
const SAMPLE_COUNT_MAX = 256;

interface Placement {
  readonly key: Bytes;
  readonly partition: number;
  readonly isExpected: boolean;
}

/** The distinct keys of a sample, by whether they are in the expected partition. */
export interface SampledKeys {
  readonly matching: ReadonlySet<Bytes>;
  /** With the partition in which each key was last seen. */
  readonly misplaced: ReadonlyMap<Bytes, number>;
}

/** The latest sampled keys of one topic. A hot key counts once. */
export class TopicSample {
  /** The first mismatch, with its cause and its fix. */
  description: string | undefined;
  readonly partitionCount: number;
  readonly #placements: Placement[] = [];
  #keys: SampledKeys | undefined;

  constructor(partitionCount: number) {
    this.partitionCount = partitionCount;
  }

  add(placement: Placement): void {
    if (this.#placements.push(placement) > SAMPLE_COUNT_MAX) this.#placements.shift();
    this.#keys = undefined;
  }

  get keys(): SampledKeys {
    if (this.#keys !== undefined) return this.#keys;

    const keys = { matching: new Set<Bytes>(), misplaced: new Map<Bytes, number>() };
    for (const { key, partition, isExpected } of this.#placements) {
      if (isExpected) keys.matching.add(key);
      else keys.misplaced.set(key, partition);
    }
    return (this.#keys = keys);
  }
}

/** Checks that the records of each key are handled once, in sequence, and one at a time. */
export class KeyOrder {
  readonly #finishedCounts = new Map<string, number>();
  readonly #running = new Set<string>();

  /** Throws if the record may not start now. The sequence numbers of a key count from 0. */
  markStarted(key: string, sequence: number): void {
    if (this.#running.has(key)) throw new Error(`Two records of key ${key} overlap.`);

    const expected = this.#finishedCounts.get(key) ?? 0;
    if (sequence !== expected)
      throw new Error(`Key ${key} received record ${sequence}, expected ${expected}.`);
    this.#running.add(key);
  }

  markFinished(key: string): void {
    this.#running.delete(key);
    this.#finishedCounts.set(key, (this.#finishedCounts.get(key) ?? 0) + 1);
  }
}

/** Counts names. A name whose count is 0 is not in it. */
export class Counts {
  readonly #counts = new Map<string, number>();

  get size(): number {
    return this.#counts.size;
  }

  of(name: string): number {
    return this.#counts.get(name) ?? 0;
  }

  names(): IterableIterator<string> {
    return this.#counts.keys();
  }

  values(): IterableIterator<number> {
    return this.#counts.values();
  }

  add(name: string): void {
    this.#counts.set(name, this.of(name) + 1);
  }

  remove(name: string): void {
    const count = this.of(name) - 1;
    if (count > 0) this.#counts.set(name, count);
    else this.#counts.delete(name);
  }

  /** The name with the highest count; of several the one that was added first. */
  mostFrequent(): string | undefined {
    let most: string | undefined;
    for (const [name, count] of this.#counts) {
      if (most === undefined || count > this.of(most)) most = name;
    }
    return most;
  }
}

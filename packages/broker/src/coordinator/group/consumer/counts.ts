/** A multiset of names. A name is removed when its count reaches 0. */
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

  /** Returns the name with the highest count. The name added first wins a tie. */
  mostFrequent(): string | undefined {
    let mostFrequent: string | undefined;
    for (const [name, count] of this.#counts) {
      if (mostFrequent === undefined || count > this.of(mostFrequent)) mostFrequent = name;
    }
    return mostFrequent;
  }
}

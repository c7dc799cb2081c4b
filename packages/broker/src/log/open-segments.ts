/** A segment as this cache sees it: closed, it opens its files again with the next read. */
interface ClosableSegment {
  closeFiles(): void;
}

/**
 * Inactive segments, of all logs, that have open files. Beyond `max` segments, the least recently
 * used one closes its files.
 */
export class OpenSegments {
  readonly #max: () => number;
  /** The one that was read longest ago comes first. */
  readonly #segments = new Set<ClosableSegment>();

  constructor(max: () => number) {
    this.#max = max;
  }

  /** Notes a read of `segment`. May close another segment. */
  used(segment: ClosableSegment): void {
    this.#segments.delete(segment);
    this.#segments.add(segment);
    if (this.#segments.size <= this.#max()) return;
    const [oldest] = this.#segments;
    oldest?.closeFiles();
  }

  /** `segment` has closed its files, or keeps them open from now on. */
  forget(segment: ClosableSegment): void {
    this.#segments.delete(segment);
  }
}

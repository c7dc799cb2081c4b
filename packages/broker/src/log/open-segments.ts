/** A segment that can close its files and reopen them on the next read. */
interface ClosableSegment {
  closeFiles(): void;
}

/**
 * An LRU cache of the inactive segments, across all logs, that have open files. When it exceeds
 * `max` segments, the least recently used one closes its files.
 */
export class OpenSegments {
  readonly #max: () => number;
  /** Least recently used first. */
  readonly #segments = new Set<ClosableSegment>();

  constructor(max: () => number) {
    this.#max = max;
  }

  /** Marks `segment` as most recently used. May close another segment's files. */
  markUsed(segment: ClosableSegment): void {
    this.#segments.delete(segment);
    this.#segments.add(segment);
    if (this.#segments.size <= this.#max()) return;
    const [oldest] = this.#segments;
    oldest?.closeFiles();
  }

  /** Removes a segment that has closed its files or that must keep them open. */
  remove(segment: ClosableSegment): void {
    this.#segments.delete(segment);
  }
}

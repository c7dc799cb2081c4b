/**
 * Which leader epoch began at which offset. Followers use it to find where their log diverges from
 * the leader's (KIP-101, KIP-279).
 *
 * Invariant: epochs and start offsets both increase from entry to entry.
 *
 * The file, `leader-epoch-checkpoint`, may lag behind, because the log has every epoch with a
 * record. Only an epoch in which nothing was appended is in the file alone.
 */
export interface EpochEntry {
  readonly epoch: number;
  readonly startOffset: number;
}

export interface EpochEndOffset {
  readonly epoch: number;
  readonly endOffset: number;
}

/** "No such epoch": Kafka answers -1 for both. */
export const UNDEFINED_EPOCH_END: EpochEndOffset = { epoch: -1, endOffset: -1 };

export class LeaderEpochCache {
  /** Counts changes, so that the checkpoint knows whether it is current. */
  version = 0;
  #entries: readonly EpochEntry[] = [];
  /** Copied from the last entry, because each fetch reads it for every partition. */
  #latestEpoch = -1;

  get entries(): readonly EpochEntry[] {
    return this.#entries;
  }

  /** -1 when no epoch is known. */
  get latestEpoch(): number {
    return this.#latestEpoch;
  }

  /**
   * Notes that `epoch` began at `startOffset`, unless it is known. Contradicting entries are
   * removed.
   */
  assign(epoch: number, startOffset: number): void {
    const last = this.#entries.at(-1);
    if (epoch < 0 || (epoch === last?.epoch && startOffset >= last.startOffset)) return;
    // Newer epochs, and those with a later start, were of uncommitted records.
    const kept = this.#entries.filter(
      (entry) => entry.epoch < epoch && entry.startOffset < startOffset,
    );
    this.#replace([...kept, { epoch, startOffset }]);
  }

  /** Corrects the cache by the log, which has a batch of `epoch` at `offset`. */
  confirm(epoch: number, offset: number): void {
    if (epoch < 0 || this.epochAt(offset) === epoch) return;
    this.#set(this.#entries.filter((entry) => entry.epoch <= epoch && entry.startOffset < offset));
    if (this.latestEpoch === epoch) return;
    this.#replace([...this.#entries, { epoch, startOffset: offset }]);
  }

  /**
   * The largest epoch at or below `epoch` with the offset at which it ended. An epoch from before
   * the first that is known ended where that one began; one above the latest is undefined.
   */
  endOffsetFor(epoch: number, logEndOffset: number): EpochEndOffset {
    if (epoch < 0) return UNDEFINED_EPOCH_END;
    if (epoch === this.latestEpoch) return { epoch, endOffset: logEndOffset };
    const higher = this.#entries.findIndex((entry) => entry.epoch > epoch);
    if (higher === -1) return UNDEFINED_EPOCH_END;
    const endOffset = this.#entries[higher]!.startOffset;
    return { epoch: this.#entries[higher - 1]?.epoch ?? epoch, endOffset };
  }

  /** The epoch of the record at `offset`; -1 when it is from before the first known epoch. */
  epochAt(offset: number): number {
    return this.#entries.findLast((entry) => entry.startOffset <= offset)?.epoch ?? -1;
  }

  /** Removes epochs that began at `offset` or later, after a truncation. */
  truncateFromEnd(offset: number): void {
    this.#set(this.#entries.filter((entry) => entry.startOffset < offset));
  }

  /** Removes epochs that ended before `offset`. The epoch of `offset` begins there now. */
  truncateFromStart(offset: number): void {
    const holds = this.#entries.findLastIndex((entry) => entry.startOffset <= offset);
    if (holds === -1) return;
    const { epoch, startOffset } = this.#entries[holds]!;
    if (holds === 0 && startOffset === offset) return;
    this.#set([{ epoch, startOffset: offset }, ...this.#entries.slice(holds + 1)]);
  }

  clear(): void {
    this.#set([]);
  }

  /**
   * Loads the entries of a checkpoint. The first one that breaks the invariant is dropped, with all
   * after it.
   */
  load(entries: readonly EpochEntry[]): void {
    const valid: EpochEntry[] = [];
    for (const { epoch, startOffset } of entries) {
      const last = valid.at(-1);
      const isOrdered =
        last === undefined || (epoch > last.epoch && startOffset > last.startOffset);
      if (epoch < 0 || startOffset < 0 || !isOrdered) break;
      valid.push({ epoch, startOffset });
    }
    this.#replace(valid, this.version);
  }

  /** Restores an earlier value of `entries`. */
  restore(entries: readonly EpochEntry[]): void {
    if (entries !== this.#entries) this.#replace([...entries]);
  }

  #set(entries: EpochEntry[]): void {
    if (entries.length === this.#entries.length && entries[0] === this.#entries[0]) return;
    this.#replace(entries);
  }

  #replace(entries: readonly EpochEntry[], version = this.version + 1): void {
    this.#entries = entries;
    this.#latestEpoch = entries.at(-1)?.epoch ?? -1;
    this.version = version;
  }
}

/**
 * Maps each leader epoch to its start offset. Followers use it to find where their log diverges
 * from the leader's (KIP-101, KIP-279).
 *
 * Invariant: epochs and start offsets both increase from entry to entry.
 *
 * `leader-epoch-checkpoint` may lag behind the cache, because epochs can be rebuilt from the log's
 * batches. Only an epoch without any records exists solely in that file.
 */
export interface EpochEntry {
  readonly epoch: number;
  readonly startOffset: number;
}

export interface EpochEndOffset {
  readonly epoch: number;
  readonly endOffset: number;
}

/** The result for an unknown epoch. Kafka also returns -1 for both fields. */
export const UNDEFINED_EPOCH_END: EpochEndOffset = { epoch: -1, endOffset: -1 };

export class LeaderEpochCache {
  /** Incremented on every change, so that the checkpoint can detect whether it is stale. */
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

  /** Records the start offset of a new epoch, and removes any conflicting entries. */
  assign(epoch: number, startOffset: number): void {
    const last = this.#entries.at(-1);
    if (epoch < 0 || (epoch === last?.epoch && startOffset >= last.startOffset)) return;
    // Entries with a newer epoch or a later start offset belonged to uncommitted records.
    const kept = this.#entries.filter(
      (entry) => entry.epoch < epoch && entry.startOffset < startOffset,
    );
    this.#replace([...kept, { epoch, startOffset }]);
  }

  /** Reconciles the cache with the log, which has a batch of `epoch` at `offset`. */
  reconcile(epoch: number, offset: number): void {
    if (epoch < 0 || this.epochAt(offset) === epoch) return;
    this.#set(this.#entries.filter((entry) => entry.epoch <= epoch && entry.startOffset < offset));
    if (this.latestEpoch === epoch) return;
    this.#replace([...this.#entries, { epoch, startOffset: offset }]);
  }

  /**
   * Returns the largest epoch at or below `epoch`, with its end offset. An epoch before the first
   * known epoch ends at that epoch's start offset. An epoch above the latest is undefined.
   */
  endOffsetFor(epoch: number, logEndOffset: number): EpochEndOffset {
    if (epoch < 0) return UNDEFINED_EPOCH_END;
    if (epoch === this.latestEpoch) return { epoch, endOffset: logEndOffset };
    const nextIndex = this.#entries.findIndex((entry) => entry.epoch > epoch);
    if (nextIndex === -1) return UNDEFINED_EPOCH_END;
    const endOffset = this.#entries[nextIndex]!.startOffset;
    return { epoch: this.#entries[nextIndex - 1]?.epoch ?? epoch, endOffset };
  }

  /** Returns the epoch of the record at `offset`, or -1 if it precedes the first known epoch. */
  epochAt(offset: number): number {
    return this.#entries.findLast((entry) => entry.startOffset <= offset)?.epoch ?? -1;
  }

  /** Removes epochs that began at `offset` or later, after a truncation. */
  truncateFromEnd(offset: number): void {
    this.#set(this.#entries.filter((entry) => entry.startOffset < offset));
  }

  /**
   * Removes epochs that ended before `offset`, and makes the epoch containing `offset` start there.
   */
  truncateFromStart(offset: number): void {
    const containingIndex = this.#entries.findLastIndex((entry) => entry.startOffset <= offset);
    if (containingIndex === -1) return;
    const { epoch, startOffset } = this.#entries[containingIndex]!;
    if (containingIndex === 0 && startOffset === offset) return;
    this.#set([{ epoch, startOffset: offset }, ...this.#entries.slice(containingIndex + 1)]);
  }

  clear(): void {
    this.#set([]);
  }

  /** Loads the entries of a checkpoint file, up to the first one that violates the invariant. */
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

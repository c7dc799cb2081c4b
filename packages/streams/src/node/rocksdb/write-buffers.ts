/** A store whose write buffer (RocksDB's memtable) can be written to a file. */
export interface Flushable {
  /** Removes the store from its `WriteBuffers` before it waits. Never rejects. */
  flush(): Promise<void>;
}

/**
 * One memory limit for the write buffers of many stores. The library's own manager is not used,
 * because an idle store would keep its last buffer after a flush.
 */
export class WriteBuffers {
  limitBytes: number;
  readonly #sizes = new Map<Flushable, number>();
  #totalBytes = 0;

  constructor(limitBytes: number) {
    this.limitBytes = limitBytes;
  }

  /** Records the size of a store's buffer, and flushes the largest ones until all fit. */
  async update(store: Flushable, sizeBytes: number): Promise<void> {
    this.remove(store);
    this.#sizes.set(store, sizeBytes);
    this.#totalBytes += sizeBytes;

    while (this.#totalBytes > this.limitBytes) {
      const [largest] = [...this.#sizes].reduce((a, b) => (a[1] >= b[1] ? a : b));
      await largest.flush();
    }
  }

  remove(store: Flushable): void {
    this.#totalBytes -= this.#sizes.get(store) ?? 0;
    this.#sizes.delete(store);
  }
}

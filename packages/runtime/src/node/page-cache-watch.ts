/** After a cache miss, all large reads run on threads for this long. */
const COLD_MS = 10_000;
/** A slower read counts as a cache miss, even if the system counts no blocks, as with FUSE. */
const SLOW_READ_MS = 50;
/** Maximum bytes to read synchronously in one event-loop iteration. */
const SYNC_READ_BYTES_MAX = 4_194_304;

export interface WatchedProcess {
  monotonicMs(): number;
  /** Increases when the process reads from a disk instead of the page cache (`ru_inblock`). */
  diskReadCount(): number;
  atEndOfTurn(callback: () => void): void;
}

/** A file with a synchronous and an asynchronous read method. */
export interface WatchedFile {
  readAt(target: Uint8Array, position: number): number;
  readCold(target: Uint8Array, position: number): Promise<number>;
}

/**
 * Predicts whether a large read will hit the page cache, which Node cannot query. A cached read is
 * cheaper on the event loop than on a thread. See the benchmark "fetch from the page cache".
 *
 * The first read of a file runs on a thread. Later reads run on the event loop, unless any read
 * recently missed the cache. A wrong prediction thus blocks the event loop for at most one read per
 * `COLD_MS`.
 */
export class PageCacheWatch {
  readonly #process: WatchedProcess;
  readonly #readFiles = new WeakSet<WatchedFile>();
  #coldUntilMs = 0;
  #syncReadBytes = 0;

  constructor(process: WatchedProcess) {
    this.#process = process;
  }

  read(file: WatchedFile, target: Uint8Array, position: number): number | Promise<number> {
    const startMs = this.#process.monotonicMs();
    const startCount = this.#process.diskReadCount();
    const observe = (read: number): number => {
      const endMs = this.#process.monotonicMs();
      if (this.#process.diskReadCount() > startCount || endMs - startMs > SLOW_READ_MS)
        this.#coldUntilMs = endMs + COLD_MS;
      this.#readFiles.add(file);
      return read;
    };
    const isCached = this.#readFiles.has(file) && startMs >= this.#coldUntilMs;
    if (!isCached || this.#syncReadBytes + target.length > SYNC_READ_BYTES_MAX)
      return file.readCold(target, position).then(observe);
    if (this.#syncReadBytes === 0) this.#process.atEndOfTurn(() => (this.#syncReadBytes = 0));
    this.#syncReadBytes += target.length;
    return observe(file.readAt(target, position));
  }
}

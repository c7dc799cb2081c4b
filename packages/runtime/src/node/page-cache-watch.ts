/** After a read has waited for a disk, all large reads stay on threads for so long. */
const COLD_MS = 10_000;
/** A read that takes longer has waited, also where the system does not count blocks (FUSE). */
const SLOW_READ_MS = 50;
/** More is not read in one turn of the event loop. */
const TURN_BYTES_MAX = 4_194_304;

export interface WatchedProcess {
  monotonicMs(): number;
  /** Grows whenever the process reads from a disk, not from the page cache (`ru_inblock`). */
  diskReadCount(): number;
  atEndOfTurn(callback: () => void): void;
}

/** A file, with its two ways to read. */
export interface WatchedFile {
  readAt(target: Uint8Array, position: number): number;
  readCold(target: Uint8Array, position: number): Promise<number>;
}

/**
 * Guesses whether a large read will find its bytes in the page cache, which Node cannot ask the
 * kernel. Then it is cheaper on the event loop than on a thread: see the bench row "fetch from the
 * page cache".
 *
 * The first read of a file is on a thread. Later ones are on the event loop, unless some read has
 * lately waited for a disk. So a wrong guess blocks the event loop for one read in `COLD_MS`.
 */
export class PageCacheWatch {
  readonly #process: WatchedProcess;
  readonly #readFiles = new WeakSet<WatchedFile>();
  #coldUntilMs = 0;
  #turnBytes = 0;

  constructor(process: WatchedProcess) {
    this.#process = process;
  }

  read(file: WatchedFile, target: Uint8Array, position: number): number | Promise<number> {
    const startMs = this.#process.monotonicMs();
    const startCount = this.#process.diskReadCount();
    const judge = (read: number): number => {
      const endMs = this.#process.monotonicMs();
      if (this.#process.diskReadCount() > startCount || endMs - startMs > SLOW_READ_MS)
        this.#coldUntilMs = endMs + COLD_MS;
      this.#readFiles.add(file);
      return read;
    };
    const isCached = this.#readFiles.has(file) && startMs >= this.#coldUntilMs;
    if (!isCached || this.#turnBytes + target.length > TURN_BYTES_MAX)
      return file.readCold(target, position).then(judge);
    if (this.#turnBytes === 0) this.#process.atEndOfTurn(() => (this.#turnBytes = 0));
    this.#turnBytes += target.length;
    return judge(file.readAt(target, position));
  }
}

/**
 * Detects a disk that hangs, from the syncs and background writes that the broker runs anyway.
 *
 *   responsive -> hanging   an operation has been in flight for SILENCE_S_MAX, and no file sync has
 *                           completed in that time; or one has been in flight for OPERATION_S_MAX
 *   hanging -> responsive   a file sync completes within SILENCE_S_MAX, and no operation in flight
 *                           is older than that
 *
 * A slow or busy disk keeps completing syncs. Other operations prove nothing, because they may not
 * reach the device. Time is counted in checks, so that a pause of the process is not a hang.
 *
 * Not protected: a synchronous call that blocks the event loop. The controller then fences the
 * broker, because its heartbeats stop.
 */
import type { Clock, Disk, DiskFile, Runtime, Timer } from "@naru/runtime";

const CHECK_INTERVAL_MS = 1_000;
const SILENCE_S_MAX = 30;
/** Covers a disk that has lost one request, and still completes the others. */
const OPERATION_S_MAX = 120;

export class DiskWatch {
  /** Called once a second while the disk hangs. */
  onHanging: (reason: string) => void = () => {};
  readonly #clock: Clock;
  /** The operations in flight, oldest first. */
  readonly #operations = new Set<{ readonly startedS: number }>();
  readonly #waiters = new Set<() => void>();
  #nowS = 0;
  #lastSyncS = 0;
  #reason: string | undefined;
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get isHanging(): boolean {
    return this.#reason !== undefined;
  }

  /** Returns a runtime whose disk is watched. */
  watch({ clock, crypto, disk, network, random, workers }: Runtime): Runtime {
    return { clock, crypto, disk: this.#watchDisk(disk), network, random, workers };
  }

  /**
   * Waits for `work`, and resolves to true. While the disk hangs, resolves to false instead, unless
   * `work` completes without I/O. The caller must then handle a later rejection of `work`.
   */
  async waitUnlessHanging(work: Promise<unknown>): Promise<boolean> {
    const outcome = Promise.withResolvers<boolean>();
    const stopWaiting = (): void => outcome.resolve(false);
    work.then(() => outcome.resolve(true), outcome.reject);

    if (this.isHanging) this.#clock.atEndOfNextTurn(stopWaiting);
    else this.#waiters.add(stopWaiting);
    try {
      return await outcome.promise;
    } finally {
      this.#waiters.delete(stopWaiting);
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  #watchDisk(disk: Disk): Disk {
    return {
      outlivesProcess: disk.outlivesProcess === true,
      open: (path, options) => this.#watchFile(disk.open(path, options)),
      syncFolder: (path) => this.#track(disk.syncFolder(path), { isFileSync: false }),
      stat: (path) => disk.stat(path),
      list: (path) => disk.list(path),
      danglingLinks: (path) => disk.danglingLinks(path),
      makeFolder: (path) => disk.makeFolder(path),
      rename: (from, to) => disk.rename(from, to),
      renameWhenFree: (from, to, onRenamed) => disk.renameWhenFree(from, to, onRenamed),
      link: (from, to) => disk.link(from, to),
      unlink: (path) => disk.unlink(path),
      removeFolder: (path) => disk.removeFolder(path),
      space: (path) => disk.space(path),
      readWhole: (path, maxBytes) => disk.readWhole(path, maxBytes),
      lock: (path) => disk.lock(path),
    };
  }

  /** Replaces two methods of the file, so that appends and reads get no extra call. */
  #watchFile(file: DiskFile): DiskFile {
    const sync = file.sync.bind(file);
    const append = file.appendInBackground.bind(file);

    file.sync = () => this.#track(sync(), { isFileSync: true });
    file.appendInBackground = (chunks, callback) => {
      const written = Promise.withResolvers<void>();
      append(chunks, (isWritten) => {
        written.resolve();
        callback(isWritten);
      });
      void this.#track(written.promise, { isFileSync: false });
    };
    return file;
  }

  #track(work: Promise<void>, { isFileSync }: { isFileSync: boolean }): Promise<void> {
    const operation = { startedS: this.#nowS };
    this.#operations.add(operation);
    this.#checkLater();

    const onSettled = (): void => {
      this.#operations.delete(operation);
      if (!isFileSync) return;

      this.#lastSyncS = this.#nowS;
      const ageS = this.isHanging ? Math.max(this.#nowS - operation.startedS, this.#oldestAgeS) : 0;
      if (ageS < SILENCE_S_MAX) this.#reason = undefined;
    };
    work.then(onSettled, onSettled);
    return work;
  }

  get #oldestAgeS(): number {
    const [oldest] = this.#operations;
    return this.#nowS - (oldest?.startedS ?? this.#nowS);
  }

  #checkLater(): void {
    if (this.#timer !== undefined || this.#isClosed) return;
    this.#timer = this.#clock.schedule(CHECK_INTERVAL_MS, () => {
      this.#timer = undefined;
      this.#check();
    });
  }

  #check(): void {
    this.#nowS += 1;
    if (this.#operations.size === 0) return;
    this.#checkLater();

    const ageS = this.#oldestAgeS;
    if (Math.min(ageS, this.#nowS - this.#lastSyncS) >= SILENCE_S_MAX)
      this.#reason ??= `the disk has completed no sync for ${SILENCE_S_MAX} s`;
    if (ageS >= OPERATION_S_MAX)
      this.#reason ??= `a sync or write has not completed for ${OPERATION_S_MAX} s`;
    if (this.#reason === undefined) return;

    for (const stopWaiting of this.#waiters) stopWaiting();
    this.onHanging(this.#reason);
  }
}

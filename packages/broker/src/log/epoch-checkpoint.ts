import { isDiskError } from "@naru/runtime";
import type { Disk } from "@naru/runtime";

import { formatCheckpoint, readCheckpointLines, replaceFile } from "./checkpoint-file.ts";
import type { FileLimits } from "./file-limits.ts";
import type { EpochEntry, LeaderEpochCache } from "./leader-epoch-cache.ts";

const FILE_NAME = "leader-epoch-checkpoint";

/** Writes the leader epoch cache to `leader-epoch-checkpoint`, one write at a time. */
export class EpochCheckpoint {
  readonly #disk: Disk;
  readonly #path: string;
  readonly #cache: LeaderEpochCache;
  readonly #fileLimits: FileLimits;
  readonly #warn: (message: string) => void;
  #writtenVersion: number;
  #isPostponed = false;
  #inFlight: Promise<void> | undefined;

  constructor(options: {
    disk: Disk;
    directory: string;
    cache: LeaderEpochCache;
    fileLimits: FileLimits;
    warn: (message: string) => void;
  }) {
    this.#disk = options.disk;
    this.#path = `${options.directory}/${FILE_NAME}`;
    this.#cache = options.cache;
    this.#fileLimits = options.fileLimits;
    this.#warn = options.warn;
    this.#writtenVersion = options.cache.version;
  }

  /** Whether the file matches the cache. */
  get isCurrent(): boolean {
    return this.#writtenVersion === this.#cache.version;
  }

  /**
   * Reads the file. Returns undefined if it is missing or corrupt, so the epochs must be rebuilt.
   */
  read(): EpochEntry[] | undefined {
    const { lines, damage } = readCheckpointLines(this.#disk, this.#path, 2);
    const isMissing = lines.length === 0 && this.#disk.stat(this.#path) === undefined;
    if (damage !== undefined)
      this.#warn(`${this.#path}: ${damage}. Rebuilding the leader epochs from the log.`);
    if (isMissing || damage !== undefined) return undefined;
    return lines.map(([epoch, startOffset]) => ({
      epoch: Number(epoch),
      startOffset: Number(startOffset),
    }));
  }

  /** Resolves when the file matches the cache, or if the disk is full. */
  async write(): Promise<void> {
    this.#inFlight ??= this.#writeUntilCurrent().finally(() => {
      this.#inFlight = undefined;
    });
    await this.#inFlight;
  }

  /** Resolves when no write is in progress. Never rejects. */
  async whenIdle(): Promise<void> {
    await this.#inFlight?.catch(() => {});
  }

  async #writeUntilCurrent(): Promise<void> {
    while (!this.isCurrent) {
      const { version } = this.#cache;
      const lines = this.#cache.entries.map(({ epoch, startOffset }) => [epoch, startOffset]);
      const bytes = Buffer.from(formatCheckpoint(lines));

      try {
        await this.#fileLimits.shortSyncs.run(() => replaceFile(this.#disk, this.#path, bytes));
      } catch (error) {
        if (!isDiskError(error) || error.code !== "ENOSPC") throw error;
        if (!this.#isPostponed)
          this.#warn(
            `${this.#path}: the disk is full. The file is written when space is available.`,
          );
        this.#isPostponed = true;
        return;
      }

      this.#writtenVersion = version;
      this.#isPostponed = false;
    }
  }
}

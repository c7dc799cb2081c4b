import { isDiskError } from "@naru/runtime";
import type { Disk, DiskEntry } from "@naru/runtime";

import { SNAPSHOT_SUFFIX, offsetFileName, parseOffsetFileName } from "./file-names.ts";
import type { ProducerEntry } from "./producer-entry.ts";
import { decodeProducerSnapshot, encodeProducerSnapshot } from "./producer-snapshot.ts";
import { rewriteFile } from "./rewrite-file.ts";
import { withFile } from "./with-file.ts";

/** 1 GiB: more producers than a Map can hold. */
const FILE_BYTES_MAX = 1_073_741_824;

/** The snapshot files of one log. One is written on each segment roll and on a clean shutdown. */
export class ProducerSnapshots {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #warn: (message: string) => void;
  /** The offsets of the snapshot files, in ascending order. */
  #offsets: number[] = [];

  constructor(options: { disk: Disk; directory: string; warn: (message: string) => void }) {
    this.#disk = options.disk;
    this.#directory = options.directory;
    this.#warn = options.warn;
  }

  get offsets(): readonly number[] {
    return this.#offsets;
  }

  /** Finds the snapshot files among the directory's entries. */
  find(entries: readonly DiskEntry[]): void {
    this.#offsets = [];
    for (const { name } of entries) {
      const parsed = parseOffsetFileName(name);
      if (parsed !== undefined && name === offsetFileName(parsed.offset, SNAPSHOT_SUFFIX)) {
        this.#offsets.push(parsed.offset);
      }
    }
  }

  /** Loads the newest valid snapshot at or below `offset`, and removes damaged ones. */
  async loadNewest(
    offset: number,
  ): Promise<{ offset: number; entries: ProducerEntry[] } | undefined> {
    for (;;) {
      const newest = this.#offsets.findLast((each) => each <= offset);
      if (newest === undefined) return undefined;
      const decoded = decodeProducerSnapshot(
        this.#disk.readWhole(this.#path(newest), FILE_BYTES_MAX),
      );
      const problem = typeof decoded === "string" ? decoded : entryOffsetProblem(decoded, newest);
      if (problem === undefined) return { offset: newest, entries: decoded as ProducerEntry[] };
      this.#warn(
        `${this.#path(newest)}: ${problem}. Recovering producer state from an older snapshot and the log.`,
      );
      await this.remove((each) => each === newest);
    }
  }

  /**
   * Writes a snapshot. Skips it on a full disk, since an older one plus the log has the same state.
   */
  write(offset: number, entries: Iterable<ProducerEntry>): void {
    if (this.#offsets.at(-1) === offset) return;
    const file = this.#disk.open(this.#path(offset), { mode: "any" });
    try {
      if (file.bytes > 0) file.truncate(0);
      file.append([encodeProducerSnapshot([...entries])]);
      this.#offsets = [...this.#offsets.filter((each) => each < offset), offset];
    } catch (error) {
      if (!isDiskError(error) || error.code !== "ENOSPC") throw error;
      file.truncate(0);
      this.#warn(
        `${this.#path(offset)}: no disk space for a producer snapshot. Producer state can still be recovered from the log.`,
      );
    } finally {
      file.close();
    }
  }

  async sync(offset: number): Promise<void> {
    if (!this.#offsets.includes(offset)) return;
    await withFile(this.#disk, this.#path(offset), (file) => file.sync());
  }

  /** Rewrites the snapshots from `offset` on, in case an earlier writeback failed. */
  async rewriteFrom(offset: number): Promise<void> {
    for (const each of this.#offsets) {
      if (each >= offset) await withFile(this.#disk, this.#path(each), rewriteFile);
    }
  }

  /** Removes the snapshots for whose offset `shouldRemove` returns true. */
  async remove(shouldRemove: (offset: number) => boolean): Promise<void> {
    const unwanted = this.#offsets.filter(shouldRemove);
    this.#offsets = this.#offsets.filter((offset) => !shouldRemove(offset));
    for (const offset of unwanted) await this.#disk.unlink(this.#path(offset));
  }

  #path(offset: number): string {
    return `${this.#directory}/${offsetFileName(offset, SNAPSHOT_SUFFIX)}`;
  }
}

function entryOffsetProblem(entries: readonly ProducerEntry[], offset: number): string | undefined {
  const entry = entries.find(
    (each) => each.lastOffset >= offset || each.currentTxnFirstOffset >= offset,
  );
  return (
    entry && `producer ${entry.producerId} has a batch at ${entry.lastOffset}, beyond ${offset}`
  );
}

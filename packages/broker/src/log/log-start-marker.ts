/**
 * `naru-log-start.<offset>.deleted`: an empty file in a log's directory. It holds the log start
 * offset when the disk is too full for `log-start-offset-checkpoint`, because a name needs no data
 * block. The higher of the two offsets applies.
 *
 * Apache Kafka and older versions of Naru remove `*.deleted` files before they load a log, so the
 * marker never applies to a log that they have truncated.
 */
import type { Disk, DiskEntry } from "@naru/runtime";

const namePattern = /^naru-log-start\.(\d{1,16})\.deleted$/;

/** Returns whether a file name is that of a log start marker. */
export function isLogStartMarker(name: string): boolean {
  return namePattern.test(name);
}

/** The marker of one log. Only one call may be in progress at a time. */
export class LogStartMarker {
  /** undefined if the log has no marker. */
  offset: number | undefined;
  readonly #disk: Disk;
  readonly #directory: string;

  constructor(disk: Disk, directory: string, entries: readonly DiskEntry[] = disk.list(directory)) {
    this.#disk = disk;
    this.#directory = directory;
    [this.offset] = entries.flatMap(({ name }) => namePattern.exec(name)?.[1] ?? []).map(Number);
  }

  async raise(offset: number): Promise<void> {
    const path = this.#pathOf(offset);
    if (this.offset === undefined) this.#disk.open(path, { mode: "any" }).close();
    else if (offset > this.offset) await this.#disk.renameWhenFree(this.#pathOf(this.offset), path);
    this.offset = Math.max(offset, this.offset ?? 0);
    await this.#disk.syncFolder(this.#directory);
  }

  async remove(): Promise<void> {
    if (this.offset === undefined) return;
    await this.#disk.unlink(this.#pathOf(this.offset));
    this.offset = undefined;
    await this.#disk.syncFolder(this.#directory);
  }

  #pathOf(offset: number): string {
    return `${this.#directory}/naru-log-start.${offset}.deleted`;
  }
}

/**
 * `naru-rebuild`: an empty file in the directory of a damaged log that must be copied from the
 * leader as a whole. The log stays as it is until there is a leader, because it may be the most
 * complete one. Apache Kafka ignores the file.
 *
 * After a quorum rebuild, the file also marks a sole replica that has lost its log. The new, empty
 * log would otherwise pass for an intact one at the next start.
 */
import type { Disk } from "@naru/runtime";

const FILE_NAME = "naru-rebuild";

interface LogName {
  readonly topic: string;
  readonly partition: number;
}

/** The logs of a data directory that are waiting to be rebuilt. */
export class RebuildRequests {
  readonly #disk: Disk;
  readonly #path: string;

  constructor(disk: Disk, path: string) {
    this.#disk = disk;
    this.#path = path;
  }

  has(log: LogName): boolean {
    return this.#disk.stat(`${this.#directoryOf(log)}/${FILE_NAME}`) !== undefined;
  }

  async request(log: LogName): Promise<void> {
    this.#disk.makeFolder(this.#directoryOf(log));
    this.#disk.open(`${this.#directoryOf(log)}/${FILE_NAME}`, { mode: "any" }).close();
    await this.#disk.syncFolder(this.#directoryOf(log));
  }

  async remove(log: LogName): Promise<void> {
    await this.#disk.unlink(`${this.#directoryOf(log)}/${FILE_NAME}`);
    await this.#disk.syncFolder(this.#directoryOf(log));
  }

  #directoryOf({ topic, partition }: LogName): string {
    return `${this.#path}/${topic}-${partition}`;
  }
}

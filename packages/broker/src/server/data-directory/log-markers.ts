/**
 * Empty files in the directory of a log, which stay until its partition has a leader. Apache Kafka
 * ignores them.
 *
 *   naru-rebuild   The log is damaged, and must be copied from the leader as a whole. Until then it
 *                  is unchanged, because it may be the most complete one.
 *   naru-emptied   The log was missing after a quorum rebuild. Its empty replacement would
 *                  otherwise pass for an intact log at the next start.
 */
import type { Disk } from "@naru/runtime";

interface LogName {
  readonly topic: string;
  readonly partition: number;
}

/** The logs of a data directory that have one kind of marker. */
export class LogMarkers {
  readonly #disk: Disk;
  readonly #path: string;
  readonly #fileName: string;

  constructor(disk: Disk, path: string, fileName: "naru-rebuild" | "naru-emptied") {
    this.#disk = disk;
    this.#path = path;
    this.#fileName = fileName;
  }

  has(log: LogName): boolean {
    return this.#disk.stat(`${this.#directoryOf(log)}/${this.#fileName}`) !== undefined;
  }

  async add(log: LogName): Promise<void> {
    this.#disk.makeFolder(this.#directoryOf(log));
    this.#disk.open(`${this.#directoryOf(log)}/${this.#fileName}`, { mode: "any" }).close();
    await this.#disk.syncFolder(this.#directoryOf(log));
  }

  async remove(log: LogName): Promise<void> {
    await this.#disk.unlink(`${this.#directoryOf(log)}/${this.#fileName}`);
    await this.#disk.syncFolder(this.#directoryOf(log));
  }

  #directoryOf({ topic, partition }: LogName): string {
    return `${this.#path}/${topic}-${partition}`;
  }
}

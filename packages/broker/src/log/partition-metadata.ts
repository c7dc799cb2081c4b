/**
 * `partition.metadata`, a text file with the topic id of a partition directory:
 *
 *   version: 0
 *   topic_id: f5XKxW2bQMq5MayxYx2wnw
 *
 * Kafka treats a directory as stray if its id is missing or differs from the cluster metadata.
 * It fails to start if the file is empty, so the content must be durable before the name is.
 */
import { isDiskError, type Disk } from "@naru/runtime";

import { readIfExists, replaceFile } from "./checkpoint-file.ts";
import { CorruptLogError } from "./corrupt-log-error.ts";

const FILE_NAME = "partition.metadata";
const FILE_BYTES_MAX = 4096;

/** Returns a partition directory's topic id, or undefined if it is missing or malformed. */
export function readTopicId(disk: Disk, folder: string): string | undefined {
  const bytes = readIfExists(disk, `${folder}/${FILE_NAME}`, FILE_BYTES_MAX);
  if (bytes === undefined) return undefined;
  return /^topic_id: ?(\S{22})\s*$/m.exec(Buffer.from(bytes).toString("utf8"))?.[1];
}

/** Writes the topic id if the directory has none. Throws if it belongs to another topic. */
export async function claimFolder(disk: Disk, folder: string, topicId: string): Promise<void> {
  const found = readTopicId(disk, folder);
  if (found === topicId) return;
  const path = `${folder}/${FILE_NAME}`;
  if (found === undefined) {
    await replaceFile(disk, path, Buffer.from(`version: 0\ntopic_id: ${topicId}`));
    return;
  }
  throw new CorruptLogError(
    `${path}: topic id is ${found}, expected ${topicId}. The directory belongs to another topic and cannot be opened.`,
    { path, hint: "If that topic was deleted, move the directory out of the data directory." },
  );
}

/** Writes `partition.metadata` once per topic, and links it into the other new directories. */
export class PartitionMetadataLinker {
  readonly #disk: Disk;
  /** One source is enough, because the logs of a topic are created consecutively. */
  #source: { topicId: string; folder: string; written: Promise<void> } | undefined;

  constructor(disk: Disk) {
    this.#disk = disk;
  }

  /** Like `claimFolder` for a new directory, which the caller must sync. */
  async claim(folder: string, topicId: string): Promise<void> {
    const source = this.#source;
    if (source?.topicId === topicId) {
      await source.written;
      if (this.#link(source, folder)) return;
    }

    const writing = claimFolder(this.#disk, folder, topicId);
    this.#source = { topicId, folder, written: writing.catch(() => {}) };
    await writing;
  }

  /** Returns false if the source is gone, or the file system allows no further link to it. */
  #link(source: { topicId: string; folder: string }, folder: string): boolean {
    const disk = this.#disk;
    if (disk.link === undefined || readTopicId(disk, source.folder) !== source.topicId)
      return false;

    try {
      disk.link(`${source.folder}/${FILE_NAME}`, `${folder}/${FILE_NAME}`);
      return true;
    } catch (error) {
      if (!isDiskError(error) || error.code === "EIO") throw error;
      return false;
    }
  }
}

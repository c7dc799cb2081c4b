/**
 * `partition.metadata`, a text file with the topic id of a partition directory:
 *
 *   version: 0
 *   topic_id: f5XKxW2bQMq5MayxYx2wnw
 *
 * Kafka treats a directory as stray if its id is missing or differs from the cluster metadata.
 */
import type { Disk } from "@naru/runtime";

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

/**
 * `partition.metadata`, a text file with the topic id of a partition directory:
 *
 *   version: 0
 *   topic_id: f5XKxW2bQMq5MayxYx2wnw
 *
 * Kafka treats a directory as stray if its id is missing or differs from the cluster metadata.
 * It fails to start if the file is empty, so the content must be durable before the name is.
 */
import { isUuid } from "@naru/protocol";
import type { Disk } from "@naru/runtime";

import { replaceFile } from "./checkpoint-file.ts";
import { CorruptLogError } from "./corrupt-log-error.ts";

export const PARTITION_METADATA = "partition.metadata";
const FILE_BYTES_MAX = 4096;

/** Returns a partition directory's topic id, or undefined if it is missing or malformed. */
export function readTopicId(disk: Disk, directory: string): string | undefined {
  const path = `${directory}/${PARTITION_METADATA}`;
  if ((disk.stat(path)?.bytes ?? Infinity) > FILE_BYTES_MAX) return undefined;

  const text = Buffer.from(disk.readWhole(path, FILE_BYTES_MAX)).toString("utf8");
  const id = /^topic_id: ?(\S+)\s*$/m.exec(text)?.[1];
  return id !== undefined && isUuid(id) ? id : undefined;
}

export function writeTopicId(disk: Disk, directory: string, topicId: string): Promise<void> {
  const text = `version: 0\ntopic_id: ${topicId}`;
  return replaceFile(disk, `${directory}/${PARTITION_METADATA}`, Buffer.from(text));
}

/** Writes the topic id if the directory has none. Throws if it belongs to another topic. */
export async function ensureTopicId(disk: Disk, directory: string, topicId: string): Promise<void> {
  const found = readTopicId(disk, directory);
  if (found === topicId) return;
  if (found === undefined) return await writeTopicId(disk, directory, topicId);

  const path = `${directory}/${PARTITION_METADATA}`;
  throw new CorruptLogError(
    `${path}: topic id is ${found}, expected ${topicId}. The directory belongs to another topic and cannot be opened.`,
    { path, hint: "If that topic was deleted, move the directory out of the data directory." },
  );
}

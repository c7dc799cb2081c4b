import type { Disk } from "@naru/runtime";
import type { TopicsImage } from "../../metadata/topics-image.ts";
import { DataFolderError } from "./data-directory-error.ts";

/**
 * A subdirectory of the data directory, classified by its name:
 *
 *   <topic>-<partition>                           a log
 *   <topic>-<partition>.<32 hex digits>-delete    removed from the metadata, and being deleted
 *   <topic>-<partition>.<32 hex digits>-stray     not in the metadata at startup, and renamed
 *   <topic>-<partition>.<32 hex digits>-future    a copy that Kafka was moving between directories
 *   remote-log-index-cache                        used by Kafka's tiered storage
 *
 * As in Kafka, any other subdirectory fails the startup. Operating system directories are exempt,
 * because users often cannot remove them. Plain files are ignored.
 */
export interface PartitionDirectory {
  readonly name: string;
  readonly topic: string;
  readonly partition: number;
  readonly kind: "log" | "delete" | "stray" | "future";
}

export const METADATA_DIRECTORY = "__cluster_metadata-0";
/** The broker's metadata copy on a combined node. Kafka ignores all partitions of this topic. */
export const METADATA_COPY_DIRECTORY = "__cluster_metadata-1";

const notPartitions = new Set([
  METADATA_DIRECTORY,
  METADATA_COPY_DIRECTORY,
  "remote-log-index-cache",
]);

/** Directories that file systems and desktop environments create at the root of a volume. */
const systemDirectories = new Set([
  "lost+found",
  // Network file systems that keep snapshots.
  ".snapshot",
  // macOS.
  ".Trashes",
  ".fseventsd",
  ".Spotlight-V100",
  // Windows.
  "$RECYCLE.BIN",
  "System Volume Information",
]);

/** Returns whether a subdirectory belongs to the operating system instead of Kafka. */
export function isSystemDirectory(disk: Disk, path: string): boolean {
  const name = path.slice(path.lastIndexOf("/") + 1);
  if (systemDirectories.has(name)) return true;
  // A Linux per-user trash directory is named like a partition of the topic `.Trash`.
  return /^\.Trash-\d+$/.test(name) && disk.stat(`${path}/partition.metadata`) === undefined;
}

/** Parses the name of a partition directory. Returns undefined for any other name. */
export function parsePartitionDirectory(name: string): PartitionDirectory | undefined {
  const match = /^(.+)-(\d{1,10})(?:\.[0-9a-f]{32}-(delete|stray|future))?$/.exec(name);
  if (match === null) return undefined;
  const [, topic, partition, kind] = match;
  return {
    name,
    topic: topic!,
    partition: Number(partition),
    kind: (kind as PartitionDirectory["kind"] | undefined) ?? "log",
  };
}

/** Lists the partition directories in a data directory. Throws on an unrecognized subdirectory. */
export function partitionDirectoriesIn(disk: Disk, path: string): PartitionDirectory[] {
  const directories: PartitionDirectory[] = [];
  for (const { name, kind } of disk.list(path)) {
    if (kind !== "folder" || notPartitions.has(name)) continue;
    if (isSystemDirectory(disk, `${path}/${name}`)) continue;
    const directory = parsePartitionDirectory(name);
    if (directory === undefined) {
      throw new DataFolderError(
        "NOT_A_DATA_FOLDER",
        `${path}/${name}: this directory is not a partition, expected <topic>-<number>. Apache ` +
          "Kafka also rejects it. Move it out of the data directory.",
      );
    }
    directories.push(directory);
  }
  return directories;
}

/** Returns the path of the broker's metadata log. A combined node's controller has its own. */
export function brokerMetadataPath(disk: Disk, path: string): string {
  const copy = `${path}/${METADATA_COPY_DIRECTORY}`;
  return disk.stat(copy) === undefined ? `${path}/${METADATA_DIRECTORY}` : copy;
}

/**
 * Returns why a log no longer belongs to this broker, or undefined if it does. As in Kafka, a stray
 * directory is renamed to `-stray` instead of deleted, in case the metadata is wrong.
 */
export function strayReason(
  directory: PartitionDirectory & { readonly topicId: string | undefined },
  topics: TopicsImage,
  brokerId: number,
): string | undefined {
  if (directory.topicId === undefined) return "it has no readable partition.metadata";
  const topic = topics.byId(directory.topicId);
  if (topic === undefined) return `topic id ${directory.topicId} does not exist`;
  if (topic.name !== directory.topic) {
    return `topic id ${directory.topicId} is topic ${topic.name}`;
  }
  const partition = topic.partitions.get(directory.partition);
  if (partition === undefined) return "the topic has no such partition";
  if (!partition.replicas.includes(brokerId)) {
    return `broker ${brokerId} is not among its replicas ${partition.replicas.join(",")}`;
  }
  return undefined;
}

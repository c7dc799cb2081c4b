import {
  isDiskError,
  silentLogger,
  type Disk,
  type DiskLock,
  type Logger,
  type Runtime,
} from "@naru/runtime";
import { randomUuid } from "@naru/protocol";
import { replaceFile } from "../../log/checkpoint-file.ts";
import { probeDisk } from "../../log/disk-space.ts";
import { readTopicId } from "../../log/partition-metadata.ts";
import { wasNeverWritten } from "../../log/segment-files.ts";
import { checkLinks } from "./check-links.ts";
import {
  CLEAN_SHUTDOWN,
  formatCleanShutdown,
  readCleanShutdown,
  removeCleanShutdown,
} from "./clean-shutdown.ts";
import type { CleanShutdown } from "./clean-shutdown.ts";
import { closeDataDirectory } from "./close-data-directory.ts";
import { DataFolderError, RESTORE_CONTROLLER_ADVICE } from "./data-directory-error.ts";
import { formatDirectory, defaultVoterEndpoint } from "./format-directory.ts";
import type { NewDirectory, VoterEndpoint } from "./format-directory.ts";
import { readKnownControllers } from "./known-controllers.ts";
import type { MetaProperties } from "./meta-properties.ts";
import { META_PROPERTIES, formatMetaProperties, readMetaProperties } from "./meta-properties.ts";
import type { PartitionDirectory } from "./partition-directories.ts";
import {
  METADATA_DIRECTORY,
  isSystemDirectory,
  parsePartitionDirectory,
  partitionDirectoriesIn,
} from "./partition-directories.ts";
import { snapshotName } from "../metadata-log/snapshot-file.ts";
import { checkRebuildComplete } from "../quorum-rebuild/rebuild-marker.ts";
import { straySuffix } from "./rename-to-stray.ts";

export interface DataDirectoryOptions {
  readonly runtime: Runtime;
  readonly logger: Logger;
  /** Absolute path without a trailing slash. */
  readonly path: string;
  /** Must match an existing directory, and is written to a new one. */
  readonly nodeId: number;
  /** If set, must match an existing directory, and is written to a new one. */
  readonly clusterId?: string;
  /** Replaces the random ID of a new directory. An existing directory is not checked against it. */
  readonly newClusterId?: string | null;
  /**
   * The voter endpoint for a new directory, or null with remote controllers. Defaults to Kafka's.
   */
  readonly voterEndpoint?: VoterEndpoint | null | undefined;
  /** The initial feature levels of a new cluster. */
  readonly features?: NewDirectory["features"];
  /**
   * Runs before any write, and may throw to reject the directory. `meta` is undefined if it is new.
   */
  readonly approve?: (meta: MetaProperties | undefined) => void | Promise<void>;
  readonly held?: LockedDirectory | undefined;
}

/** A directory that the caller has already locked and formatted. */
export interface LockedDirectory {
  readonly lock: DiskLock;
  /** Whether no broker has used it yet. */
  readonly isNew: boolean;
}

/** A partition directory found on disk, with the topic id stored in it. */
export interface FoundPartition extends PartitionDirectory {
  readonly path: string;
  /** Undefined if partition.metadata is missing or unreadable. */
  readonly topicId: string | undefined;
}

export const LOCK = ".lock";
/** `naru restore` extracts into this subdirectory. Its name also stops Kafka and older releases. */
export const RESTORE_DIRECTORY = "naru-restore-incomplete";
const CHECKPOINT_SUFFIX = "-offset-checkpoint";
const PROBE = "naru-probe.tmp";
/** About the largest batch that a topic accepts by default. */
const PROBE_BYTES = 1_048_576;

/**
 * A Kafka data directory that is formatted, belongs to this node, and is locked by this process.
 */
export class DataDirectory {
  readonly #runtime: Runtime;
  readonly #lock: DiskLock;
  /** Contents of the files whose write was postponed by a full disk, by file name. */
  readonly #postponed = new Map<string, string>();
  readonly path: string;
  readonly clusterId: string;
  readonly nodeId: number;
  readonly directoryId: string;
  /** Whether the directory was formatted during this startup. */
  readonly isNew: boolean;
  /** Whether the directory has no logs yet, as after `kafka-storage.sh format`. */
  readonly isUnused: boolean;
  /** The previous shutdown's marker, or undefined if that shutdown was unclean. */
  readonly cleanShutdown: CleanShutdown | undefined;

  private constructor(
    options: DataDirectoryOptions,
    lock: DiskLock,
    found: {
      readonly meta: MetaProperties & { readonly directoryId: string };
      readonly isNew: boolean;
      readonly cleanShutdown: CleanShutdown | undefined;
    },
  ) {
    this.#runtime = options.runtime;
    this.#lock = lock;
    this.path = options.path;

    this.clusterId = found.meta.clusterId;
    this.nodeId = found.meta.nodeId;
    this.directoryId = found.meta.directoryId;

    this.isNew = found.isNew;
    this.isUnused =
      found.isNew ||
      (found.cleanShutdown === undefined && !hasLogs(options.runtime.disk, options.path));
    this.cleanShutdown = found.cleanShutdown;
  }

  /**
   * Locks the directory, formats it if it is new, and removes the clean shutdown marker. From then
   * until `markClean`, any exit counts as unclean.
   */
  static async open(options: DataDirectoryOptions): Promise<DataDirectory> {
    const { disk } = options.runtime;
    const isMissing = disk.stat(options.path) === undefined;
    if (isMissing) await options.approve?.(undefined);
    const lock = options.held?.lock ?? (await lockDirectory(disk, options.path, options.logger));

    try {
      const existing = readMeta(options);
      checkLinks(disk, options.path);
      if (!isMissing) await options.approve?.(existing);
      closeDataDirectory(disk, options.path);
      const meta = existing ?? (await format(options));
      const metaWithId = await withDirectoryId(options, meta);

      const cleanShutdown = readCleanShutdown(disk, options.path);
      if (cleanShutdown !== undefined) await removeCleanShutdown(disk, options.path);

      return new DataDirectory(options, lock, {
        meta: metaWithId,
        isNew: options.held?.isNew ?? existing === undefined,
        cleanShutdown,
      });
    } catch (error) {
      lock.release();
      throw error;
    }
  }

  /**
   * Lists the partition directories, including deleted and stray ones. Throws on other directories.
   */
  partitions(): FoundPartition[] {
    const { disk } = this.#runtime;
    return partitionDirectoriesIn(disk, this.path).map((directory) => {
      const path = `${this.path}/${directory.name}`;
      return { ...directory, path, topicId: readTopicId(disk, path) };
    });
  }

  /** Returns the `-stray` path to which Kafka renames a log that is not in the metadata. */
  strayPath(partition: FoundPartition): string {
    const suffix = `-${partition.partition}${straySuffix(this.#runtime)}`;
    // File systems limit a name to 255 characters.
    return `${this.path}/${partition.topic.slice(0, 255 - suffix.length)}${suffix}`;
  }

  /**
   * Replaces a small file. If the disk is full, returns false and queues it for `writePostponed`.
   */
  async writeOrPostpone(name: string, text: string): Promise<boolean> {
    try {
      await replaceFile(this.#runtime.disk, `${this.path}/${name}`, Buffer.from(text));
      this.#postponed.delete(name);
      return true;
    } catch (error) {
      if (!isDiskError(error) || error.code !== "ENOSPC") throw error;
      this.#postponed.set(name, text);
      return false;
    }
  }

  /** Resolves to whether a test file can be written and synced. */
  async isWritable(): Promise<boolean> {
    try {
      await probeDisk(this.#runtime.disk, `${this.path}/${PROBE}`, PROBE_BYTES);
      return true;
    } catch {
      return false;
    }
  }

  async writePostponed(): Promise<void> {
    for (const [name, text] of this.#postponed) await this.writeOrPostpone(name, text);
  }

  /** Writes the clean shutdown marker. Call it last, after every log is synced and closed. */
  async markClean(state: CleanShutdown): Promise<void> {
    const text = formatCleanShutdown(state);
    await replaceFile(this.#runtime.disk, `${this.path}/${CLEAN_SHUTDOWN}`, Buffer.from(text));
  }

  /** Releases the lock, so that another process can use the directory. */
  release(): void {
    this.#lock.release();
  }
}

function hasLogs(disk: Disk, path: string): boolean {
  const metadata = `${path}/${METADATA_DIRECTORY}`;
  if (disk.stat(metadata) !== undefined && !wasNeverWritten(disk, metadata)) return true;

  return disk
    .list(path)
    .some(
      ({ name }) =>
        name !== METADATA_DIRECTORY &&
        parsePartitionDirectory(name) !== undefined &&
        !isSystemDirectory(disk, `${path}/${name}`),
    );
}

/** Creates the directory if it is missing, locks it, and removes a lone shutdown marker. */
export async function lockDirectory(
  disk: Disk,
  path: string,
  logger: Logger = silentLogger,
): Promise<DiskLock> {
  if (disk.stat(path) === undefined) {
    disk.makeFolder(path);
    await disk.syncFolder(parentOf(path));
  }

  const lock = disk.lock(`${path}/${LOCK}`);
  try {
    await removeLoneMarker(disk, path, logger);
    return lock;
  } catch (error) {
    lock.release();
    throw error;
  }
}

/**
 * `rm -rf data/*` leaves the hidden marker. It must be gone before the directory is reused, or an
 * emptied broker would register as cleanly stopped, and could be elected without its records.
 */
async function removeLoneMarker(disk: Disk, path: string, logger: Logger): Promise<void> {
  if (disk.stat(`${path}/${CLEAN_SHUTDOWN}`) === undefined || hasLogs(disk, path)) return;
  if (disk.list(path).some(({ name }) => name.endsWith(CHECKPOINT_SUFFIX))) return;

  logger.info(`Ignoring ${path}/${CLEAN_SHUTDOWN}, because the directory has no data.`);
  await removeCleanShutdown(disk, path);
}

/**
 * Reads and validates meta.properties. Returns undefined if the directory is new or only partly
 * formatted.
 */
export function readMeta(options: DataDirectoryOptions): MetaProperties | undefined {
  const { runtime, path, nodeId, clusterId } = options;
  checkRestoreComplete(runtime.disk, path);

  const metaPath = `${path}/${META_PROPERTIES}`;
  if (runtime.disk.stat(metaPath) === undefined) {
    checkSafeToFormat(options);
    return undefined;
  }

  checkRebuildComplete(runtime.disk, path);
  const meta = readMetaProperties(runtime.disk, path);
  if (meta.nodeId !== nodeId) {
    throw new DataFolderError(
      "WRONG_OWNER",
      `${metaPath}: found node.id=${meta.nodeId}, expected node.id=${nodeId} as configured. ` +
        `Set node.id=${meta.nodeId}, or choose another data directory.`,
    );
  }
  if (clusterId !== undefined && meta.clusterId !== clusterId) {
    throw new DataFolderError(
      "WRONG_OWNER",
      `${metaPath}: found cluster.id=${meta.clusterId}, expected ${clusterId}. The directory ` +
        "and the controller belong to different clusters. Check --controllers and --data-dir. " +
        RESTORE_CONTROLLER_ADVICE,
    );
  }

  return meta;
}

function checkRestoreComplete(disk: Disk, path: string): void {
  if (disk.stat(`${path}/${RESTORE_DIRECTORY}`) === undefined) return;

  throw new DataFolderError(
    "DAMAGED",
    `${path}: found ${RESTORE_DIRECTORY}, so a restore is in progress or has failed. ` +
      "Run 'naru restore' again. To abandon the restore, move this directory aside and use the previous one.",
  );
}

/**
 * Prevents formatting a directory that belongs to another program, or that has Kafka data but no
 * meta.properties. As in Kafka, unrelated plain files are ignored.
 */
function checkSafeToFormat({ runtime, path }: DataDirectoryOptions): void {
  const { disk } = runtime;
  const metadata = `${path}/${METADATA_DIRECTORY}`;
  const unexpected = disk
    .list(path)
    .filter(({ name, kind }) =>
      kind === "file"
        ? name === CLEAN_SHUTDOWN || name.endsWith(CHECKPOINT_SUFFIX)
        : name !== METADATA_DIRECTORY && !isSystemDirectory(disk, `${path}/${name}`),
    )
    .map(({ name }) => name);

  const initialSnapshot = snapshotName({ endOffset: 0, epoch: 0 });
  const expectedNames = new Set([
    initialSnapshot,
    `${initialSnapshot}.tmp`,
    "partition.metadata",
    "partition.metadata.tmp",
  ]);
  if (unexpected.length === 0 && disk.stat(metadata) !== undefined) {
    const metadataFiles = disk.list(metadata).map((entry) => entry.name);
    unexpected.push(
      ...metadataFiles
        .filter((name) => !expectedNames.has(name))
        .map((name) => `${METADATA_DIRECTORY}/${name}`),
    );
  }
  if (unexpected.length === 0) return;

  const nested = nestedDataDirectory(disk, path);
  const advice =
    nested === undefined
      ? adviceWithoutMeta(unexpected)
      : `${nested} is a data directory. To use it, set log.dirs (KAFKA_LOG_DIRS in a container) or --data-dir to that path.`;
  const examples = unexpected.slice(0, 3).join(", ");
  throw new DataFolderError(
    "NOT_A_DATA_FOLDER",
    `${path}: found ${examples}${unexpected.length > 3 ? ", ..." : ""} and no ${META_PROPERTIES}, ` +
      `expected a Kafka data directory or an empty directory. ${advice}` +
      (readKnownControllers(disk, path).length === 0
        ? ""
        : " This directory belonged to a broker in a cluster. Keep it. With another directory, that broker copies its replicas again."),
  );
}

function adviceWithoutMeta(names: readonly string[]): string {
  const isLog = (name: string): boolean =>
    name.startsWith(METADATA_DIRECTORY) || parsePartitionDirectory(name) !== undefined;
  if (!names.some(isLog)) return "Choose another data directory.";

  return (
    `If these are partition logs, keep them, and restore this node's ${META_PROPERTIES} from a backup, ` +
    'or see "Lost metadata" in docs/operating/damaged-data.md. Otherwise choose another data directory.'
  );
}

/** Finds the data directory in a Bitnami volume: `data` or `kafka/data`, depending on the mount. */
function nestedDataDirectory(disk: Disk, path: string): string | undefined {
  const hasEntry = (parent: string, name: string): boolean =>
    disk.list(parent).some((entry) => entry.name === name && entry.kind !== "file");
  const parent = hasEntry(path, "kafka") ? `${path}/kafka` : path;
  const isFound =
    hasEntry(parent, "data") && disk.stat(`${parent}/data/${META_PROPERTIES}`) !== undefined;
  return isFound ? `${parent}/data` : undefined;
}

async function format(options: DataDirectoryOptions): Promise<MetaProperties> {
  const { runtime, path, nodeId } = options;
  const directoryId = randomUuid(runtime.random);
  const clusterId = options.clusterId ?? options.newClusterId ?? randomUuid(runtime.random);
  const meta = { clusterId, nodeId, directoryId };
  const { voterEndpoint = defaultVoterEndpoint, features } = options;
  await formatDirectory(runtime, { ...meta, path, voterEndpoint, features });
  return meta;
}

/** Assigns a directory id if there is none (before Kafka 3.7), as Kafka does at startup. */
async function withDirectoryId(
  { runtime, path }: DataDirectoryOptions,
  meta: MetaProperties,
): Promise<MetaProperties & { directoryId: string }> {
  if (meta.directoryId !== undefined) return { ...meta, directoryId: meta.directoryId };
  const directoryId = randomUuid(runtime.random);
  const metaWithId = { ...meta, directoryId };
  const text = formatMetaProperties(metaWithId);
  await replaceFile(runtime.disk, `${path}/${META_PROPERTIES}`, Buffer.from(text));
  return metaWithId;
}

function parentOf(path: string): string {
  const slash = path.lastIndexOf("/");
  return slash <= 0 ? "/" : path.slice(0, slash);
}

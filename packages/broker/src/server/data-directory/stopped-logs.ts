import {
  silentLogger,
  type Disk,
  type DiskEntry,
  type DiskLock,
  type Runtime,
} from "@naru/runtime";
import { isInternalTopic } from "../../apis/find-leader.ts";
import { readOffsetCheckpoint } from "../../log/checkpoint-file.ts";
import { DELETED_SUFFIX } from "../../log/file-names.ts";
import { segmentsIn } from "../../log/segment-files.ts";
import { trimStoppedLog } from "../../log/trim-stopped-log.ts";
import { configResourceTypes } from "../../metadata/configs-image.ts";
import type { MetadataImage } from "../../metadata/metadata-image.ts";
import type { TopicImage } from "../../metadata/topics-image.ts";
import { readIdentity, readImage } from "../metadata-log/controller-directory.ts";
import { readStoredMetadata } from "../metadata-log/stored-metadata.ts";
import { checkpointFileNames } from "../offset-checkpoints.ts";
import { DataFolderError } from "./data-directory-error.ts";
import { METADATA_COPY_DIRECTORY, partitionDirectoriesIn } from "./partition-directories.ts";
import { hasStaticCompaction } from "./static-compaction.ts";

/** The size of a topic's files in one data directory. */
export interface TopicSize {
  readonly topic: string;
  readonly bytes: number;
}

/** A directory or file that the broker has set aside, and does not load. */
export interface SetAside {
  readonly name: string;
  readonly bytes: number;
}

/** A planned deletion of the oldest segments of one log. */
export interface Deletion {
  /** `<topic>-<partition>` */
  readonly name: string;
  /** The base offset of the first segment that is kept, or undefined if none is. */
  readonly beforeOffset: number | undefined;
  readonly bytes: number;
  /** Whether the topic has other replicas. They adopt the new start offset if this one leads. */
  readonly isReplicated: boolean;
  /**
   * Whether the topic inherits the static policy and has been compacted. Apache Kafka and earlier
   * releases do not record that policy.
   */
  readonly mayBeCompacted?: boolean;
}

/** Frees space in the data directory of a stopped broker. No method needs a free block. */
export class StoppedLogs {
  readonly #runtime: Runtime;
  readonly #disk: Disk;
  readonly #path: string;
  readonly #nodeId: number;
  readonly #lock: DiskLock;

  /** Locks the directory until `release`. Throws if a broker is using it. */
  constructor(runtime: Runtime, path: string) {
    const identity = readIdentity(runtime, path);
    if (identity === undefined) {
      const message = `${path} is not a data directory: meta.properties is missing. Check --data-dir.`;
      throw new DataFolderError("NOT_A_DATA_FOLDER", message);
    }
    this.#runtime = runtime;
    this.#disk = runtime.disk;
    this.#path = path;
    this.#nodeId = identity.nodeId;
    this.#lock = runtime.disk.lock(`${path}/.lock`);
  }

  /** Removes the files of topics and segments that were already deleted. Returns their size. */
  async removeDeleted(): Promise<number> {
    let bytes = 0;
    for (const { name, kind } of partitionDirectoriesIn(this.#disk, this.#path)) {
      const directory = `${this.#path}/${name}`;
      for (const file of this.#disk.list(directory)) {
        const isDeleted = kind === "delete" || file.name.endsWith(DELETED_SUFFIX);
        // Keep empty files: the marker files of the journal and the log start have this suffix too.
        if (!isDeleted || file.bytes === 0) continue;
        await this.#disk.unlink(`${directory}/${file.name}`);
        bytes += file.bytes;
      }
    }
    return bytes;
  }

  /** Returns the topics, largest first. */
  topics(): TopicSize[] {
    const sizes = new Map<string, number>();
    for (const { name, topic } of this.#logs()) {
      for (const { bytes } of this.#disk.list(`${this.#path}/${name}`)) {
        sizes.set(topic, (sizes.get(topic) ?? 0) + bytes);
      }
    }
    const all = Array.from(sizes, ([topic, bytes]) => ({ topic, bytes }));
    return all.toSorted((a, b) => b.bytes - a.bytes);
  }

  /** Returns the stray directories, saved records and kept journals, largest first. */
  setAside(): SetAside[] {
    return this.#disk
      .list(this.#path)
      .filter(({ name }) =>
        /(-stray|-future|(committed|damaged|detached)\.log|\.stale|\.damaged)$/.test(name),
      )
      .map((entry) => ({ name: entry.name, bytes: this.#sizeOf(this.#path, entry) }))
      .toSorted((a, b) => b.bytes - a.bytes);
  }

  /** Selects the oldest segments of a topic, until they total `bytesMin` or none is left. */
  async plan(topic: string, bytesMin: number): Promise<Deletion[]> {
    const { partitions, hasStaticPolicy } = await this.#deletableTopic(topic);
    const isReplicated = [...partitions.values()].some(({ replicas }) => replicas.length > 1);
    const mayBeCompacted = hasStaticPolicy && this.#wasCompacted(topic);

    const logs = this.#logs()
      .filter((log) => log.topic === topic)
      .map(({ name }) => ({
        name,
        keptSegments: segmentsIn(this.#disk, `${this.#path}/${name}`),
        bytes: 0,
      }));
    for (let total = 0; total < bytesMin;) {
      const [oldest] = logs
        .filter(({ keptSegments }) => keptSegments.some(({ bytes }) => bytes > 0))
        .toSorted((a, b) => a.keptSegments[0]!.modifiedMs - b.keptSegments[0]!.modifiedMs);
      if (oldest === undefined) break;
      const { bytes } = oldest.keptSegments.shift()!;
      oldest.bytes += bytes;
      total += bytes;
    }
    return logs
      .filter(({ bytes }) => bytes > 0)
      .map(({ name, keptSegments, bytes }) => ({
        name,
        beforeOffset: keptSegments[0]?.baseOffset,
        bytes,
        isReplicated,
        mayBeCompacted,
      }));
  }

  /** Deletes the segments, and returns the offset at which the log now starts. */
  delete({ name, beforeOffset }: Deletion): Promise<number> {
    return trimStoppedLog(this.#disk, `${this.#path}/${name}`, beforeOffset);
  }

  release(): void {
    this.#lock.release();
  }

  #sizeOf(parent: string, { name, kind, bytes }: DiskEntry): number {
    if (kind === "file") return bytes;

    const path = `${parent}/${name}`;
    return this.#disk.list(path).reduce((sum, entry) => sum + this.#sizeOf(path, entry), 0);
  }

  #logs(): { name: string; topic: string }[] {
    return partitionDirectoriesIn(this.#disk, this.#path).filter(({ kind }) => kind === "log");
  }

  /** Prefers the broker's copy, because a combined node's controller may have its log elsewhere. */
  async #readImage(): Promise<MetadataImage> {
    const copy = `${this.#path}/${METADATA_COPY_DIRECTORY}`;
    if (this.#disk.stat(copy) === undefined) return await readImage(this.#runtime, this.#path);

    return (await readStoredMetadata(this.#disk, copy, silentLogger, { isReadOnly: true })).image;
  }

  #wasCompacted(name: string): boolean {
    const path = `${this.#path}/${checkpointFileNames.cleanedOffset}`;
    return readOffsetCheckpoint(this.#disk, path).offsets.some(({ topic }) => topic === name);
  }

  async #deletableTopic(
    name: string,
  ): Promise<Pick<TopicImage, "partitions"> & { hasStaticPolicy: boolean }> {
    const { topics, configs } = await this.#readImage();
    const topic = topics.byName(name);
    if (topic === undefined) {
      throw new Error(`Topic ${name} does not exist. Omit --topic to list the topics.`);
    }

    const { TOPIC, BROKER } = configResourceTypes;
    const policy =
      configs.of(TOPIC, name).get("cleanup.policy") ??
      configs.of(BROKER, String(this.#nodeId)).get("log.cleanup.policy") ??
      configs.of(BROKER, "").get("log.cleanup.policy");
    const isDeletable = policy?.includes("delete") ?? !hasStaticCompaction(this.#disk, this.#path);
    if (isInternalTopic(name) || !isDeletable) {
      throw new Error(
        `Topic ${name} is compacted or internal, so its oldest records may be current state. ` +
          "Choose another topic, or enlarge the volume.",
      );
    }

    return { partitions: topic.partitions, hasStaticPolicy: policy === undefined };
  }
}

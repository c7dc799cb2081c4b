import type { Logger, Runtime } from "@naru/runtime";
import { assert, DiskError } from "@naru/runtime";
import type {
  MetadataRead,
  MetadataSource,
  SnapshotId,
} from "../../apis/controller/api-controller.ts";
import { METADATA_BATCH_BYTES_MAX } from "../../controller/controller-log.ts";
import { replaceFile } from "../../log/checkpoint-file.ts";
import { checkFileAtPath } from "../../log/changed-files.ts";
import { restoreIfRemoved } from "../../log/removed-files.ts";
import type { MetadataImage } from "../../metadata/metadata-image.ts";
import type { VoterEndpoint } from "../data-directory/format-directory.ts";
import { METADATA_DIRECTORY } from "../data-directory/partition-directories.ts";
import { kraftVersion, kraftVoters, leaderChange } from "./control-records.ts";
import { checkOnlyDirectory } from "./check-only-directory.ts";
import type { BatchPosition } from "./metadata-batch.ts";
import { encodeControlBatch, encodeMetadataBatch } from "./metadata-batch.ts";
import { MetadataFiles, type AppendOutcome } from "./metadata-files.ts";
import { MetadataReads } from "./metadata-reads.ts";
import type { MetadataLogConfig } from "./metadata-snapshots.ts";
import type { StoredQuorum } from "./stored-quorum.ts";
import { checkOnlyVoter, withEndpoint } from "./stored-quorum.ts";
import { QUORUM_STATE, formatQuorumState, readQuorumState } from "./quorum-state.ts";
import type { Quorum } from "./snapshot-file.ts";
import type { StoredMetadata } from "./stored-metadata.ts";
import { readStoredMetadata } from "./stored-metadata.ts";

export interface MetadataLogOptions {
  readonly runtime: Runtime;
  readonly logger: Logger;
  /** The data directory that contains `__cluster_metadata-0`. */
  readonly path: string;
  readonly nodeId: number;
  readonly directoryId: string;
  readonly config: MetadataLogConfig;
  /** Whether the last shutdown is known to have been clean. */
  readonly wasClean?: boolean;
  /** The address at which brokers reach this node. Absent if it has no controller listener. */
  readonly voterEndpoint?: VoterEndpoint | undefined;
}

/**
 * The `__cluster_metadata-0` log of a single-voter quorum, where a synced batch is committed.
 *
 * Each batch is synced before the next one is written, so a crash can tear only the last batch.
 * Damage anywhere else is corruption.
 */
export class MetadataLog implements MetadataSource {
  readonly #options: MetadataLogOptions;
  readonly #directory: string;
  readonly #files: MetadataFiles;
  readonly #reads: MetadataReads;
  /** The metadata image at the time the log was opened. */
  readonly image: MetadataImage;
  #quorum: StoredQuorum;
  #epoch: number;

  /** Reads and replays the whole log. Rejects a directory that belongs to another quorum. */
  static async open(options: MetadataLogOptions): Promise<MetadataLog> {
    const { disk } = options.runtime;
    const directory = `${options.path}/${METADATA_DIRECTORY}`;
    disk.makeFolder(directory);
    const stored = await readStoredMetadata(disk, directory, options.logger);
    const log = new MetadataLog(options, directory, stored);
    if (options.wasClean !== true) await log.#files.recover();
    return log;
  }

  private constructor(options: MetadataLogOptions, directory: string, stored: StoredMetadata) {
    const { runtime, path, nodeId, directoryId } = options;
    this.#options = options;
    this.#directory = directory;
    this.image = stored.image;
    this.#quorum = withEndpoint(stored.quorum, options.voterEndpoint);

    const state = readQuorumState(runtime.disk, directory);
    checkOnlyVoter(stored.quorum, state, { path, id: nodeId, directoryId });
    checkOnlyDirectory(stored.image, { path, id: nodeId, directoryId });

    this.#epoch = Math.max(stored.end.epoch, state?.leaderEpoch ?? 0);
    this.#files = new MetadataFiles({ ...options, directory }, stored);
    this.#reads = new MetadataReads({
      disk: runtime.disk,
      directory,
      segments: () => this.#files.snapshots.segments,
      snapshots: () => this.#files.snapshots.ids,
      epochs: () => this.#files.epochs,
      endOffset: () => this.endOffset,
    });
  }

  /** The epoch that this node leads, or the latest stored epoch before `becomeLeader` is called. */
  get epoch(): number {
    return this.#epoch;
  }

  /** The offset of the next record. */
  get endOffset(): number {
    return this.#files.end.offset;
  }

  get quorum(): Quorum {
    return this.#quorum;
  }

  /**
   * Starts a new epoch with this node as the leader. As in Kafka, the epoch's first batch records
   * the leader, and also the voters if no earlier batch has.
   */
  async becomeLeader(): Promise<void> {
    const { runtime, nodeId: id } = this.#options;
    this.#epoch += 1;
    const line = formatQuorumState({
      nodeId: id,
      leaderEpoch: this.#epoch,
      kraftVersion: this.#quorum.kraftVersion,
    });
    await replaceFile(runtime.disk, `${this.#directory}/${QUORUM_STATE}`, Buffer.from(line));
    await this.#files.beginEpoch(this.#epoch);

    const records = [leaderChange(id)];
    const { kraftVersion: level, voters, isInLog } = this.#quorum;
    if (level >= 1 && voters !== undefined && !isInLog) {
      records.push(kraftVersion(level), kraftVoters(voters));
    }

    const outcome = await this.#write(records.length, (at) => encodeControlBatch(records, at));
    if (outcome === "disk-full") {
      throw new DiskError(
        `${this.#directory}: the controller cannot start, because the disk is full. Free disk space.`,
        {
          code: "ENOSPC",
          path: this.#directory,
        },
      );
    }

    this.#quorum = { ...this.#quorum, isInLog: true };
  }

  /**
   * Writes framed records as one batch, and resolves when it is synced. Calls must not overlap.
   * Rejects on any failure other than a full disk. The state of the log is then unknown, and the
   * broker must stop.
   */
  append(values: readonly Uint8Array[]): Promise<AppendOutcome> {
    return this.#write(values.length, (at) => encodeMetadataBatch(values, at));
  }

  /**
   * Writes a snapshot of a committed image if one is due, and removes old segments and snapshots.
   */
  snapshotWhenDue(image: MetadataImage): Promise<void> {
    return this.#files.snapshotWhenDue(image, this.#quorum);
  }

  read(from: { readonly offset: number; readonly epoch: number }, maxBytes: number): MetadataRead {
    return this.#reads.read(from, maxBytes);
  }

  readSnapshot(
    id: SnapshotId,
    position: number,
    maxBytes: number,
  ): ReturnType<MetadataSource["readSnapshot"]> {
    return this.#reads.readSnapshot(id, position, maxBytes);
  }

  onNextAppend(callback: () => void): () => void {
    return this.#reads.onNextAppend(callback);
  }

  /** Throws if the active segment was removed, truncated or replaced. */
  checkExists(): void {
    const file = this.#files.activeFile;
    if (file === undefined) return;

    // Every write checks first, so a truncation shows in the size.
    checkFileAtPath(this.#options.runtime.disk, file, file.bytes);
  }

  /** Writes the active segment back if it was removed. Call it just before `close`. */
  async restoreIfRemoved(): Promise<void> {
    const { runtime, logger } = this.#options;
    const file = this.#files.activeFile;
    if (file !== undefined) await restoreIfRemoved(runtime.disk, file, logger);
  }

  close(): void {
    this.#files.close();
  }

  async #write(count: number, encode: (at: BatchPosition) => Uint8Array): Promise<AppendOutcome> {
    this.checkExists();

    const { epoch, endOffset: baseOffset } = this;
    const timestampMs = this.#options.runtime.clock.nowMs();
    const bytes = encode({ baseOffset, epoch, timestampMs });
    assert(bytes.length <= METADATA_BATCH_BYTES_MAX, "a batch is one that Kafka's reader takes");
    const outcome = await this.#files.append(bytes, {
      offset: baseOffset + count,
      epoch,
      timestampMs,
    });
    if (outcome === "committed") this.#reads.recordAppend(baseOffset, bytes);
    return outcome;
  }
}

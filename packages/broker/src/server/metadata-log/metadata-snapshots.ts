import type { Logger, Runtime } from "@naru/runtime";
import type { BrokerConfig } from "../../config/broker-config.ts";
import { recordsOf } from "../../metadata/image-records.ts";
import type { MetadataImage } from "../../metadata/metadata-image.ts";
import type { LogEnd, MetadataSegment } from "./metadata-segments.ts";
import { removeSegment } from "./metadata-segments.ts";
import type { Quorum, SnapshotId } from "./snapshot-file.ts";
import { encodeSnapshot, snapshotName } from "./snapshot-file.ts";
import type { StoredMetadata } from "./stored-metadata.ts";

/** Kafka's settings for the metadata log. */
export interface MetadataLogConfig {
  /** `metadata.log.segment.bytes` */
  readonly segmentBytes: number;
  /** `metadata.log.segment.ms` */
  readonly segmentMs: number;
  /** `metadata.log.max.record.bytes.between.snapshots` */
  readonly maxRecordBytesBetweenSnapshots: number;
  /** `metadata.log.max.snapshot.interval.ms`. 0 disables time-based snapshots. */
  readonly maxSnapshotIntervalMs: number;
  /** `metadata.max.retention.bytes`, for snapshots and segments together. -1 means no limit. */
  readonly retentionBytes: number;
  /** `metadata.max.retention.ms`. -1 means no limit. */
  readonly retentionMs: number;
}

export function metadataLogConfigOf(config: BrokerConfig): MetadataLogConfig {
  return {
    segmentBytes: config.metadataLogSegmentBytes,
    segmentMs: config.metadataLogSegmentMs,
    maxRecordBytesBetweenSnapshots: config.metadataLogMaxRecordBytesBetweenSnapshots,
    maxSnapshotIntervalMs: config.metadataLogMaxSnapshotIntervalMs,
    retentionBytes: config.metadataMaxRetentionBytes,
    retentionMs: config.metadataMaxRetentionMs,
  };
}

export const defaultMetadataLogConfig: MetadataLogConfig = {
  segmentBytes: 1_073_741_824,
  segmentMs: 604_800_000,
  maxRecordBytesBetweenSnapshots: 20_971_520,
  maxSnapshotIntervalMs: 3_600_000,
  retentionBytes: 104_857_600,
  retentionMs: 604_800_000,
};

export interface SnapshotsOptions {
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly directory: string;
  readonly config: MetadataLogConfig;
}

/** Schedules and writes snapshots of the metadata log, and applies retention. */
export class MetadataSnapshots {
  readonly #options: SnapshotsOptions;
  /** Oldest first. */
  readonly segments: MetadataSegment[];
  #snapshots: SnapshotId[];
  #bytesSinceSnapshot: number;
  #lastSnapshotMs: number;
  #isWriting = false;

  constructor(options: SnapshotsOptions, stored: StoredMetadata) {
    this.#options = options;
    this.segments = [...stored.segments];
    this.#snapshots = [...stored.snapshots];
    this.#bytesSinceSnapshot = stored.bytesSinceSnapshot;
    this.#lastSnapshotMs = options.runtime.clock.monotonicMs();
  }

  /** The completed snapshots, oldest first. */
  get ids(): readonly SnapshotId[] {
    return this.#snapshots;
  }

  /** Counts a batch that was appended to the log. */
  recordAppend(bytes: number): void {
    this.#bytesSinceSnapshot += bytes;
  }

  isDue(image: MetadataImage): boolean {
    const newest = this.#snapshots.at(-1)?.endOffset ?? 0;
    if (this.#isWriting || image.offset < newest) return false;
    const { config, runtime } = this.#options;
    if (this.#bytesSinceSnapshot >= config.maxRecordBytesBetweenSnapshots) return true;
    const { maxSnapshotIntervalMs: intervalMs } = config;
    return intervalMs > 0 && runtime.clock.monotonicMs() - this.#lastSnapshotMs >= intervalMs;
  }

  /** Writes a snapshot and applies retention. */
  async write(image: MetadataImage, quorum: Quorum, end: LogEnd): Promise<void> {
    this.#isWriting = true;
    try {
      await this.#writeAndClean(image, quorum, end);
    } finally {
      this.#isWriting = false;
    }
  }

  async #writeAndClean(image: MetadataImage, quorum: Quorum, end: LogEnd): Promise<void> {
    const { runtime, logger, directory } = this.#options;
    const id = { endOffset: image.offset + 1, epoch: image.epoch };
    const bytesBefore = this.#bytesSinceSnapshot;
    this.#lastSnapshotMs = runtime.clock.monotonicMs();

    const path = `${directory}/${snapshotName(id)}`;
    const file = runtime.disk.open(`${path}.part`, { mode: "any" });
    try {
      file.truncate(0);
      const batches = encodeSnapshot({
        epoch: id.epoch,
        timestampMs: runtime.clock.nowMs(),
        lastContainedLogTimestamp: end.timestampMs,
        quorum,
        records: recordsOf(image),
      });
      for (const batch of batches) {
        file.append([batch]);
        // Yield between batches, so heartbeats and requests can run. The image is immutable.
        await runtime.clock.after(0);
      }
      await file.sync();
    } finally {
      file.close();
    }

    await runtime.disk.renameWhenFree(`${path}.part`, path);
    await runtime.disk.syncFolder(directory);

    this.#bytesSinceSnapshot -= bytesBefore;
    this.#snapshots.push(id);
    logger.info(`${path}: wrote a metadata snapshot up to offset ${image.offset}.`);
    await this.#applyRetention();
  }

  /**
   * Removes expired snapshots except the newest, then the segments before the oldest remaining one.
   */
  async #applyRetention(): Promise<void> {
    const { disk } = this.#options.runtime;
    const { directory } = this.#options;
    while (this.#snapshots.length > 1 && this.#isBeyondRetention(this.#snapshots[0]!)) {
      const oldest = this.#snapshots.shift()!;
      await disk.unlink(`${directory}/${snapshotName(oldest)}`);
    }
    const startOffset = this.#snapshots[0]?.endOffset ?? 0;
    // A segment ends where the next begins. The last segment is always kept.
    while (this.segments.length > 1 && this.segments[1]!.baseOffset <= startOffset) {
      await removeSegment(disk, this.segments.shift()!);
    }
    await disk.syncFolder(directory);
  }

  #isBeyondRetention(snapshot: SnapshotId): boolean {
    const { runtime, directory, config } = this.#options;
    const { disk, clock } = runtime;
    const entry = disk.stat(`${directory}/${snapshotName(snapshot)}`);
    if (entry === undefined) return true;
    if (config.retentionMs >= 0 && clock.nowMs() - entry.modifiedMs > config.retentionMs)
      return true;
    if (config.retentionBytes < 0) return false;
    const bytes = [
      ...this.#snapshots.map((id) => `${directory}/${snapshotName(id)}`),
      ...this.segments.map((segment) => segment.path),
    ].reduce((sum, path) => sum + (disk.stat(path)?.bytes ?? 0), 0);
    return bytes > config.retentionBytes;
  }
}

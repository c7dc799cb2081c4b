import { BATCH_HEADER_BYTES, RecordBatch } from "@naru/protocol";
import { isDiskError, type DiskFile } from "@naru/runtime";
import { formatCheckpoint, replaceFile } from "../../log/checkpoint-file.ts";
import { rewriteFile } from "../../log/rewrite-file.ts";
import { withFile } from "../../log/with-file.ts";
import type { MetadataImage } from "../../metadata/metadata-image.ts";
import { newSegment, type LogEnd } from "./metadata-segments.ts";
import { MetadataSnapshots, type SnapshotsOptions } from "./metadata-snapshots.ts";
import type { Quorum } from "./snapshot-file.ts";
import type { StoredMetadata } from "./stored-metadata.ts";

/** "disk-full" means that nothing was written, and the append can be retried. */
export type AppendOutcome = "committed" | "disk-full";

/** Writes the files of `__cluster_metadata-0`, for a controller's log and for a broker's copy. */
export class MetadataFiles {
  readonly snapshots: MetadataSnapshots;
  /** The start offset of each epoch, oldest first. */
  readonly epochs: { readonly epoch: number; readonly startOffset: number }[];
  readonly #options: SnapshotsOptions;
  #end: LogEnd;
  #active: DiskFile | undefined;
  #isWriting = false;
  #isDiskFull = false;
  #isRolled = false;

  constructor(options: SnapshotsOptions, stored: StoredMetadata) {
    this.#options = options;
    this.snapshots = new MetadataSnapshots(options, stored);
    this.epochs = [...stored.epochs];
    this.#end = stored.end;
  }

  /** The end of the synced batches. */
  get end(): LogEnd {
    return this.#end;
  }

  /** The open segment. Undefined from a roll until the next append. */
  get activeFile(): DiskFile | undefined {
    return this.#active;
  }

  /** Makes the batches that were read after an unclean shutdown durable. */
  async recover(): Promise<void> {
    const last = this.snapshots.segments.at(-1);
    if (last === undefined) return;
    await withFile(this.#options.runtime.disk, last.path, async (file) => {
      await rewriteFile(file);
      await file.sync();
    });
  }

  /** Records in `leader-epoch-checkpoint` that the next batch starts a new epoch. */
  async beginEpoch(epoch: number): Promise<void> {
    const { runtime, directory } = this.#options;
    const entry = { epoch, startOffset: this.#end.offset };
    const text = formatCheckpoint(
      [...this.epochs, entry].map((each) => [each.epoch, each.startOffset]),
    );
    await replaceFile(runtime.disk, `${directory}/leader-epoch-checkpoint`, Buffer.from(text));
    this.epochs.push(entry);
  }

  /** Appends and syncs complete batches that end at `end`. Calls must not overlap. */
  async append(bytes: Uint8Array, end: LogEnd): Promise<AppendOutcome> {
    this.#isWriting = true;
    try {
      const file = await this.#segmentForAppend(bytes.length, end.timestampMs);
      this.#setDiskFull({ isFull: !appendWhole(file, bytes) });
      if (this.#isDiskFull) return "disk-full";
      await file.sync().catch((error: unknown) => {
        // A thinly provisioned volume reports ENOSPC only on sync. Undo the write, as a broker
        // retries.
        if (isDiskError(error) && error.code === "ENOSPC") file.truncate(file.bytes - bytes.length);
        throw error;
      });
      this.snapshots.recordAppend(bytes.length);
      this.#end = end;
      return "committed";
    } finally {
      this.#isWriting = false;
    }
  }

  #setDiskFull({ isFull }: { isFull: boolean }): void {
    const { logger, directory } = this.#options;
    if (isFull === this.#isDiskFull) return;
    this.#isDiskFull = isFull;
    if (!isFull)
      return logger.info(`${directory}: disk space is available again; writing metadata.`);
    logger.error(
      `${directory}: the disk is full, so metadata cannot be written. On a controller this stops leader ` +
        "elections, ISR changes, broker registrations and topic changes. Free disk space; no restart is needed.",
    );
  }

  /**
   * Writes a snapshot of a committed image if one is due, and removes old segments and snapshots.
   */
  async snapshotWhenDue(image: MetadataImage, quorum: Quorum): Promise<void> {
    if (!this.snapshots.isDue(image)) return;
    await this.snapshots.write(image, quorum, this.#end);
    // If an append is in flight, the roll is skipped until the next snapshot.
    if (!this.#isWriting) this.#roll();
  }

  close(): void {
    this.#active?.close();
    this.#active = undefined;
  }

  /** Returns the active segment, starting a new one if it is full, too old or already rolled. */
  async #segmentForAppend(bytes: number, nowMs: number): Promise<DiskFile> {
    const { runtime, config, directory } = this.#options;
    const currentFile = this.#active;
    if (currentFile !== undefined) {
      const isOld = nowMs - (firstTimestampMs(currentFile) ?? nowMs) > config.segmentMs;
      if (!isOld && currentFile.bytes + bytes <= config.segmentBytes) return currentFile;
      this.#roll();
    }

    const { segments } = this.snapshots;
    let segment = segments.at(-1);
    const isReused = !this.#isRolled || segment?.baseOffset === this.#end.offset;
    if (segment === undefined || !isReused) {
      segment = newSegment(directory, this.#end.offset);
      segments.push(segment);
    }

    this.#active = runtime.disk.open(segment.path, { mode: "any" });
    this.#isRolled = false;
    await runtime.disk.syncFolder(directory);
    return this.#active;
  }

  /** Closes the active segment, so that the next batch starts a new one. */
  #roll(): void {
    this.close();
    this.#isRolled = true;
  }
}

/** Returns the timestamp of a segment's first batch, from which its age is measured. */
function firstTimestampMs(file: DiskFile): number | undefined {
  const header = new Uint8Array(BATCH_HEADER_BYTES);
  if (file.readAt(header, 0) < header.length) return undefined;
  return RecordBatch.at(header).baseTimestamp;
}

/** Appends all of the bytes or none. Returns false if the disk is full. */
function appendWhole(file: DiskFile, bytes: Uint8Array): boolean {
  const sizeBefore = file.bytes;
  try {
    file.append([bytes]);
    return true;
  } catch (error) {
    if (!isDiskError(error) || error.code !== "ENOSPC") throw error;
    file.truncate(sizeBefore);
    return false;
  }
}

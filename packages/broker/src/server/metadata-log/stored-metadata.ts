import { silentLogger, type Disk, type DiskEntry, type Logger } from "@naru/runtime";
import { peekMetadataRecord } from "@naru/protocol";
import type { MetadataRecord } from "@naru/protocol/messages/metadata-records";
import {
  decodeMetadataRecord,
  metadataRecordTypes,
} from "@naru/protocol/messages/metadata-records";
import { segmentsIn } from "../../log/segment-files.ts";
import {
  METADATA_VERSION_MAX,
  METADATA_VERSION_MIN,
  metadataVersionName,
} from "../../metadata/feature-levels.ts";
import type { MetadataImage } from "../../metadata/metadata-image.ts";
import { emptyImage } from "../../metadata/metadata-image.ts";
import { MetadataReplay } from "../../metadata/metadata-replay.ts";
import {
  DataFolderError,
  RESTORE_METADATA_ADVICE,
  KAFKA_3_UPGRADE_ADVICE,
} from "../data-directory/data-directory-error.ts";
import type { MetadataBatch } from "./metadata-batch.ts";
import type { LogEnd, MetadataSegment } from "./metadata-segments.ts";
import { endOf, readSegment, removeSegment } from "./metadata-segments.ts";
import type { StoredQuorum } from "./stored-quorum.ts";
import { noQuorum, quorumAfter } from "./stored-quorum.ts";
import type { SnapshotId } from "./snapshot-file.ts";
import { parseSnapshotName, readSnapshot, snapshotName } from "./snapshot-file.ts";

/** The contents of `__cluster_metadata-0`. */
export interface StoredMetadata {
  readonly image: MetadataImage;
  /** Continues from `end`, which may be inside an open transaction that `image` excludes. */
  readonly replay: MetadataReplay;
  readonly quorum: StoredQuorum;
  readonly end: LogEnd;
  /** Oldest first, without segments that a newer snapshot replaces. */
  readonly segments: readonly MetadataSegment[];
  readonly snapshots: readonly SnapshotId[];
  /** The start offset of each epoch in the log. */
  readonly epochs: readonly { readonly epoch: number; readonly startOffset: number }[];
  /** Bytes of log after the newest snapshot, which determine when the next one is due. */
  readonly bytesSinceSnapshot: number;
}

interface ReadOptions {
  readonly isReadOnly?: boolean;
  /** Called with each batch of the log, including those that a snapshot covers. */
  readonly onBatch?: (batch: MetadataBatch) => void;
}

/** Maximum snapshot size. The whole file is read into memory, in addition to the image. */
const SNAPSHOT_BYTES_MAX = 1_073_741_824;

/** Returns the empty state of a metadata directory that does not exist yet. */
export function emptyStoredMetadata(): StoredMetadata {
  return { ...new StoredMetadataReader("", silentLogger).result(), segments: [], snapshots: [] };
}

/** Reads and validates every batch. Unless read-only, also removes a torn tail and temp files. */
export async function readStoredMetadata(
  disk: Disk,
  directory: string,
  logger: Logger,
  { isReadOnly = false, onBatch }: ReadOptions = {},
): Promise<StoredMetadata> {
  const entries = disk.list(directory);
  if (!isReadOnly) await removeLeftovers(disk, directory, entries);

  const reader = new StoredMetadataReader(directory, logger);
  const snapshots = entries.flatMap(({ name }) => parseSnapshotName(name) ?? []);
  const snapshot = newestGoodSnapshot(disk, { directory, snapshots, logger });
  if (snapshot !== undefined) reader.loadSnapshot(snapshot.id, snapshot.batches);

  let segments = segmentsIn(disk, directory);
  checkNoGap(directory, segments, reader.end.offset);
  const from = segments[0]?.baseOffset ?? reader.end.offset;
  let end: LogEnd = { offset: from, epoch: 0, timestampMs: 0 };
  for (const segment of segments) {
    const file = disk.open(segment.path, { mode: "existing" });
    try {
      const isLast = segment === segments.at(-1);
      const options = { file, segment, isLast, isReadOnly, logger };
      end = readSegment(options, end, (batch) => {
        reader.batch(batch);
        onBatch?.(batch);
      });
    } finally {
      file.close();
    }
  }

  reader.checkSupported();
  if (end.offset < reader.end.offset && !isReadOnly) {
    // The snapshot was fetched from a leader, and is newer than the whole log.
    for (const segment of segments) await removeSegment(disk, segment);
    segments = [];
  }
  return { ...reader.result(), segments, snapshots };
}

/** Removes the incomplete and deleted files left by a previous run. */
async function removeLeftovers(
  disk: Disk,
  directory: string,
  entries: readonly DiskEntry[],
): Promise<void> {
  for (const { name, kind } of entries) {
    if (kind === "file" && /\.(part|deleted|tmp)$/.test(name))
      await disk.unlink(`${directory}/${name}`);
  }
}

function newestGoodSnapshot(
  disk: Disk,
  options: { directory: string; snapshots: readonly SnapshotId[]; logger: Logger },
): { id: SnapshotId; batches: readonly MetadataBatch[] } | undefined {
  const { directory, snapshots, logger } = options;
  for (const id of snapshots.toReversed()) {
    const path = `${directory}/${snapshotName(id)}`;
    const batches = readSnapshot(disk.readWhole(path, SNAPSHOT_BYTES_MAX));
    if (typeof batches !== "string") return { id, batches };
    logger.warn(
      `${path}: ${batches}. Ignoring this snapshot and using the log and older snapshots.`,
    );
  }
  return undefined;
}

function checkNoGap(
  directory: string,
  segments: readonly MetadataSegment[],
  snapshotEnd: number,
): void {
  const first = segments[0];
  if (first !== undefined && first.baseOffset > snapshotEnd) {
    throw new DataFolderError(
      "DAMAGED",
      `${directory}: the log begins at offset ${first.baseOffset}, and no valid snapshot covers ` +
        `the earlier offsets, so the earlier metadata is lost. ${RESTORE_METADATA_ADVICE}`,
    );
  }
}

/** Replays the snapshot and the log, and collects unsupported record types and versions. */
class StoredMetadataReader {
  readonly #directory: string;
  readonly #logger: Logger;
  #replay = new MetadataReplay(emptyImage);
  #quorum: StoredQuorum = noQuorum;
  #bytesSinceSnapshot = 0;
  readonly #epochs: { epoch: number; startOffset: number }[] = [];
  readonly #unsupported = new Set<string>();
  /** The data batches of the snapshot at offset 0, until the log's first data batch. */
  #bootstrap: MetadataBatch[] = [];
  end: LogEnd = { offset: 0, epoch: 0, timestampMs: 0 };

  constructor(directory: string, logger: Logger) {
    this.#directory = directory;
    this.#logger = logger;
  }

  loadSnapshot(id: SnapshotId, batches: readonly MetadataBatch[]): void {
    const isInLog = id.endOffset > 0;
    for (const batch of batches) {
      this.#quorum = quorumAfter(this.#quorum, batch, { isInLog });
      if (batch.controlTypes !== undefined) continue;
      // Bootstrap records take effect when the first leader appends them to the log (KIP-1170).
      if (isInLog) this.#replayBatch(batch, id.endOffset - 1);
      else this.#bootstrap.push(batch);
    }
    this.end = { offset: id.endOffset, epoch: id.epoch, timestampMs: 0 };
  }

  batch(batch: MetadataBatch): void {
    const last = this.#epochs.at(-1);
    if (last === undefined || last.epoch < batch.epoch) {
      this.#epochs.push({ epoch: batch.epoch, startOffset: batch.baseOffset });
    }
    if (batch.nextOffset <= this.end.offset) return;
    this.#bytesSinceSnapshot += batch.bytes;
    this.#quorum = quorumAfter(this.#quorum, batch, { isInLog: true });
    if (batch.controlTypes === undefined) {
      this.#replayBootstrapBefore(batch);
      this.#replayBatch(batch, batch.nextOffset - 1);
    }
    this.end = endOf(batch);
  }

  /** Throws if the metadata version or any record is unsupported, listing all such records. */
  checkSupported(): void {
    const level = this.#replay.image.features.metadataVersion;
    if (level > METADATA_VERSION_MAX) this.#unsupported.add(`metadata.version ${level}`);

    if (this.#unsupported.size > 0) {
      throw new DataFolderError(
        "TOO_NEW",
        `${this.#directory}: found ${[...this.#unsupported].join(", ")}, written by a newer Apache ` +
          `Kafka. Naru supports metadata.version ${METADATA_VERSION_MIN} to ` +
          `${METADATA_VERSION_MAX} (${metadataVersionName(METADATA_VERSION_MAX)}). Use that ` +
          "Kafka version with this directory instead.",
      );
    }

    if (level > 0 && level < METADATA_VERSION_MIN) {
      throw new DataFolderError(
        "WRONG_OWNER",
        `${this.#directory}: found metadata.version ${level}, expected ${METADATA_VERSION_MIN} to ` +
          `${METADATA_VERSION_MAX}. ${KAFKA_3_UPGRADE_ADVICE}`,
      );
    }
  }

  result(): Omit<StoredMetadata, "segments" | "snapshots"> {
    if (this.#replay.inTransaction) {
      this.#logger.info(
        `${this.#directory}: ignoring an incomplete transaction at the end of the log.`,
      );
    }
    return {
      image: this.#replay.image,
      replay: this.#replay,
      quorum: this.#quorum,
      end: this.end,
      epochs: this.#epochs,
      bytesSinceSnapshot: this.#bytesSinceSnapshot,
    };
  }

  /**
   * A log normally starts with a transaction of the bootstrap records. Earlier Naru releases did
   * not append those of the snapshot at offset 0, so their logs still depend on that snapshot.
   */
  #replayBootstrapBefore({ values: [first] }: MetadataBatch): void {
    if (this.#bootstrap.length === 0 || first === undefined) return;
    const batches = this.#bootstrap.splice(0);
    const { apiKey } = metadataRecordTypes.BeginTransactionRecord;
    if (peekMetadataRecord(first).apiKey === apiKey) return;
    for (const batch of batches) this.#replayBatch(batch, -1);
  }

  #replayBatch(batch: MetadataBatch, lastOffset: number): void {
    const records = batch.values.flatMap((value, index) =>
      this.#decode(value, batch.baseOffset + index),
    );
    // After the first unknown record, stop replaying and only collect further unknown records.
    if (this.#unsupported.size === 0)
      this.#replay.replayBatch(records, { lastOffset, epoch: batch.epoch });
  }

  #decode(value: Uint8Array, offset: number): MetadataRecord[] {
    const { apiKey, version } = peekMetadataRecord(value);
    const type = Object.entries(metadataRecordTypes).find(([, known]) => known.apiKey === apiKey);
    if (type === undefined) this.#unsupported.add(`record type ${apiKey}`);
    else if (version > type[1].maxVersion) this.#unsupported.add(`${type[0]} version ${version}`);
    else {
      try {
        return [decodeMetadataRecord(value)];
      } catch (error) {
        throw new DataFolderError(
          "DAMAGED",
          `${this.#directory}: the ${type[0]} at offset ${offset} cannot be read: ${String(error)}`,
          { cause: error },
        );
      }
    }
    return [];
  }
}

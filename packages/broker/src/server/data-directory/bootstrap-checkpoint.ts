import type { Disk } from "@naru/runtime";
import { decodeMetadataRecord } from "@naru/protocol/messages/metadata-records";
import {
  METADATA_VERSION,
  METADATA_VERSION_MAX,
  METADATA_VERSION_MIN,
} from "../../metadata/feature-levels.ts";
import type { MetadataRecord, MetadataRecordDraft } from "../../metadata/metadata-record.ts";
import { readSnapshot, snapshotName } from "../metadata-log/snapshot-file.ts";
import { DataFolderError } from "./data-directory-error.ts";
import { BOOTSTRAP_CHECKPOINT, bootstrapRecords } from "./format-directory.ts";
import { METADATA_DIRECTORY } from "./partition-directories.ts";

/** A generous limit. The file holds only a few records, even with SCRAM users. */
const BOOTSTRAP_BYTES_MAX = 16_777_216;

/**
 * Reads the bootstrap records that formatting stored for the first leader. They apply only while
 * the log has no metadata.version. Kafka 4.4 writes them to the snapshot at offset 0 (KIP-1170),
 * and earlier versions to `bootstrap.checkpoint`. As in Kafka, defaults apply if both are missing.
 */
export function readBootstrapRecords(disk: Disk, path: string): readonly MetadataRecordDraft[] {
  const initialSnapshot = `${METADATA_DIRECTORY}/${snapshotName({ endOffset: 0, epoch: 0 })}`;
  for (const name of [initialSnapshot, BOOTSTRAP_CHECKPOINT]) {
    const records = recordsIn(disk, `${path}/${name}`);
    if (records.length > 0) return records;
  }
  return bootstrapRecords();
}

function recordsIn(disk: Disk, file: string): readonly MetadataRecordDraft[] {
  if (disk.stat(file) === undefined) return [];
  const batches = readSnapshot(disk.readWhole(file, BOOTSTRAP_BYTES_MAX));
  if (typeof batches === "string") throw new DataFolderError("DAMAGED", `${file}: ${batches}.`);
  const records: MetadataRecordDraft[] = [];
  for (const { controlTypes, values } of batches) {
    if (controlTypes === undefined) records.push(...values.map((value) => decode(value, file)));
  }
  return records;
}

/** Decodes a record, and rejects it if Naru could not replay it from the metadata log. */
function decode(value: Uint8Array, file: string): MetadataRecord {
  let record: MetadataRecord;
  try {
    record = decodeMetadataRecord(value);
  } catch (error) {
    throw tooNewError(file, String(error), error);
  }
  if (record.type !== "FeatureLevelRecord" || record.record.name !== METADATA_VERSION)
    return record;
  const level = record.record.featureLevel;
  if (level >= METADATA_VERSION_MIN && level <= METADATA_VERSION_MAX) return record;
  throw tooNewError(file, `metadata.version ${level}`);
}

function tooNewError(file: string, finding: string, cause?: unknown): DataFolderError {
  return new DataFolderError(
    "TOO_NEW",
    `${file}: found ${finding}, but Naru supports metadata.version ${METADATA_VERSION_MIN} ` +
      `to ${METADATA_VERSION_MAX}. Format the directory with Apache Kafka 4.0 to 4.4, or let ` +
      "Naru format it.",
    { cause },
  );
}

/**
 * Changes the endpoints in the last VotersRecord of a stopped controller's log.
 *
 * A dynamic quorum stores the addresses of its voters in the log, and needs a leader to change
 * them. If most voters have moved, none is ever elected. Appending a record offline would give the
 * replicas different logs in one epoch, so the record is replaced in place instead. Its offset,
 * epoch and timestamp and the identities of the voters stay the same, and Raft's safety depends on
 * nothing else.
 */
import type { VotersRecord, VotersRecordDraft } from "@naru/protocol/messages/voters-record";
import type { Disk } from "@naru/runtime";
import { replaceFile } from "../../log/checkpoint-file.ts";
import { segmentsIn } from "../../log/segment-files.ts";
import { kraftVoters, readKraftVoters } from "./control-records.ts";
import { encodeControlBatch, readMetadataBatch, type MetadataBatch } from "./metadata-batch.ts";
import { SEGMENT_BYTES_MAX } from "./metadata-segments.ts";
import { parseSnapshotName, snapshotName } from "./snapshot-file.ts";

/** A VotersRecord, and its position in a segment or snapshot. */
export interface StoredVoters {
  readonly voters: VotersRecord["voters"];
  readonly path: string;
  readonly bytes: Uint8Array;
  readonly position: number;
  readonly batch: MetadataBatch;
}

/** Finds the voters that Kafka would load. Returns undefined for a static quorum. */
export function findLastVoters(disk: Disk, directory: string): StoredVoters | undefined {
  const snapshots = disk.list(directory).flatMap(({ name }) => parseSnapshotName(name) ?? []);
  const snapshot = snapshots.at(-1);
  const startOffset = snapshot?.endOffset ?? 0;

  for (const { path, baseOffset } of segmentsIn(disk, directory).toReversed()) {
    const found = lastVotersIn(disk, path);
    if (found !== undefined && found.batch.baseOffset >= startOffset) return found;
    if (baseOffset <= startOffset) break;
  }
  return snapshot && lastVotersIn(disk, `${directory}/${snapshotName(snapshot)}`);
}

/** Replaces the record atomically. Kafka rebuilds the indexes of this log at every start. */
export async function rewriteVoters(
  disk: Disk,
  { path, bytes, position, batch }: StoredVoters,
  voters: VotersRecordDraft["voters"],
): Promise<void> {
  const records = batch.controlTypes!.map((type, index) =>
    type === "KRAFT_VOTERS" ? kraftVoters(voters) : { type: type!, value: batch.values[index]! },
  );
  const rewritten = Buffer.concat([
    bytes.subarray(0, position),
    encodeControlBatch(records, batch),
    bytes.subarray(position + batch.bytes),
  ]);

  try {
    await replaceFile(disk, path, rewritten);
  } finally {
    // A partial copy would keep the volume full.
    if (disk.stat(`${path}.tmp`) !== undefined) await disk.unlink(`${path}.tmp`);
  }
}

function lastVotersIn(disk: Disk, path: string): StoredVoters | undefined {
  const bytes = disk.readWhole(path, SEGMENT_BYTES_MAX);
  let found: StoredVoters | undefined;
  for (let position = 0; ;) {
    const batch = readMetadataBatch(bytes, position);
    if (typeof batch === "string") return found;

    const value = batch.values[batch.controlTypes?.indexOf("KRAFT_VOTERS") ?? -1];
    if (value !== undefined)
      found = { voters: readKraftVoters(value), path, bytes, position, batch };
    position += batch.bytes;
  }
}

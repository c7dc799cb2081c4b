/**
 * A snapshot holds the metadata state below an offset, so that older segments can be deleted.
 *
 *   EEEEEEEEEEEEEEEEEEEE-PPPPPPPPPP.checkpoint
 *   end offset (exclusive), 20 digits; epoch, 10 digits
 *
 *   ┌───────────────────────────────────────┬──────────────┬────────────────┐
 *   │ control batch: SnapshotHeader; with   │ data batches │ control batch: │
 *   │ kraft.version 1 also KRaftVersion and │              │ SnapshotFooter │
 *   │ KRaftVoters                           │              │                │
 *   └───────────────────────────────────────┴──────────────┴────────────────┘
 *
 * Invariants: offsets count from 0, the partition leader epoch of every batch is the snapshot's (0
 * in `bootstrap.checkpoint`), and there are no transactions inside. A snapshot without a footer is
 * incomplete and is not used. The suffix is `.checkpoint.part` while a snapshot is being written,
 * and `.checkpoint.deleted` while it is being deleted.
 */
import type { MetadataRecordDraft } from "@naru/protocol/messages/metadata-records";
import { encodeMetadataRecord } from "@naru/protocol/messages/metadata-records";
import type { VotersRecordDraft } from "@naru/protocol/messages/voters-record";
import type { ControlRecord } from "@naru/protocol";
import { recordBytesAtMost } from "../../controller/controller-log.ts";
import { kraftVersion, kraftVoters, snapshotFooter, snapshotHeader } from "./control-records.ts";
import type { BatchPosition, MetadataBatch } from "./metadata-batch.ts";
import { encodeControlBatch, encodeMetadataBatch, readMetadataBatch } from "./metadata-batch.ts";

/** The position of a snapshot in the log. */
export interface SnapshotId {
  /** The first offset that the snapshot does not cover. */
  readonly endOffset: number;
  readonly epoch: number;
}

/** The members of the quorum. `voters` is undefined with kraft.version 0. */
export interface Quorum {
  readonly kraftVersion: number;
  readonly voters: VotersRecordDraft["voters"] | undefined;
}

export function snapshotName({ endOffset, epoch }: SnapshotId): string {
  return `${String(endOffset).padStart(20, "0")}-${String(epoch).padStart(10, "0")}.checkpoint`;
}

export function parseSnapshotName(name: string): SnapshotId | undefined {
  const match = /^(\d{20})-(\d{10})\.checkpoint$/.exec(name);
  return match === null ? undefined : { endOffset: Number(match[1]), epoch: Number(match[2]) };
}

/** Target size of a snapshot's data batches, which bounds the buffer that a reader needs. */
const BATCH_BYTES_TARGET = 1_048_576;

export interface SnapshotDraft {
  readonly epoch: number;
  readonly timestampMs: number;
  /** Timestamp of the last log record that the snapshot covers, or 0 if there is none. */
  readonly lastContainedLogTimestamp: number;
  /** Undefined for `bootstrap.checkpoint`, which has no quorum records. */
  readonly quorum: Quorum | undefined;
  readonly records: Iterable<MetadataRecordDraft>;
}

/** Yields the encoded batches of a snapshot in order. */
export function* encodeSnapshot(draft: SnapshotDraft): Generator<Uint8Array> {
  const { epoch, timestampMs, quorum } = draft;
  let baseOffset = 0;
  const nextPosition = (count: number): BatchPosition => {
    const position = { baseOffset, epoch, timestampMs };
    baseOffset += count;
    return position;
  };
  const dataBatch = (values: readonly Uint8Array[]): Uint8Array =>
    encodeMetadataBatch(values, nextPosition(values.length));
  const controlBatch = (records: readonly ControlRecord[]): Uint8Array =>
    encodeControlBatch(records, nextPosition(records.length));

  const headerRecords = [snapshotHeader(draft.lastContainedLogTimestamp)];
  if (quorum?.voters !== undefined && quorum.kraftVersion >= 1) {
    headerRecords.push(kraftVersion(quorum.kraftVersion), kraftVoters(quorum.voters));
  }
  yield controlBatch(headerRecords);
  let values: Uint8Array[] = [];
  let bytes = 0;
  for (const record of draft.records) {
    const value = encodeMetadataRecord(record);
    if (values.length > 0 && bytes + recordBytesAtMost(value) > BATCH_BYTES_TARGET) {
      yield dataBatch(values);
      values = [];
      bytes = 0;
    }
    values.push(value);
    bytes += recordBytesAtMost(value);
  }
  if (values.length > 0) yield dataBatch(values);
  yield controlBatch([snapshotFooter()]);
}

/** Returns the batches of a complete snapshot, or a description of why it is invalid. */
export function readSnapshot(bytes: Uint8Array): readonly MetadataBatch[] | string {
  const batches: MetadataBatch[] = [];
  let offset = 0;
  for (let at = 0; at < bytes.length;) {
    const batch = readMetadataBatch(bytes, at);
    if (typeof batch === "string") return `at byte ${at} found ${batch}`;
    if (batch.baseOffset !== offset) {
      return `at byte ${at} found offset ${batch.baseOffset}, expected ${offset}`;
    }
    batches.push(batch);
    offset = batch.nextOffset;
    at += batch.bytes;
  }
  if (batches[0]?.controlTypes?.[0] !== "SNAPSHOT_HEADER") return "it has no header";
  const last = batches.at(-1)!;
  if (last.controlTypes?.at(-1) !== "SNAPSHOT_FOOTER") return "it has no footer";
  return batches;
}

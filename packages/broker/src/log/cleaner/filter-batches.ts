/**
 * Filters batches against the offset map, and rebuilds them with only the retained records. The
 * functions are pure, and follow Kafka's rules:
 *
 * - Every record above the map's latest offset is retained.
 * - A record is retained if it is the latest for its key. A tombstone is retained only until its
 *   batch's delete horizon, which is set by the first pass that sees it.
 * - A record without a key is removed.
 * - A batch that needs no change is copied as is.
 */
import { RecordCursor, batchesIn, decompress } from "@naru/protocol";
import type { RecordBatch } from "@naru/protocol";

import type { BatchPlan } from "./batch-plan.ts";
import { OffsetMap } from "./offset-map.ts";
import type { OffsetMapState } from "./offset-map.ts";
import { emptyBatch, rebuildBatch } from "./rebuild-batch.ts";

export interface FilterInput {
  /** Complete batches. */
  readonly bytes: Uint8Array;
  /** One plan per batch. */
  readonly plans: readonly BatchPlan[];
  readonly map: OffsetMapState;
  /** The last offset that the map covers. */
  readonly latestOffset: number;
  readonly nowMs: number;
  readonly deleteRetentionMs: number;
  /** If true, tombstones do not expire, because another replica may still need them. */
  readonly keepsTombstones?: boolean;
  /** Maximum decompressed size of a batch. */
  readonly decompressedBatchBytesMax: number;
}

export interface FilteredBatches {
  /** Complete batches. */
  readonly bytes: Uint8Array;
  readonly recordsRead: number;
  readonly recordsKept: number;
  /** The number of records that were removed and have no key. */
  readonly keylessCount: number;
  /** Whether the result is identical to the input. */
  readonly isUnchanged?: boolean;
  /** An error message if a batch is unreadable. The segment must then not be replaced. */
  readonly fault?: string;
}

export function filterBatches(input: FilterInput): FilteredBatches {
  const map = new OffsetMap(input.map);
  const kept: Uint8Array[] = [];
  let recordsRead = 0;
  let recordsKept = 0;
  const removed = { keylessCount: 0 };
  let index = 0;
  for (const batch of batchesIn(input.bytes)) {
    const plan = input.plans[index]!;
    index += 1;
    recordsRead += batch.count;
    if (plan.whenEmpty === "delete") continue;
    const filtered = filterBatch(batch, plan, { ...input, offsets: map, removed });
    if (typeof filtered === "string") {
      return { bytes: new Uint8Array(0), recordsRead, recordsKept, ...removed, fault: filtered };
    }
    recordsKept += filtered.count;
    if (filtered.bytes !== undefined) kept.push(filtered.bytes);
  }

  const bytes = concatBytes(kept);
  const isUnchanged = Buffer.compare(bytes, input.bytes) === 0;
  return { bytes, isUnchanged, recordsRead, recordsKept, ...removed };
}

type Filter = FilterInput & {
  readonly offsets: OffsetMap;
  readonly removed: { keylessCount: number };
};

/** Returns the filtered batch, with undefined `bytes` if it is dropped, or an error message. */
function filterBatch(
  batch: RecordBatch,
  plan: BatchPlan,
  filter: Filter,
): { bytes: Uint8Array | undefined; count: number } | string {
  // Check the CRC, because the rebuilt batch gets a new one that would hide any corruption.
  if (!batch.crcIsValid) return `${nameOf(batch)} is damaged: its CRC does not match.`;
  const records = decompressRecords(batch, filter.decompressedBatchBytesMax);
  if (typeof records === "string") return records;

  const found = keptRecords(batch, plan, { ...filter, records });
  if (typeof found === "string") return found;

  const { isKept, count, hasTombstone } = found;
  if (count === 0) {
    return { bytes: plan.whenEmpty === "retain-empty" ? emptyBatch(batch) : undefined, count };
  }

  const startsHorizon = (hasTombstone || plan.startsHorizon) && batch.deleteHorizonMs === undefined;
  if (count === batch.count && !startsHorizon) return { bytes: batch.batchBytes, count };

  const deleteHorizonMs = startsHorizon
    ? filter.nowMs + filter.deleteRetentionMs
    : batch.deleteHorizonMs;
  return { bytes: rebuildBatch(batch, { records, isKept, count, deleteHorizonMs }), count };
}

function keptRecords(
  batch: RecordBatch,
  plan: BatchPlan,
  filter: Filter & { records: Uint8Array },
): { isKept: Uint8Array; count: number; hasTombstone: boolean } | string {
  const cursor = new RecordCursor(filter.records);
  const isKept = new Uint8Array(batch.count);
  let count = 0;
  let hasTombstone = false;
  for (let index = 0; index < isKept.length; index += 1) {
    if (!cursor.next()) {
      return `${nameOf(batch)} is damaged: record ${index} ${cursor.fault ?? "is missing"}.`;
    }
    if (!shouldRetain(batch, cursor, plan, filter)) {
      if (cursor.keyLength < 0) filter.removed.keylessCount += 1;
      continue;
    }

    isKept[index] = 1;
    count += 1;
    if (cursor.valueLength < 0) hasTombstone = true;
  }

  return { isKept, count, hasTombstone };
}

function shouldRetain(
  batch: RecordBatch,
  record: RecordCursor,
  plan: BatchPlan,
  { offsets, latestOffset, nowMs, keepsTombstones }: Filter,
): boolean {
  if (plan.discardsRecords) return false;
  if (batch.isControl) return true;
  const offset = batch.baseOffset + record.offsetDelta;
  if (offset > latestOffset) return true;
  if (record.keyLength < 0) return false;
  const key = { at: record.keyAt, length: record.keyLength };
  if (offset < offsets.get(record.bytes, key)) return false;
  if (record.valueLength >= 0 || keepsTombstones === true) return true;
  return nowMs < (batch.deleteHorizonMs ?? Infinity);
}

/** Returns the decompressed records of a batch, or an error message. */
export function decompressRecords(batch: RecordBatch, bytesMax: number): Uint8Array | string {
  const type = batch.compressionType;
  if (type === undefined)
    return `${nameOf(batch)} has compression codec ${batch.compressionCodec}.`;
  const result = decompress(type, batch.recordsBytes, bytesMax);
  return result.ok ? result.bytes : `${nameOf(batch)} cannot be decompressed: it ${result.reason}.`;
}

function nameOf(batch: RecordBatch): string {
  return `The record batch at offset ${batch.baseOffset}`;
}

function concatBytes(parts: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    bytes.set(part, at);
    at += part.length;
  }
  return bytes;
}

import { batchesIn } from "@naru/protocol";
import type { Disk } from "@naru/runtime";
import type { MetadataRead, SnapshotId } from "../../apis/controller/api-controller.ts";
import type { MetadataSegment } from "./metadata-segments.ts";
import { snapshotName } from "./snapshot-file.ts";

/** Size of the in-memory cache of recent batches, which serves caught-up brokers without I/O. */
const RECENT_BYTES_MAX = 1_048_576;

interface RecentBatch {
  readonly baseOffset: number;
  readonly bytes: Uint8Array;
}

export interface MetadataReadsOptions {
  readonly disk: Disk;
  readonly directory: string;
  /** Oldest first. */
  readonly segments: () => readonly MetadataSegment[];
  readonly snapshots: () => readonly SnapshotId[];
  readonly epochs: () => readonly { readonly epoch: number; readonly startOffset: number }[];
  readonly endOffset: () => number;
}

/** Reads the metadata log by offset, for the brokers that follow it. */
export class MetadataReads {
  readonly #options: MetadataReadsOptions;
  readonly #recentBatches: RecentBatch[] = [];
  #recentBytes = 0;
  #waiters: { readonly callback: () => void }[] = [];

  constructor(options: MetadataReadsOptions) {
    this.#options = options;
  }

  /** Caches a batch that was appended and synced, and wakes the waiting fetches. */
  recordAppend(baseOffset: number, bytes: Uint8Array): void {
    this.#recentBatches.push({ baseOffset, bytes });
    this.#recentBytes += bytes.length;
    while (this.#recentBytes > RECENT_BYTES_MAX && this.#recentBatches.length > 1) {
      this.#recentBytes -= this.#recentBatches.shift()!.bytes.length;
    }
    const waiters = this.#waiters;
    this.#waiters = [];
    for (const { callback } of waiters) callback();
  }

  onNextAppend(callback: () => void): () => void {
    const waiter = { callback };
    this.#waiters.push(waiter);
    return () => {
      this.#waiters = this.#waiters.filter((each) => each !== waiter);
    };
  }

  read(from: { readonly offset: number; readonly epoch: number }, maxBytes: number): MetadataRead {
    const diverging = this.#divergence(from);
    if (diverging !== undefined) return diverging;
    const startOffset = this.#options.segments()[0]?.baseOffset ?? 0;
    const snapshot = this.#options.snapshots().at(-1);
    if (from.offset < startOffset && snapshot !== undefined) {
      return { kind: "snapshot", id: snapshot };
    }
    return { kind: "records", records: this.#recordsFrom(from.offset, maxBytes) };
  }

  readSnapshot(
    id: SnapshotId,
    position: number,
    maxBytes: number,
  ): { readonly bytes: Uint8Array; readonly sizeBytes: number } | undefined {
    const { disk, directory } = this.#options;
    const path = `${directory}/${snapshotName(id)}`;
    const sizeBytes = disk.stat(path)?.bytes;
    if (sizeBytes === undefined) return undefined;
    const bytes = new Uint8Array(Math.max(0, Math.min(maxBytes, sizeBytes - position)));
    const file = disk.open(path, { mode: "existing" });
    try {
      file.readAt(bytes, position);
    } finally {
      file.close();
    }
    return { bytes, sizeBytes };
  }

  /** Returns where the reader's log diverges from this one, or undefined if it does not. */
  #divergence({
    offset,
    epoch,
  }: {
    readonly offset: number;
    readonly epoch: number;
  }): MetadataRead | undefined {
    const endOffset = this.#options.endOffset();
    const epochs = this.#options.epochs();
    const latest = epochs.at(-1)?.epoch ?? 0;
    if (offset > endOffset) return { kind: "diverging", epoch: latest, endOffset };
    if (offset === 0 || epochs.length === 0) return undefined;
    // The largest epoch of this log that is not newer than the reader's last one.
    const at = epochs.findLastIndex((each) => each.epoch <= epoch);
    if (at === -1) return undefined;
    const end = epochs[at + 1]?.startOffset ?? endOffset;
    if (epochs[at]!.epoch === epoch && offset <= end) return undefined;
    return { kind: "diverging", epoch: epochs[at]!.epoch, endOffset: end };
  }

  #recordsFrom(offset: number, maxBytes: number): readonly Uint8Array[] {
    if (offset >= this.#options.endOffset()) return [];
    const at = this.#recentBatches.findIndex(({ baseOffset }) => baseOffset === offset);
    if (at === -1) return this.#recordsOfFile(offset, maxBytes);
    const batches: Uint8Array[] = [];
    let size = 0;
    for (const { bytes } of this.#recentBatches.slice(at)) {
      if (batches.length > 0 && size + bytes.length > maxBytes) break;
      batches.push(bytes);
      size += bytes.length;
    }
    return batches;
  }

  #recordsOfFile(offset: number, maxBytes: number): readonly Uint8Array[] {
    const { disk } = this.#options;
    const segment = this.#options.segments().findLast(({ baseOffset }) => baseOffset <= offset);
    if (segment === undefined) return [];

    const file = disk.open(segment.path, { mode: "existing" });
    let bytes: Uint8Array;
    try {
      bytes = new Uint8Array(file.bytes);
      file.readAt(bytes, 0);
    } finally {
      file.close();
    }

    let from: number | undefined;
    let to = 0;
    for (const batch of batchesIn(bytes)) {
      if (batch.nextOffset <= offset) continue;
      // Skip a batch that is not synced yet.
      if (batch.nextOffset > this.#options.endOffset()) break;
      from ??= batch.position;
      if (to > from && batch.endPosition - from > maxBytes) break;
      to = batch.endPosition;
    }

    return from === undefined ? [] : [bytes.subarray(from, to)];
  }
}

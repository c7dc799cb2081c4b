import {
  AbortedBatchFilter,
  batchFrameAt,
  isProtocolError,
  openRecords,
  ProtocolError,
  RecordBatch,
  RecordCursor,
  type BatchFrame,
} from "@naru/protocol";
import type { FetchResponsePartitionData as PartitionData } from "@naru/protocol/messages/fetch";
import type { Topic } from "../../serdes/topic.ts";
import { fillsItsBuffer, PayloadCopies } from "./payload-copies.ts";
import { RecordView, type RecordSource } from "./record-view.ts";
import type { ResponseBuffers } from "./response-buffers.ts";

/** Copying a larger batch costs more than reusing its response buffer saves. */
const COPIED_BATCH_BYTES_MAX = 65_536;

type ChunkPartition = Pick<RecordSource, "topic" | "topicId" | "partition">;

export interface ChunkOptions {
  /** The requested offset. The first batch may contain earlier records, which are skipped. */
  readonly fetchOffset: number;
  readonly isCommittedOnly: boolean;
  readonly checkCrcs: boolean;
  readonly maxDecompressedBatchBytes: number;
  readonly serdes: Topic | undefined;
  readonly origin?: ChunkOrigin;
  /** The pool that may reuse the response's buffer after the chunk has been read. */
  readonly buffers?: ResponseBuffers;
}

/** The fetched size of a chunk, and the monotonic time at which its request was sent. */
export interface ChunkOrigin {
  readonly sizeBytes: number;
  readonly sentMs: number;
}

/** Consecutive batches with the same leader epoch, covering the offsets [from, to). */
export interface EpochSpan {
  readonly leaderEpoch: number;
  readonly from: number;
  to: number;
}

/**
 * The record batches that one fetch returned for one partition. Each batch is decoded on demand.
 * Control batches are never delivered, nor are aborted batches with `isCommittedOnly`.
 */
export class FetchedChunk {
  readonly #topicPartition: ChunkPartition;
  readonly #options: ChunkOptions;
  #bytes: Uint8Array;
  /** Records before this offset are skipped. */
  #firstOffset: number;
  readonly #aborted: AbortedBatchFilter | undefined;
  /** Lets a later response overwrite the fetched bytes. Retains the whole response. */
  #release: (() => void) | undefined;
  /** The byte position of the next batch. */
  #position = 0;
  #batch: OpenBatch | undefined;
  /** The offset after the last record that was returned or skipped. */
  nextOffset: number;

  constructor(
    topicPartition: ChunkPartition,
    data: Pick<PartitionData, "records" | "abortedTransactions">,
    options: ChunkOptions,
  ) {
    this.#topicPartition = topicPartition;
    this.#options = options;
    this.#bytes = data.records ?? new Uint8Array(0);
    this.#release = options.buffers?.hold(this.#bytes);
    this.#aborted = options.isCommittedOnly
      ? new AbortedBatchFilter(data.abortedTransactions ?? [])
      : undefined;
    this.#firstOffset = options.fetchOffset;
    this.nextOffset = options.fetchOffset;
  }

  get origin(): ChunkOrigin | undefined {
    return this.#options.origin;
  }

  /** The memory in use, including the decompressed records of the open batch. */
  get sizeBytes(): number {
    return this.#bytes.length + (this.#batch?.decompressedBytes ?? 0);
  }

  /** The size of the first batch, or 0 if it is incomplete. */
  get firstBatchBytes(): number {
    return batchFrameAt(this.#bytes, 0) === "whole"
      ? RecordBatch.at(this.#bytes, 0).lengthBytes
      : 0;
  }

  /** Copies the batches out of the fetch response, so that they do not retain all of it. */
  detach(): void {
    if (fillsItsBuffer(this.#bytes)) return;

    this.#closeBatch();
    this.#bytes = new Uint8Array(this.#bytes.subarray(this.#position));
    this.#position = 0;
    this.#releaseResponse();
  }

  /** Frees the decompressed records of the open batch. */
  freeDecompressed(): void {
    if ((this.#batch?.decompressedBytes ?? 0) > 0) this.#closeBatch();
  }

  /** The next read opens the batch again, and skips the records that were delivered. */
  #closeBatch(): void {
    this.#position -= this.#batch?.lengthBytes ?? 0;
    this.#batch = undefined;
    this.#firstOffset = this.nextOffset;
  }

  /**
   * Scans the batch headers. Returns the next fetch offset, the leader epochs, the size of the
   * complete batches, and whether they are followed by corrupt data.
   */
  scan(): { offset: number; epochs: readonly EpochSpan[]; wholeBytes: number; isCorrupt: boolean } {
    let offset = this.nextOffset;
    const epochs: EpochSpan[] = [];
    let position = 0;

    while (batchFrameAt(this.#bytes, position) === "whole") {
      const batch = RecordBatch.at(this.#bytes, position);
      if (batch.nextOffset > offset) offset = batch.nextOffset;

      const { partitionLeaderEpoch: leaderEpoch, baseOffset: from, nextOffset: to } = batch;
      const last = epochs.at(-1);
      if (last?.leaderEpoch === leaderEpoch) last.to = to;
      else if (leaderEpoch >= 0) epochs.push({ leaderEpoch, from, to });

      position += batch.lengthBytes;
    }

    const isCorrupt = batchFrameAt(this.#bytes, position) !== "truncated";
    return { offset, epochs, wholeBytes: position, isCorrupt };
  }

  /** Returns the next record, or undefined at the end of the chunk. */
  next(): RecordView | undefined {
    for (;;) {
      const batch = this.#batch ?? this.#openNextBatch();
      if (batch === undefined) return undefined;

      const record = batch.next();
      if (record === undefined) {
        this.#batch = undefined;
        // Compaction may have removed the batch's last records, so skip their offsets.
        this.nextOffset = batch.nextOffset;
      } else if (record.offset >= this.#firstOffset) {
        this.nextOffset = record.offset + 1;
        return record;
      }
    }
  }

  #openNextBatch(): OpenBatch | undefined {
    const batch = this.nextBatch();
    if (batch === undefined) {
      this.#releaseResponse();
      return undefined;
    }

    this.#batch = new OpenBatch(
      this.#topicPartition,
      batch,
      this.#durableRecordsOf(batch),
      this.#options.serdes,
    );
    return this.#batch;
  }

  /** Returns records that no later response overwrites, because the application may keep them. */
  #durableRecordsOf(batch: RecordBatch): Uint8Array {
    const records = this.recordsOf(batch);
    if (this.#release === undefined || records.buffer !== this.#bytes.buffer) return records;
    if (records.length <= COPIED_BATCH_BYTES_MAX) return new Uint8Array(records);

    this.#release = undefined;
    return records;
  }

  #releaseResponse(): void {
    this.#release?.();
    this.#release = undefined;
  }

  /** Returns the decompressed records of one of its batches. */
  recordsOf(batch: RecordBatch): Uint8Array {
    const { maxDecompressedBatchBytes } = this.#options;
    try {
      return openRecords(batch, maxDecompressedBatchBytes);
    } catch (cause) {
      if (!isProtocolError(cause) || cause.code !== "MESSAGE_TOO_LARGE") throw cause;

      const { topic, partition } = this.#topicPartition;
      throw new ProtocolError(
        cause.code,
        `${topic}-${partition}: the record batch at offset ${batch.baseOffset} decompresses to more than ` +
          `${maxDecompressedBatchBytes} bytes. Increase the consumer option maxDecompressedBatchBytes, ` +
          `or seek to offset ${batch.nextOffset} to skip the batch.`,
        { cause },
      );
    }
  }

  /** Returns the next deliverable batch, validated but not decoded. An alternative to `next`. */
  nextBatch(): RecordBatch | undefined {
    for (;;) {
      const frame = batchFrameAt(this.#bytes, this.#position);
      if (frame === "truncated") return undefined;
      if (frame !== "whole") throw this.#corruptionError(`found ${frameProblems[frame]}`);

      const batch = RecordBatch.at(this.#bytes, this.#position);
      this.#position += batch.lengthBytes;
      if (this.#options.checkCrcs && !batch.crcIsValid) {
        throw this.#corruptionError(
          `has CRC ${hex(batch.crc)}, expected ${hex(batch.computeCrc())}`,
        );
      }

      if (batch.lastOffset >= this.#firstOffset && this.#isDeliverable(batch)) return batch;
      this.nextOffset = Math.max(this.nextOffset, batch.nextOffset);
    }
  }

  #isDeliverable(batch: RecordBatch): boolean {
    // The filter comes first, because it must also see the markers.
    return this.#aborted?.isAborted(batch) !== true && !batch.isControl;
  }

  #corruptionError(problem: string): ProtocolError {
    const { topic, partition } = this.#topicPartition;
    return new ProtocolError(
      "CORRUPT_MESSAGE",
      `${topic}-${partition}: the record batch from offset ${this.nextOffset} ${problem}. ` +
        "None of its records were read. Seek past it, or inspect the log with kafka-dump-log.",
    );
  }
}

/** A batch whose records are being delivered. */
class OpenBatch {
  readonly nextOffset: number;
  readonly lengthBytes: number;
  /** 0 for an uncompressed batch. */
  readonly decompressedBytes: number;
  readonly #batch: RecordBatch;
  readonly #cursor: RecordCursor;
  readonly #source: RecordSource;
  #remainingCount: number;

  constructor(
    { topic, topicId, partition }: ChunkPartition,
    batch: RecordBatch,
    records: Uint8Array,
    serdes: Topic | undefined,
  ) {
    const bytes = Buffer.from(records.buffer, records.byteOffset, records.byteLength);
    const { timestampType } = batch;

    this.#batch = batch;
    this.#source = {
      topic,
      topicId,
      partition,
      timestampType,
      leaderEpoch: batch.partitionLeaderEpoch,
      baseOffset: batch.baseOffset,
      baseTimestamp: batch.baseTimestamp,
      appendTime: timestampType === "LogAppendTime" ? batch.maxTimestamp : undefined,
      bytes,
      copies: new PayloadCopies(bytes),
      serdes,
    };
    this.#cursor = new RecordCursor(bytes);
    this.#remainingCount = batch.count;
    this.lengthBytes = batch.lengthBytes;
    this.decompressedBytes = batch.compressionType === "none" ? 0 : records.length;
    this.nextOffset = batch.nextOffset;
  }

  next(): RecordView | undefined {
    if (this.#remainingCount === 0) return undefined;

    const cursor = this.#cursor;
    if (!cursor.next()) {
      const { topic, partition } = this.#source;
      throw new ProtocolError(
        "CORRUPT_MESSAGE",
        `${topic}-${partition}: a record of the batch at offset ${this.#batch.baseOffset} ` +
          `cannot be read, ${cursor.fault ?? "it is missing"}. Seek past it to continue.`,
      );
    }

    this.#remainingCount -= 1;
    return new RecordView(this.#source, cursor);
  }
}

const frameProblems: Record<Exclude<BatchFrame, "whole" | "truncated">, string> = {
  "bad-length": "an invalid batch length",
  "old-magic": "a format older than version 2, which Kafka 4 does not write",
  "bad-magic": "a format newer than version 2",
};

function hex(crc: number): string {
  return `0x${crc.toString(16).padStart(8, "0")}`;
}

import { batchFrameAt, isProtocolError, ProtocolError, RecordBatch } from "@naru/protocol";
import type { ShareFetchResponsePartitionData as PartitionData } from "@naru/protocol/messages/share-fetch";
import { FetchedChunk, type ChunkOptions } from "../consumer/fetch/fetched-chunk.ts";
import type { RecordView } from "../consumer/fetch/record-view.ts";
import { withPartition } from "../consumer/partition-error.ts";
import type { TopicPartition } from "../consumer/topic-partition.ts";
import type { AcknowledgedRange } from "./acknowledgements.ts";

type ReadOptions = Pick<ChunkOptions, "checkCrcs" | "maxDecompressedBatchBytes" | "serdes">;

/** The contents of the acquired offsets of one partition in a ShareFetch response. */
export interface AcquiredRecords {
  readonly records: { readonly view: RecordView; readonly deliveryCount: number }[];
  /** Acknowledgements for the acquired offsets that yielded no record. */
  readonly skipped: AcknowledgedRange[];
  /** The error of the first unreadable batch. */
  error: Error | undefined;
}

/**
 * Selects the acquired records from a response, whose batches may also hold other members' records.
 * Control records and compacted offsets become gaps. A gap is archived permanently, so offsets in
 * an unreadable batch or after the last batch are released instead.
 */
export function readAcquired(
  topicPartition: TopicPartition,
  data: Pick<PartitionData, "records" | "acquiredRecords">,
  options: ReadOptions,
): AcquiredRecords {
  const result: AcquiredRecords = { records: [], skipped: [], error: undefined };
  const ranges = data.acquiredRecords.toSorted((a, b) => b.firstOffset - a.firstOffset);
  /** The lowest acquired offset that is not in the result yet. It is in the last of `ranges`. */
  let next = ranges.at(-1)?.firstOffset ?? Infinity;

  const advancePast = (offset: number): void => {
    if (offset >= ranges.at(-1)!.lastOffset) ranges.pop();
    next = Math.max(offset + 1, ranges.at(-1)?.firstOffset ?? Infinity);
  };
  const skipTo = (end: number, type: "gap" | "release"): void => {
    while (ranges.length > 0) {
      if (next >= end) return;
      const lastOffset = Math.min(end - 1, ranges.at(-1)!.lastOffset);
      result.skipped.push({ firstOffset: next, lastOffset, type });
      advancePast(lastOffset);
    }
  };

  for (const { batch, records } of batchesIn(data.records ?? new Uint8Array(0))) {
    skipTo(batch.baseOffset, "gap");
    if (batch.lastOffset < next) continue;

    const chunk = new FetchedChunk(
      topicPartition,
      { records, abortedTransactions: null },
      { ...options, fetchOffset: next, isCommittedOnly: false },
    );
    try {
      for (let view = chunk.next(); view !== undefined && ranges.length > 0; view = chunk.next()) {
        skipTo(view.offset, "gap");
        if (view.offset !== next) continue;
        result.records.push({ view, deliveryCount: ranges.at(-1)!.deliveryCount });
        advancePast(view.offset);
      }
      skipTo(batch.nextOffset, "gap");
    } catch (cause) {
      result.error ??= unreadableBatchError(topicPartition, batch, cause);
      skipTo(batch.nextOffset, "release");
    }
  }

  skipTo(Infinity, "release");
  return result;
}

function* batchesIn(bytes: Uint8Array): Iterable<{ batch: RecordBatch; records: Uint8Array }> {
  for (let at = 0; batchFrameAt(bytes, at) === "whole";) {
    const batch = RecordBatch.at(bytes, at);
    yield { batch, records: bytes.subarray(at, at + batch.lengthBytes) };
    at += batch.lengthBytes;
  }
}

function unreadableBatchError(
  topicPartition: TopicPartition,
  batch: RecordBatch,
  cause: unknown,
): Error {
  const code = isProtocolError(cause) ? cause.code : "CORRUPT_MESSAGE";
  const advice =
    code === "MESSAGE_TOO_LARGE"
      ? "Increase maxDecompressedBatchBytes."
      : "Inspect the log with kafka-dump-log.";
  const message =
    `${topicPartition.topic}-${topicPartition.partition}: the record batch at offset ${batch.baseOffset} cannot be ` +
    `read (${code}). Its records are released, and archived at the delivery limit. ${advice}`;
  return withPartition(new ProtocolError(code, message, { cause }), topicPartition);
}

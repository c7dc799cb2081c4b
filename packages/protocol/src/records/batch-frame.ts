/**
 * Finds batch boundaries in bytes that may end in the middle of a batch.
 *
 * A batch is *whole* if all its bytes are present, its length covers a header and its magic is 2.
 * The CRC is not checked here. See `RecordBatch.crcIsValid`.
 */
import {
  BATCH_HEADER_BYTES,
  HEADER_UP_TO_MAGIC_BYTES,
  LOG_OVERHEAD_BYTES,
  MAGIC_V2,
  batchLengthBytes,
  batchMagic,
} from "./batch-header.ts";

/** Kafka's minimum for the length field: the size of the smallest magic 0 message. */
const OLDEST_RECORD_OVERHEAD_BYTES = 14;

/** Whether a whole batch is at a position, or the reason why not. */
export type BatchFrame =
  | "whole"
  /** The input ends within the batch, as at the end of a file or a fetch response. */
  | "truncated"
  /** The length is invalid, so the bytes are corrupt or are not a batch. */
  | "bad-length"
  /** A message of magic 0 or 1, which Kafka 4 no longer writes and Naru does not read. */
  | "old-magic"
  /** An unknown magic value. */
  | "bad-magic";

/** Classifies the batch at `position`. Never reads at or after `end`. */
export function batchFrameAt(
  bytes: Uint8Array,
  position: number,
  end: number = bytes.length,
): BatchFrame {
  const availableBytes = end - position;
  if (availableBytes < LOG_OVERHEAD_BYTES) return "truncated";
  const lengthBytes = batchLengthBytes(bytes, position);
  if (lengthBytes < LOG_OVERHEAD_BYTES + OLDEST_RECORD_OVERHEAD_BYTES) return "bad-length";
  if (availableBytes < HEADER_UP_TO_MAGIC_BYTES) return "truncated";
  const magic = batchMagic(bytes, position);
  if (magic < 0 || magic > MAGIC_V2) return "bad-magic";
  if (magic < MAGIC_V2) return "old-magic";
  if (lengthBytes < BATCH_HEADER_BYTES) return "bad-length";
  return availableBytes < lengthBytes ? "truncated" : "whole";
}

/** Returns the total size of the consecutive whole batches that start at `position`. */
export function wholeBatchesBytes(
  bytes: Uint8Array,
  position = 0,
  end: number = bytes.length,
): number {
  let at = position;
  while (batchFrameAt(bytes, at, end) === "whole") at += batchLengthBytes(bytes, at);
  return at - position;
}

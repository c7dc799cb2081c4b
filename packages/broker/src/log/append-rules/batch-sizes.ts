import { batchFrameAt, batchLengthBytes, VarintCursor } from "@naru/protocol";

import type { AppendError } from "../append-result.ts";
import type { LogConfig } from "../log-config.ts";

/** Checks the size of a produced batch against `max.message.bytes`. */
export function checkProducedSize(
  records: Uint8Array,
  { maxMessageBytes }: LogConfig,
): AppendError | undefined {
  if (batchFrameAt(records, 0) !== "whole") return undefined;
  const lengthBytes = batchLengthBytes(records, 0);
  if (lengthBytes <= maxMessageBytes) return undefined;
  return {
    error: "MESSAGE_TOO_LARGE",
    message:
      `The record batch size in the append is ${lengthBytes} bytes which exceeds the maximum ` +
      `configured value of ${maxMessageBytes}.`,
  };
}

/**
 * Checks a batch's stored size, after any recompression, against `max.message.bytes` and
 * `segment.bytes`.
 */
export function checkStoredSize(
  { length }: Uint8Array,
  { maxMessageBytes, segmentBytes }: LogConfig,
  topicPartition: string,
): AppendError | undefined {
  if (length <= maxMessageBytes && length <= segmentBytes) return undefined;
  const prefix = `Message batch size is ${length} bytes in append to partition`;
  if (length > maxMessageBytes) {
    return {
      error: "MESSAGE_TOO_LARGE",
      message: `${prefix} ${topicPartition} which exceeds the maximum configured size of ${maxMessageBytes}.`,
    };
  }
  return {
    error: "RECORD_LIST_TOO_LARGE",
    message: `${prefix}, which exceeds the maximum configured segment size of ${segmentBytes}.`,
  };
}

/** Checks valid, decompressed records against `max.decompressed.message.bytes`. */
export function checkDecompressedSizes(
  records: Uint8Array,
  { maxDecompressedMessageBytes: bytesMax }: LogConfig,
): AppendError | undefined {
  if (records.length <= bytesMax) return undefined;
  const cursor = new VarintCursor(records);
  while (cursor.position < records.length) {
    const sizeBytes = cursor.varint();
    if (sizeBytes > bytesMax) {
      const message = `Invalid record size: ${sizeBytes} exceeds the configured maximum record size of ${bytesMax}.`;
      return { error: "INVALID_RECORD", message };
    }
    cursor.skip(sizeBytes);
  }
  return undefined;
}

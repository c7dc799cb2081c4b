import { RecordBatch, batchFrameAt } from "@naru/protocol";

import type { AppendError, ValidAppend } from "../append-result.ts";

/**
 * Checks the framing and CRC of batches that were replicated from a leader or written by the broker
 * itself. A partial batch at the end is dropped, because a Fetch response may end with one.
 */
export function validateInternalBatches(records: Uint8Array): AppendError | ValidAppend {
  let position = 0;
  while (position < records.length) {
    const frame = batchFrameAt(records, position);
    if (frame === "truncated" && position > 0) break;
    if (frame !== "whole") {
      return {
        error: "CORRUPT_MESSAGE",
        message: `the bytes at ${position} are not a record batch (${frame})`,
      };
    }

    const batch = RecordBatch.at(records, position);
    const computed = batch.computeCrc();
    if (batch.crc !== computed) {
      return {
        error: "CORRUPT_MESSAGE",
        message: `the batch at ${position} has CRC 0x${batch.crc.toString(16)}, expected 0x${computed.toString(16)}`,
      };
    }
    position = batch.endPosition;
  }

  return {
    error: "NONE",
    batches: position === records.length ? records : records.subarray(0, position),
    maxTimestamp: undefined,
  };
}

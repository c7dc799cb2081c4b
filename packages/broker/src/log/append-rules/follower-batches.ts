import { batchesIn, RecordBatch } from "@naru/protocol";

import type { AppendError } from "../append-result.ts";

/** Returns an error unless the batches have ascending offsets, from `logEndOffset` on. */
export function checkFollowerOffsets(
  bytes: Uint8Array,
  logEndOffset: number,
): AppendError | undefined {
  let expected = logEndOffset;

  for (let position = 0; position < bytes.length;) {
    const batch = RecordBatch.at(bytes, position);
    if (batch.baseOffset < expected || batch.lastOffset < batch.baseOffset) {
      const message = `the batch has offsets ${batch.baseOffset} to ${batch.lastOffset}, expected from ${expected} on`;
      return { error: "CORRUPT_MESSAGE", message };
    }
    expected = batch.nextOffset;
    position = batch.endPosition;
  }

  return undefined;
}

/** Returns whether all batches are transaction markers. */
export function areMarkers(bytes: Uint8Array): boolean {
  for (const batch of batchesIn(bytes)) if (!batch.isControl) return false;
  return true;
}

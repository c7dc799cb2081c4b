import { batchFrameAt, batchLengthBytes, wholeBatchesBytes } from "@naru/protocol";

import type { Segment } from "../segment.ts";

/**
 * Complete batches of a segment, in a separate buffer that can be transferred to a worker thread.
 */
export interface BatchChunk {
  readonly bytes: Uint8Array<ArrayBuffer>;
  /** An error message if the rest of the segment is unreadable. */
  readonly fault: string | undefined;
}

/** Reads a segment in chunks of about `chunkBytes`. `from` must be the position of a batch. */
export async function* readChunks(
  segment: Segment,
  { from, chunkBytes }: { from: number; chunkBytes: number },
): AsyncGenerator<BatchChunk> {
  const { sizeBytes } = segment;
  let wanted = chunkBytes;
  for (let at = from; at < sizeBytes;) {
    const buffer = new Uint8Array(Math.min(wanted, sizeBytes - at));
    // Access `segment.file` for each read, because the segment may close its file in between.
    const read = await segment.file.readCold(buffer, at);
    const whole = wholeBatchesBytes(buffer, 0, read);
    if (whole > 0) {
      yield { bytes: buffer.subarray(0, whole), fault: undefined };
      at += whole;
      wanted = chunkBytes;
      continue;
    }
    const frame = batchFrameAt(buffer, 0, read);
    // If the batch is larger than the chunk, read again with a buffer that fits it.
    const needed = frame === "truncated" && read >= 12 ? batchLengthBytes(buffer, 0) : 0;
    if (needed <= wanted || at + needed > sizeBytes) {
      const fault = `${segment.path}: no complete batch starts at byte ${at} (${frame}).`;
      yield { bytes: new Uint8Array(0), fault };
      return;
    }
    wanted = needed;
  }
}

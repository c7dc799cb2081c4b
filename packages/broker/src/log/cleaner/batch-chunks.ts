import { batchFrameAt, batchLengthBytes, wholeBatchesBytes } from "@naru/protocol";

import type { Segment } from "../segment.ts";

/**
 * Complete batches of a segment, in a separate buffer that can be transferred to a worker thread.
 */
export interface BatchChunk {
  readonly bytes: Uint8Array<ArrayBuffer>;
  /** An error message if the rest of the segment is unreadable. */
  readonly readError: string | undefined;
}

/** Reads a segment in chunks of about `chunkBytes`. `from` must be the position of a batch. */
export async function* readChunks(
  segment: Segment,
  { from, chunkBytes }: { from: number; chunkBytes: number },
): AsyncGenerator<BatchChunk> {
  const { sizeBytes } = segment;
  let readBytes = chunkBytes;
  for (let at = from; at < sizeBytes;) {
    const buffer = new Uint8Array(Math.min(readBytes, sizeBytes - at));
    // Access `segment.file` for each read, because the segment may close its file in between.
    const read = await segment.file.readCold(buffer, at);
    const completeBytes = wholeBatchesBytes(buffer, 0, read);
    if (completeBytes > 0) {
      yield { bytes: buffer.subarray(0, completeBytes), readError: undefined };
      at += completeBytes;
      readBytes = chunkBytes;
      continue;
    }

    const frame = batchFrameAt(buffer, 0, read);
    // If the batch is larger than the chunk, read again with a buffer that fits it.
    const needed = frame === "truncated" && read >= 12 ? batchLengthBytes(buffer, 0) : 0;
    if (needed <= readBytes || at + needed > sizeBytes) {
      const problem = `${segment.path}: no complete batch starts at byte ${at} (${frame}).`;
      yield { bytes: new Uint8Array(0), readError: problem };
      return;
    }
    readBytes = needed;
  }
}

import {
  BATCH_HEADER_BYTES,
  batchBaseOffset,
  batchCrc,
  batchLengthBytes,
  computeBatchCrc,
} from "@naru/protocol";

import type { Segment } from "./segment.ts";

const CHUNK_BYTES = 1_048_576;
const MAGIC_POSITION = 16;
const MAGIC = 2;
/** Limits the work for record values that resemble batch headers. */
const CRC_CHECKS_MAX = 64;

/** The part of a segment file from `position` on, which begins with `baseOffset`. */
export interface SegmentTail {
  readonly path: string;
  readonly position: number;
  readonly baseOffset: number;
}

/**
 * Searches a damaged segment for the first batch with a valid CRC, at any byte from `from` on.
 * Returns undefined only if there is none. An inconclusive search returns the last candidate.
 */
export async function findIntactBatch(
  segment: Segment,
  from: number,
): Promise<SegmentTail | undefined> {
  let checkCount = 0;
  for await (const { position, sizeBytes } of candidateBatches(segment, from)) {
    const batch = new Uint8Array(sizeBytes);
    await segment.file.readCold(batch, position);

    checkCount += 1;
    if (checkCount === CRC_CHECKS_MAX || batchCrc(batch, 0) === computeBatchCrc(batch, 0)) {
      return { path: segment.path, position, baseOffset: batchBaseOffset(batch, 0) };
    }
  }
  return undefined;
}

async function* candidateBatches(
  segment: Segment,
  from: number,
): AsyncGenerator<{ position: number; sizeBytes: number }> {
  const fileBytes = segment.file.bytes;
  // The chunks overlap, so that each header is complete in one of them.
  const chunk = Buffer.alloc(Math.min(fileBytes - from, CHUNK_BYTES + BATCH_HEADER_BYTES - 1));

  for (let start = from; start + BATCH_HEADER_BYTES <= fileBytes; start += CHUNK_BYTES) {
    const readBytes = await segment.file.readCold(chunk, start);
    for (let at = nextHeader(chunk, 0); at >= 0; at = nextHeader(chunk, at + 1)) {
      if (at + BATCH_HEADER_BYTES > readBytes) break;

      const position = start + at;
      const sizeBytes = batchLengthBytes(chunk, at);
      if (sizeBytes < BATCH_HEADER_BYTES || position + sizeBytes > fileBytes) continue;

      const offset = Number(chunk.readBigInt64BE(at));
      if (offset >= segment.baseOffset && segment.fitsRelativeOffset(offset)) {
        yield { position, sizeBytes };
      }
    }
  }
}

/** Returns the next position whose magic byte matches, or a negative number. */
function nextHeader(chunk: Buffer, from: number): number {
  return chunk.indexOf(MAGIC, from + MAGIC_POSITION) - MAGIC_POSITION;
}

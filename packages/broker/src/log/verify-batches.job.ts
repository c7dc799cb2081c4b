/**
 * The part of a recovery that looks at every byte, on a thread: it reads a stretch of a segment and
 * checks the CRCs. The event loop gets only what indexes, producers and epochs are built from.
 */
import { BATCH_HEADER_BYTES, RecordBatch } from "@naru/protocol";
import { jobUrl, type Job } from "@naru/runtime";
import { nodeRuntime } from "@naru/runtime/node";
import { BufferPool } from "./buffer-pool.ts";
import { scanBatches } from "./segment-scan.ts";

/** One job returns at most this much. */
const HEADS_BYTES_MAX = 262_144;

const pool = new BufferPool({ freeBytesMax: 4_194_304 });

interface Stretch {
  readonly path: string;
  /** The byte at which a batch begins. */
  readonly from: number;
}

/** The header of a batch; all of a control batch, whose record says how a transaction ended. */
export function headBytesOf(batch: RecordBatch): number {
  return batch.isControl ? batch.lengthBytes : BATCH_HEADER_BYTES;
}

/** The heads of the next undamaged batches, one after the other; empty when there is none. */
export async function verifyBatches({ path, from }: Stretch): Promise<Uint8Array> {
  const file = nodeRuntime().disk.open(path, { mode: "existing" });
  // This thread may wait for the disk.
  const readCold = async (target: Uint8Array, at: number): Promise<number> =>
    file.readAt(target, at);
  const heads = new Uint8Array(HEADS_BYTES_MAX);
  let length = 0;
  try {
    await scanBatches({ file: { readCold } }, { from, to: file.bytes, pool }, (bytes, position) => {
      const batch = RecordBatch.at(bytes, position);
      const headBytes = headBytesOf(batch);
      if (length + headBytes > heads.length || !batch.crcIsValid) return true;
      heads.set(bytes.subarray(position, position + headBytes), length);
      length += headBytes;
      return false;
    });
  } finally {
    file.close();
  }
  return heads.slice(0, length);
}

export const verifyBatchesJob: Job<Stretch, Promise<Uint8Array>> = {
  moduleUrl: jobUrl("./verify-batches.job.ts", import.meta.url),
  exportName: "verifyBatches",
  run: verifyBatches,
};

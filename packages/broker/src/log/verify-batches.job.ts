/**
 * The CPU-intensive part of recovery, which runs on a worker thread. It reads part of a segment and
 * checks the CRCs. It returns only the batch headers and control batches, from which the main
 * thread rebuilds the indexes, producer state and epochs.
 */
import { BATCH_HEADER_BYTES, RecordBatch } from "@naru/protocol";
import { jobUrl, type Job } from "@naru/runtime";
import { nodeRuntime } from "@naru/runtime/node";
import { BufferPool } from "./buffer-pool.ts";
import { scanBatches } from "./segment-scan.ts";

/** Maximum size of one job's result. */
const HEADERS_BYTES_MAX = 262_144;

const pool = new BufferPool({ freeBytesMax: 4_194_304 });

interface VerifyInput {
  readonly path: string;
  /** The file position of a batch. */
  readonly from: number;
}

/** Returns how many of a batch's bytes recovery needs: the header, or all of a control batch. */
export function recoveryBytesOf(batch: RecordBatch): number {
  return batch.isControl ? batch.lengthBytes : BATCH_HEADER_BYTES;
}

/** Returns the concatenated headers of the next valid batches. Empty if there are none. */
export async function verifyBatches({ path, from }: VerifyInput): Promise<Uint8Array> {
  const file = nodeRuntime().disk.open(path, { mode: "existing" });
  // A worker thread can use blocking reads.
  const readCold = async (target: Uint8Array, at: number): Promise<number> =>
    file.readAt(target, at);
  const headers = new Uint8Array(HEADERS_BYTES_MAX);
  let length = 0;

  try {
    await scanBatches({ file: { readCold } }, { from, to: file.bytes, pool }, (bytes, position) => {
      const batch = RecordBatch.at(bytes, position);
      const headBytes = recoveryBytesOf(batch);
      if (length + headBytes > headers.length || !batch.crcIsValid) return true;
      headers.set(bytes.subarray(position, position + headBytes), length);
      length += headBytes;
      return false;
    });
  } finally {
    file.close();
  }

  return headers.slice(0, length);
}

export const verifyBatchesJob: Job<VerifyInput, Promise<Uint8Array>> = {
  moduleUrl: jobUrl("./verify-batches.job.ts", import.meta.url),
  exportName: "verifyBatches",
  run: verifyBatches,
};

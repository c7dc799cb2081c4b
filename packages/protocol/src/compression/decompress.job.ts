import { jobUrl, type Job } from "@naru/runtime";

import type { CompressionType } from "./compression-type.ts";
import { decompress } from "./compression.ts";
import type { Decompressed } from "./decompressed.ts";

/** The input of `decompressJob`. */
export interface DecompressInput {
  readonly type: CompressionType;
  readonly bytes: Uint8Array;
  readonly budgetBytes: number;
}

/** The worker thread entry point of `decompressJob`. */
export function runDecompress({ type, bytes, budgetBytes }: DecompressInput): Decompressed {
  return decompress(type, bytes, budgetBytes);
}

/** Runs `decompress` on a worker thread, for input above `DECOMPRESS_OFF_LOOP_BYTES`. */
export const decompressJob: Job<DecompressInput, Decompressed> = {
  moduleUrl: jobUrl("./decompress.job.ts", import.meta.url),
  exportName: "runDecompress",
  run: runDecompress,
};

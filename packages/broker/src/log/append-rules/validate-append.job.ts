import { jobUrl, type Job } from "@naru/runtime";

import type { AppendError, ValidAppend } from "../append-result.ts";
import type { LogConfig } from "../log-config.ts";
import { validateAppend } from "./validate-append.ts";
import type { AppendContext } from "./validate-append.ts";

export interface ValidateAppendInput {
  /** One batch as it was produced. */
  readonly bytes: Uint8Array;
  readonly config: LogConfig;
  readonly context: AppendContext;
}

export function runValidateAppend(input: ValidateAppendInput): ValidAppend | AppendError {
  return validateAppend(input.bytes, input.config, input.context);
}

/**
 * Runs `validateAppend` on a worker thread, for batches that are slow to decompress or compress.
 */
export const validateAppendJob: Job<ValidateAppendInput, ValidAppend | AppendError> = {
  moduleUrl: jobUrl("./validate-append.job.ts", import.meta.url),
  exportName: "runValidateAppend",
  run: runValidateAppend,
};

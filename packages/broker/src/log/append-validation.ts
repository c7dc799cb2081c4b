import type { AppendError, ValidAppend } from "./append-result.ts";
import { validateAppendJob } from "./append-rules/validate-append.job.ts";
import { isSlowToValidate, type AppendContext } from "./append-rules/validate-append.ts";
import type { LogCore } from "./log-core.ts";

type AppendSource = Pick<AppendContext, "origin" | "produceVersion">;

export function appendContextOf(
  { parts }: LogCore,
  { origin, produceVersion }: AppendSource,
): AppendContext {
  const { runtime, name: topicPartition, decompressedBatchBytesMax } = parts;
  const nowMs = runtime.clock.nowMs();
  return { origin, produceVersion, nowMs, topicPartition, decompressedBatchBytesMax };
}

/**
 * Validates a produced batch on a worker thread if compressing or decompressing it would block the
 * event loop. Returns undefined if `append` can validate the batch itself.
 */
export function validateOffLoop(
  core: LogCore,
  records: Uint8Array,
  source: AppendSource,
): Promise<ValidAppend | AppendError> | undefined {
  const { config, parts } = core;
  if (source.origin !== "client" || !isSlowToValidate(records, config)) return undefined;

  // Copy the bytes, because the caller reuses its buffer. Buffer's `slice` would not copy.
  const bytes = new Uint8Array(records);
  const input = { bytes, config, context: appendContextOf(core, source) };
  return parts.runtime.workers.run(validateAppendJob, input, [bytes.buffer]);
}

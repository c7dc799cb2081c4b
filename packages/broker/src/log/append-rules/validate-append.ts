/**
 * Validates batches on the leader, with Kafka's error codes. The checks run in this order:
 *
 *   before the log   `apis/produce.ts`: the request, its topics, leadership, in-sync replicas
 *   1. size          `batch-sizes.ts`: `max.message.bytes`
 *   2. batch         `validate-batch.ts`: frame, codec, CRC, header, lengths and offsets of records
 *   3. records       `max.decompressed.message.bytes`; `record-errors.ts`: timestamps and keys
 *   4. stored size   `batch-sizes.ts`: `max.message.bytes` again, and `segment.bytes`
 *   5. producer      `producer-rules.ts`: epoch, transaction, sequence
 *
 * This file runs checks 1 to 4. `LogWriter` runs check 5, which depends on all earlier batches.
 */
import { RecordBatch, batchFrameAt, compressionCodecs, decompress } from "@naru/protocol";
import { DECOMPRESS_OFF_LOOP_BYTES, validateBatch, validateRecords } from "@naru/protocol";
import type { BatchVerdict } from "@naru/protocol";

import type { AppendError, ValidAppend } from "../append-result.ts";
import { defaultLogConfig, type LogConfig } from "../log-config.ts";
import { needsRecompression, isSlowToRecompress, recompress } from "../recompress.ts";
import { checkDecompressedSizes, checkProducedSize, checkStoredSize } from "./batch-sizes.ts";
import { checkRecords } from "./check-records.ts";
import { validateInternalBatches } from "./internal-batches.ts";

/** The default Produce version, used if the caller does not pass one. */
const NEWEST_PRODUCE_VERSION = 13;

export interface AppendContext {
  readonly origin: "client" | "coordinator" | "raft";
  readonly nowMs: number;
  readonly produceVersion?: number | undefined;
  /** The partition's name in error messages, in Kafka's format: `orders-3`. */
  readonly topicPartition: string;
  readonly decompressedBatchBytesMax: number;
}

/** Validates batches before a leader appends them. */
export function validateAppend(
  records: Uint8Array,
  config: LogConfig,
  context: AppendContext,
): ValidAppend | AppendError {
  if (context.origin === "client") return validateProducedBatch(records, config, context);

  const valid = validateInternalBatches(records);
  if (valid.error !== "NONE" || context.origin === "raft") return valid;
  return recompressInternalBatch(valid, config, context);
}

function validateProducedBatch(
  records: Uint8Array,
  config: LogConfig,
  context: AppendContext,
): ValidAppend | AppendError {
  const sizeError = checkProducedSize(records, config);
  if (sizeError !== undefined) return sizeError;

  let verdict = validateBatch(records, context.produceVersion ?? NEWEST_PRODUCE_VERSION);
  if (verdict.error !== "NONE") return appendErrorOf(verdict);

  const batch = RecordBatch.at(records);
  let decompressed: Uint8Array | undefined;
  if (needsDecompression(batch, config)) {
    const result = decompressBatch(batch, context);
    if ("error" in result) return result;
    decompressed = result;

    verdict = validateRecords(batch, decompressed);
    if (verdict.error !== "NONE") return appendErrorOf(verdict);
    const recordSizeError = checkDecompressedSizes(decompressed, config);
    if (recordSizeError !== undefined) return recordSizeError;
  }

  const recordError = checkRecords(batch, verdict, recordRulesOf(config, context), decompressed);
  if (recordError !== undefined) return recordError;

  const batches = storedBytes(batch, config, decompressed);
  const { maxTimestamp } = verdict;
  const storedSizeError = checkStoredSize(batches, config, context.topicPartition);
  return storedSizeError ?? { error: "NONE", batches, maxTimestamp };
}

function appendErrorOf({ error, message, reason }: BatchVerdict): AppendError {
  return { error: error as AppendError["error"], message: message ?? reason };
}

function recordRulesOf(
  config: LogConfig,
  { topicPartition, nowMs }: AppendContext,
): Parameters<typeof checkRecords>[2] {
  return {
    topicPartition,
    nowMs,
    timestampType: config.messageTimestampType,
    beforeMaxMs: config.messageTimestampBeforeMaxMs,
    afterMaxMs: config.messageTimestampAfterMaxMs,
    requiresKeys: config.cleanupCompact,
  };
}

/**
 * Returns whether the leader must decompress a batch: to check its keys or record sizes, to
 * recompress it, or to compute its maximum timestamp.
 */
function needsDecompression(batch: RecordBatch, config: LogConfig): boolean {
  if (batch.compressionCodec === compressionCodecs.none) return false;
  if (config.cleanupCompact || needsRecompression(batch, config.compression)) return true;
  if (config.maxDecompressedMessageBytes < defaultLogConfig.maxDecompressedMessageBytes)
    return true;
  return config.messageTimestampType === "CreateTime" && lacksMaxTimestamp(batch);
}

/**
 * Returns whether the header's maxTimestamp is below the first record's timestamp. Some producers
 * leave it at -1 for the broker to fill in. Retention and timestamp lookups depend on it.
 */
function lacksMaxTimestamp({ baseTimestamp, maxTimestamp }: RecordBatch): boolean {
  return maxTimestamp < baseTimestamp;
}

function decompressBatch(
  batch: RecordBatch,
  { decompressedBatchBytesMax }: AppendContext,
): Uint8Array | AppendError {
  const decompressed = decompress(
    batch.compressionType!,
    batch.recordsBytes,
    decompressedBatchBytesMax,
  );
  if (decompressed.ok) return decompressed.bytes;

  const error = decompressed.fault === "damaged" ? "CORRUPT_MESSAGE" : "MESSAGE_TOO_LARGE";
  return { error, message: `The record batch ${decompressed.reason}.` };
}

function storedBytes(
  batch: RecordBatch,
  { compression }: LogConfig,
  decompressed: Uint8Array | undefined,
): Uint8Array {
  if (needsRecompression(batch, compression)) {
    return recompress(batch, decompressed ?? batch.recordsBytes, compression);
  }
  const { bytes, lengthBytes } = batch;
  return lengthBytes === bytes.length ? bytes : batch.batchBytes;
}

/** Recompresses a coordinator's batch if its topic specifies a codec, as Kafka does. */
function recompressInternalBatch(
  valid: ValidAppend,
  config: LogConfig,
  context: AppendContext,
): ValidAppend | AppendError {
  const batch = RecordBatch.at(valid.batches);
  if (!needsRecompression(batch, config.compression)) return valid;

  const decompressed = decompressBatch(batch, context);
  if ("error" in decompressed) return decompressed;
  return { ...valid, batches: recompress(batch, decompressed, config.compression) };
}

/**
 * Returns whether validating a produced batch would block the event loop with compression or
 * decompression. Returns false for an incomplete or oversized batch.
 */
export function isSlowToValidate(records: Uint8Array, config: LogConfig): boolean {
  const { compression, maxMessageBytes } = config;
  if (compression === undefined && records.length <= DECOMPRESS_OFF_LOOP_BYTES) return false;
  if (batchFrameAt(records, 0) !== "whole") return false;

  const batch = RecordBatch.at(records);
  const { lengthBytes } = batch;
  if (lengthBytes > maxMessageBytes || batch.compressionType === undefined) return false;

  if (needsRecompression(batch, compression)) return isSlowToRecompress(batch, compression);
  return needsDecompression(batch, config) && lengthBytes > DECOMPRESS_OFF_LOOP_BYTES;
}

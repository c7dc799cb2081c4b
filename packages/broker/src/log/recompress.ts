/**
 * Implements a topic's `compression.type` by recompressing batches that arrive with another codec.
 * As in Kafka, their records, offsets, sequence numbers and timestamps are preserved.
 */
import {
  ATTRIBUTES_AT,
  BATCH_HEADER_BYTES,
  COMPRESSION_CODEC_MASK,
  CRC_AT,
  LENGTH_AT,
  LOG_OVERHEAD_BYTES,
  compress,
  compressionCodecs,
  computeBatchCrc,
  int16At,
  putInt16,
  putInt32,
} from "@naru/protocol";
import type { CompressionType, RecordBatch } from "@naru/protocol";

/**
 * Recompressing more than 32 KiB would block the event loop for several milliseconds. Most
 * producers send smaller batches.
 */
const RECOMPRESS_OFF_LOOP_BYTES = 32_768;
/** The highest levels of zstd are a hundred times as slow as its default. */
const FAST_ZSTD_LEVEL_MAX = 9;
const RECOMPRESS_SLOWLY_OFF_LOOP_BYTES = 2048;

/** A topic's codec. `level` applies to gzip and zstd. */
export interface TopicCompression {
  readonly type: CompressionType;
  readonly level?: number;
}

/**
 * Returns whether a batch must be converted to the topic's codec. Control batches are too small to
 * benefit, and Kafka does not compress them either.
 */
export function needsRecompression(
  batch: RecordBatch,
  topic: TopicCompression | undefined,
): topic is TopicCompression {
  if (topic === undefined || batch.isControl) return false;
  return batch.compressionCodec !== compressionCodecs[topic.type];
}

/** Whether recompressing the batch would block the event loop for too long. */
export function isSlowToRecompress(
  { lengthBytes }: RecordBatch,
  { type, level = 0 }: TopicCompression,
): boolean {
  const isSlowLevel = type === "zstd" && level > FAST_ZSTD_LEVEL_MAX;
  return lengthBytes > (isSlowLevel ? RECOMPRESS_SLOWLY_OFF_LOOP_BYTES : RECOMPRESS_OFF_LOOP_BYTES);
}

/** Returns a copy of the batch in the topic's codec. `records` are its decompressed records. */
export function recompress(
  batch: RecordBatch,
  records: Uint8Array,
  { type, level }: TopicCompression,
): Uint8Array {
  const stored = compress(type, records, level);
  const bytes = new Uint8Array(BATCH_HEADER_BYTES + stored.length);
  bytes.set(batch.batchBytes.subarray(0, BATCH_HEADER_BYTES));
  bytes.set(stored, BATCH_HEADER_BYTES);
  const attributes = int16At(bytes, ATTRIBUTES_AT) & ~COMPRESSION_CODEC_MASK;
  putInt16(bytes, ATTRIBUTES_AT, attributes | compressionCodecs[type]);
  putInt32(bytes, LENGTH_AT, bytes.length - LOG_OVERHEAD_BYTES);
  putInt32(bytes, CRC_AT, computeBatchCrc(bytes, 0));
  return bytes;
}

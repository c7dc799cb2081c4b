/**
 * Validation of a produced batch that does not depend on the topic. The checks, their order and
 * their error codes follow Kafka, as verified with raw Produce requests to Apache Kafka 4.3.1. Naru
 * differs in these cases:
 *
 *   - non-consecutive offset deltas are rejected (Kafka: only if compressed)
 *   - a compressed batch is not decompressed here, so corrupt contents go undetected (Kafka: -1)
 *   - a timestamp or producer id beyond 2^53 is rejected (Kafka accepts it if the records' own
 *     timestamps are in range)
 *   - a corrupt record length varint, or a length near 2^31, is error 87 (Kafka: -1)
 *
 * Size limits, timestamp ranges and keys depend on the topic. See `record-errors.ts`.
 */
import { compressionCodecs } from "../compression/compression-type.ts";
import type { ErrorName } from "../errors.ts";
import { batchFrameAt, type BatchFrame } from "./batch-frame.ts";
import {
  LOG_OVERHEAD_BYTES,
  NO_PRODUCER_ID,
  NO_TIMESTAMP,
  PRODUCER_ID_AT,
  batchLengthBytes,
  batchMagic,
} from "./batch-header.ts";
import { isSafeInt64At } from "./big-endian.ts";
import { RecordBatch } from "./record-batch.ts";

import { walkRecords } from "./walk-records.ts";

/** The first Produce version that allows zstd (KIP-110). */
const FIRST_ZSTD_PRODUCE_VERSION = 7;
const TIMESTAMPS_REJECTED = "One or more records have been rejected due to invalid timestamp";

/** The result of validating a produced batch. */
export interface BatchVerdict {
  readonly error: Extract<
    ErrorName,
    | "NONE"
    | "CORRUPT_MESSAGE"
    | "INVALID_RECORD"
    | "INVALID_TIMESTAMP"
    | "UNSUPPORTED_COMPRESSION_TYPE"
    | "UNKNOWN_SERVER_ERROR"
  >;
  /** The message that Kafka sends with the error. Null for most errors. */
  readonly message: string | null;
  /** The reason for the broker's log. Empty if the batch is valid. */
  readonly reason: string;
  /**
   * The minimum and maximum record timestamps. For a compressed batch that was not decompressed,
   * they come from the header. On a CreateTime topic, the header should have this `maxTimestamp`.
   */
  readonly minTimestamp: number;
  readonly maxTimestamp: number;
  /** Whether any record has a null key. False for a compressed batch that was not decompressed. */
  readonly hasNullKey: boolean;
}

/**
 * Validates the records of one partition in a Produce request, version 3 or later. As in Kafka, a
 * partial second batch is ignored, so the caller must append only `batch.lengthBytes`.
 */
export function validateBatch(records: Uint8Array, produceVersion: number): BatchVerdict {
  const frame = batchFrameAt(records, 0);
  if (frame !== "whole") return rejectFrame(records, frame);
  const batch = RecordBatch.at(records, 0);
  const rejection =
    checkNothingFollows(batch) ??
    checkCompression(batch, produceVersion) ??
    checkCrc(batch) ??
    checkHeader(batch) ??
    checkSafeIntegers(batch);
  return rejection ?? validateRecords(batch);
}

function rejectFrame(records: Uint8Array, frame: Exclude<BatchFrame, "whole">): BatchVerdict {
  switch (frame) {
    case "truncated":
      return reject("INVALID_RECORD", `${records.length} bytes hold no whole batch`);
    case "old-magic":
      return reject("INVALID_RECORD", `magic is ${batchMagic(records, 0)}, expected 2`);
    case "bad-magic": {
      const magic = batchMagic(records, 0);
      return reject(
        "CORRUPT_MESSAGE",
        `magic is ${magic}`,
        `Invalid magic found in record: ${magic}`,
      );
    }
    case "bad-length": {
      const length = batchLengthBytes(records, 0) - LOG_OVERHEAD_BYTES;
      const message =
        length < 14 ? `Record size ${length} is less than the minimum record overhead (14)` : null;
      return reject("CORRUPT_MESSAGE", `batch length is ${length}, expected at least 49`, message);
    }
  }
}

/** Since version 3, a Produce request has exactly one batch per partition. */
function checkNothingFollows(batch: RecordBatch): BatchVerdict | undefined {
  switch (batchFrameAt(batch.bytes, batch.endPosition)) {
    case "truncated":
      return undefined;
    case "whole":
    case "old-magic":
      return reject("INVALID_RECORD", "more than one batch, expected one");
    case "bad-length":
    case "bad-magic":
      return reject("CORRUPT_MESSAGE", "the bytes after the batch are no batch");
  }
}

function checkCompression(batch: RecordBatch, produceVersion: number): BatchVerdict | undefined {
  const codec = batch.compressionCodec;
  if (codec > compressionCodecs.zstd) {
    return reject("UNKNOWN_SERVER_ERROR", `compression codec is ${codec}, expected 0 to 4`);
  }
  if (codec === compressionCodecs.zstd && produceVersion < FIRST_ZSTD_PRODUCE_VERSION) {
    const reason = `zstd in a Produce request of version ${produceVersion}, expected 7 or later`;
    return reject("UNSUPPORTED_COMPRESSION_TYPE", reason);
  }
  return undefined;
}

function checkCrc(batch: RecordBatch): BatchVerdict | undefined {
  const computed = batch.computeCrc();
  if (batch.crc === computed) return undefined;
  const hex = (crc: number): string => `0x${crc.toString(16).padStart(8, "0")}`;
  return reject("CORRUPT_MESSAGE", `CRC is ${hex(batch.crc)}, expected ${hex(computed)}`);
}

function checkHeader(batch: RecordBatch): BatchVerdict | undefined {
  const { baseOffset, count, lastOffsetDelta, producerId, baseSequence } = batch;
  if (baseOffset !== 0) {
    return reject("INVALID_RECORD", `base offset is ${baseOffset}, expected 0 from a producer`);
  }
  if (count <= 0 || lastOffsetDelta !== count - 1) {
    const found = `count is ${count} and last offset delta ${lastOffsetDelta}`;
    return reject("INVALID_RECORD", `${found}, expected a count of delta + 1`);
  }
  if (batch.isControl) return reject("INVALID_RECORD", "a producer may not write control batches");
  if (producerId > NO_PRODUCER_ID && baseSequence < 0) {
    return reject(
      "INVALID_RECORD",
      `base sequence is ${baseSequence} with producer id ${producerId}`,
    );
  }
  return undefined;
}

function checkSafeIntegers(batch: RecordBatch): BatchVerdict | undefined {
  if (batch.numbersAreSafe) return undefined;
  return isSafeInt64At(batch.bytes, batch.position + PRODUCER_ID_AT)
    ? reject("INVALID_TIMESTAMP", "a timestamp is beyond 2^53", TIMESTAMPS_REJECTED)
    : reject("INVALID_RECORD", "the producer id is beyond 2^53");
}

/**
 * Validates the records of a batch with a valid header. For a compressed batch, pass the
 * decompressed records as `decompressed`. Without them, only the header is used.
 */
export function validateRecords(batch: RecordBatch, decompressed?: Uint8Array): BatchVerdict {
  const { baseTimestamp, maxTimestamp } = batch;
  if (decompressed === undefined && batch.compressionCodec !== compressionCodecs.none) {
    const minTimestamp = Math.min(baseTimestamp, maxTimestamp);
    return accept(minTimestamp, Math.max(maxTimestamp, NO_TIMESTAMP), false);
  }
  const walk = walkRecords(batch, decompressed);
  if (walk.fault !== undefined) return reject("INVALID_RECORD", walk.fault);
  // With LogAppendTime, all records have the header's maximum timestamp.
  if (batch.timestampType === "LogAppendTime") {
    return accept(maxTimestamp, Math.max(maxTimestamp, NO_TIMESTAMP), walk.hasNullKey);
  }
  if (!Number.isSafeInteger(walk.minTimestamp) || !Number.isSafeInteger(walk.maxTimestamp)) {
    return reject("INVALID_TIMESTAMP", "a record's timestamp is beyond 2^53", TIMESTAMPS_REJECTED);
  }
  return accept(walk.minTimestamp, Math.max(walk.maxTimestamp, NO_TIMESTAMP), walk.hasNullKey);
}

function accept(minTimestamp: number, maxTimestamp: number, hasNullKey: boolean): BatchVerdict {
  return { error: "NONE", message: null, reason: "", minTimestamp, maxTimestamp, hasNullKey };
}

function reject(
  error: BatchVerdict["error"],
  reason: string,
  message: string | null = null,
): BatchVerdict {
  return {
    error,
    message,
    reason,
    minTimestamp: NO_TIMESTAMP,
    maxTimestamp: NO_TIMESTAMP,
    hasNullKey: false,
  };
}

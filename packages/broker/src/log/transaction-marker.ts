/**
 * A transaction marker: the single record of a control batch that ends a transaction in one
 * partition.
 *
 *   key    ┌─────────┬──────┐        value  ┌─────────┬──────────────────┐
 *          │ version │ type │               │ version │ coordinatorEpoch │
 *          └─────────┴──────┘               └─────────┴──────────────────┘
 *           int16     int16                  int16     int32
 *
 * The type is 0 for abort and 1 for commit. The producer id and epoch are in the batch header.
 * Fields that a later version appends are skipped.
 */
import {
  BATCH_HEADER_BYTES,
  RecordCursor,
  controlRecordType,
  endTransactionCoordinatorEpoch,
} from "@naru/protocol";
import type { RecordBatch } from "@naru/protocol";

export interface TransactionMarker {
  readonly isAbort: boolean;
  readonly coordinatorEpoch: number;
  readonly timestamp: number;
}

/**
 * Reads a control batch's marker. Returns undefined for other control types and for empty batches.
 */
export function readTransactionMarker(batch: RecordBatch): TransactionMarker | undefined {
  if (batch.compressionCodec !== 0 || batch.count < 1) return undefined;
  const { bytes } = batch;
  const record = new RecordCursor(bytes, batch.position + BATCH_HEADER_BYTES, batch.endPosition);
  if (!record.next() || record.keyLength < 0 || record.valueLength < 0) return undefined;
  const type = controlRecordType(bytes.subarray(record.keyAt, record.keyAt + record.keyLength));
  const value = bytes.subarray(record.valueAt, record.valueAt + record.valueLength);
  const coordinatorEpoch = endTransactionCoordinatorEpoch(value);
  if ((type !== "ABORT" && type !== "COMMIT") || coordinatorEpoch === undefined) return undefined;
  const hasAppendTime = batch.timestampType === "LogAppendTime";
  const timestamp = hasAppendTime
    ? batch.maxTimestamp
    : batch.baseTimestamp + record.timestampDelta;
  return { isAbort: type === "ABORT", coordinatorEpoch, timestamp };
}

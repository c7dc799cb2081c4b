/**
 * Decides how the cleaner treats a batch, before it reads any of the batch's records. The functions
 * are pure, and follow Kafka's rules in the same order.
 */
import type { RecordBatch } from "@naru/protocol";

/** A producer's last batch, which is retained to preserve its sequence number and epoch. */
export interface ProducerLastBatch {
  /** The last offset of the producer's last data batch, or -1 if only a marker is known. */
  readonly lastOffset: number;
  readonly producerEpoch: number;
}

export interface BatchPlan {
  /**
   * The action for a batch with no retained records. "delete" drops it without reading its records.
   */
  readonly whenEmpty: "delete" | "delete-empty" | "retain-empty";
  /** Whether to remove all of the batch's records, regardless of their keys. */
  readonly discardsRecords: boolean;
  /**
   * Whether the batch is a marker whose transaction has no records left, so it needs a delete
   * horizon.
   */
  readonly startsHorizon: boolean;
}

export interface PlanContext {
  readonly nowMs: number;
  /** If true, markers do not expire, because another replica may still need them. */
  readonly keepsTombstones?: boolean;
  /** The first offset that this pass does not clean. */
  readonly passEndOffset: number;
  readonly lastBatchOf: (producerId: number) => ProducerLastBatch | undefined;
}

/** Plans a batch. `isDiscarded` is the result of `CleanedTransactions.isDiscarded` for it. */
export function planBatch(
  batch: RecordBatch,
  isDiscarded: boolean,
  context: PlanContext,
): BatchPlan {
  const { deleteHorizonMs, isControl } = batch;
  const isPastDeleteHorizon =
    context.keepsTombstones !== true && (deleteHorizonMs ?? Infinity) <= context.nowMs;
  const discardsRecords = isControl ? isDiscarded && isPastDeleteHorizon : isDiscarded;
  return {
    whenEmpty: whenEmpty(batch, discardsRecords, context),
    discardsRecords,
    startsHorizon: isDiscarded && isControl,
  };
}

function whenEmpty(
  batch: RecordBatch,
  discardsRecords: boolean,
  context: PlanContext,
): BatchPlan["whenEmpty"] {
  if (isProducerLastBatch(batch, context)) return "retain-empty";
  // Retain the last batch of the pass even if it is empty, so that followers can advance past it.
  if (batch.nextOffset === context.passEndOffset) return "retain-empty";
  return discardsRecords ? "delete" : "delete-empty";
}

function isProducerLastBatch(batch: RecordBatch, { lastBatchOf }: PlanContext): boolean {
  if (!batch.hasProducerId) return false;
  const last = lastBatchOf(batch.producerId);
  if (last === undefined) return false;
  if (last.lastOffset !== -1) return batch.lastOffset === last.lastOffset;
  // Retain a producer's last marker, because only it has the epoch that fences older instances.
  return batch.isControl && batch.producerEpoch === last.producerEpoch;
}

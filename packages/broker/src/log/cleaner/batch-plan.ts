/**
 * Decides what a pass of the cleaner does with a whole batch, before any of its records is read.
 * Pure; the rules and their order are Kafka's.
 */
import type { RecordBatch } from "@naru/protocol";

/**
 * The last batch of a producer, which the log must keep for its sequence, or at least its epoch.
 */
export interface LastOfProducer {
  /** The last offset of the last data batch; -1 when only a marker is known. */
  readonly lastOffset: number;
  readonly producerEpoch: number;
}

export interface BatchPlan {
  /**
   * What happens to a batch without remaining records. "delete" removes it without reading the
   * records.
   */
  readonly whenEmpty: "delete" | "delete-empty" | "retain-empty";
  /** All records are removed, whatever their keys. */
  readonly discardsRecords: boolean;
  /** A marker whose transaction has no records left. Its delete horizon begins with this pass. */
  readonly startsHorizon: boolean;
}

export interface PlanContext {
  readonly nowMs: number;
  /** No marker expires, because another replica may still need it. */
  readonly keepsTombstones?: boolean;
  /** The first offset that this pass does not clean. */
  readonly roundEndOffset: number;
  readonly lastOfProducer: (producerId: number) => LastOfProducer | undefined;
}

/** `isDiscarded` is what `CleanedTransactions` says of the batch. */
export function planBatch(
  batch: RecordBatch,
  isDiscarded: boolean,
  context: PlanContext,
): BatchPlan {
  const { deleteHorizonMs, isControl } = batch;
  const isDue = context.keepsTombstones !== true && (deleteHorizonMs ?? Infinity) <= context.nowMs;
  const discardsRecords = isControl ? isDiscarded && isDue : isDiscarded;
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
  if (isLastOfProducer(batch, context)) return "retain-empty";
  // The last batch of the pass stays, even without records: a follower needs its offset to go on.
  if (batch.nextOffset === context.roundEndOffset) return "retain-empty";
  return discardsRecords ? "delete" : "delete-empty";
}

function isLastOfProducer(batch: RecordBatch, { lastOfProducer }: PlanContext): boolean {
  if (!batch.hasProducerId) return false;
  const last = lastOfProducer(batch.producerId);
  if (last === undefined) return false;
  if (last.lastOffset !== -1) return batch.lastOffset === last.lastOffset;
  // A producer's last marker stays, as it alone has the epoch that fences older producers.
  return batch.isControl && batch.producerEpoch === last.producerEpoch;
}

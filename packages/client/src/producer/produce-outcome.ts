/**
 * What a response to Produce means for one batch. Kafka's producer decides the same way.
 *
 *   written          delivered, also when the leader had it already (DUPLICATE_SEQUENCE_NUMBER)
 *   split            more than one record, and too large for the topic: sent again in halves
 *   retry            sent again after a back-off
 *   renumber         the leader misses numbers or has forgotten the producer: its partition begins
 *                    at 0 under the next epoch, and the batch is sent again
 *   failed           for good
 */
import { isRetriable, type ErrorName } from "@naru/protocol";
import type { PartitionSequences } from "./partition-sequences.ts";
import type { ProducerBatch } from "./producer-batch.ts";

export type ProduceOutcome = "written" | "split" | "retry" | "renumber" | "failed";

export interface ProduceVerdict {
  readonly error: ErrorName;
  /** Of the partition, as the response says; -1 when it does not. */
  readonly logStartOffset: number;
  /** Whether `retries` and `delivery.timeout.ms` allow another attempt. */
  readonly mayRetry: boolean;
  readonly isTransactional: boolean;
  readonly splitRejectedBatches?: boolean;
}

/** Whether a batch exceeds the topic's `max.message.bytes` or `segment.bytes`. */
export function isTooLarge(error: ErrorName): boolean {
  return error === "MESSAGE_TOO_LARGE" || error === "RECORD_LIST_TOO_LARGE";
}

export function outcomeOf(
  batch: ProducerBatch,
  sequences: PartitionSequences,
  verdict: ProduceVerdict,
): ProduceOutcome {
  const { error, mayRetry } = verdict;
  if (error === "NONE" || error === "DUPLICATE_SEQUENCE_NUMBER") return "written";
  if (helpsToSplit(batch, verdict) && batch.splitIndex > 0) return "split";
  if (!mayRetry) return "failed";
  if (error === "UNKNOWN_PRODUCER_ID") return ofForgottenProducer(batch, verdict);
  if (error === "OUT_OF_ORDER_SEQUENCE_NUMBER") return ofGap(batch, sequences, verdict);
  return isRetriable(error) ? "retry" : "failed";
}

function helpsToSplit({ terms }: ProducerBatch, verdict: ProduceVerdict): boolean {
  const { error, splitRejectedBatches } = verdict;
  // An invalid record must not fail another write that only shares its batch.
  const isolates = terms !== undefined || splitRejectedBatches === true;
  const isInvalid = error === "INVALID_RECORD" || error === "INVALID_TIMESTAMP";
  return isTooLarge(error) || (isolates && isInvalid);
}

/** The leader knows nothing of this producer: retention took its last records, or worse. */
function ofForgottenProducer(
  batch: ProducerBatch,
  { logStartOffset, isTransactional }: ProduceVerdict,
): ProduceOutcome {
  // The partition moved while the response was made, or the batch had its old number.
  if (logStartOffset === -1 || batch.isRenumbered) return "retry";
  return isTransactional ? "failed" : "renumber";
}

/** The leader expected another number. */
function ofGap(
  batch: ProducerBatch,
  sequences: PartitionSequences,
  { isTransactional }: ProduceVerdict,
): ProduceOutcome {
  const isNext = sequences.isNext(batch);
  // An earlier batch has failed, and this one comes too early or had its old number.
  if (!sequences.isUnresolved && (batch.isRenumbered || !isNext)) return "retry";
  if (isTransactional) return "failed";
  return !sequences.isUnresolved || isNext ? "renumber" : "retry";
}

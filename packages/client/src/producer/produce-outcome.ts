/**
 * The action to take for one batch after a Produce response. The rules match Kafka's producer.
 *
 *   written    complete the batch, also if it was a duplicate (DUPLICATE_SEQUENCE_NUMBER)
 *   split      resend it in halves, because it is too large or has an invalid record
 *   retry      resend it after a backoff
 *   renumber   the leader has a sequence gap or has lost the producer's state: restart the
 *              partition at sequence 0 under the next epoch, and resend the batch
 *   failed     fail it permanently
 */
import { isRetriable, type ErrorName } from "@naru/protocol";
import type { PartitionSequences } from "./partition-sequences.ts";
import type { ProducerBatch } from "./producer-batch.ts";

export type ProduceOutcome = "written" | "split" | "retry" | "renumber" | "failed";

/** The response for one batch, and the producer's settings that affect its outcome. */
export interface OutcomeContext {
  readonly error: ErrorName;
  /** The partition's log start offset from the response, or -1 if it has none. */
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
  context: OutcomeContext,
): ProduceOutcome {
  const { error, mayRetry } = context;
  if (error === "NONE" || error === "DUPLICATE_SEQUENCE_NUMBER") return "written";
  if (shouldSplit(batch, context) && batch.splitIndex > 0) return "split";
  if (!mayRetry) return "failed";

  if (error === "UNKNOWN_PRODUCER_ID") return outcomeOfUnknownProducer(batch, context);
  if (error === "OUT_OF_ORDER_SEQUENCE_NUMBER")
    return outcomeOfSequenceGap(batch, sequences, context);
  return isRetriable(error) ? "retry" : "failed";
}

function shouldSplit({ writeSettings }: ProducerBatch, context: OutcomeContext): boolean {
  const { error, splitRejectedBatches } = context;
  // An invalid record must not fail other writes that share its batch.
  const isolatesInvalid = writeSettings !== undefined || splitRejectedBatches === true;
  const isInvalid = error === "INVALID_RECORD" || error === "INVALID_TIMESTAMP";
  return isTooLarge(error) || (isolatesInvalid && isInvalid);
}

/**
 * Handles UNKNOWN_PRODUCER_ID: the leader has no state for this producer, usually because retention
 * deleted its last records.
 */
function outcomeOfUnknownProducer(
  batch: ProducerBatch,
  { logStartOffset, isTransactional }: OutcomeContext,
): ProduceOutcome {
  // The partition moved while the response was built, or the error is for the batch's old sequence.
  if (logStartOffset === -1 || batch.hasResetSequence) return "retry";

  // A transaction may continue only if its earlier records were deleted, and not lost.
  const { lastOffset = Number.POSITIVE_INFINITY } = batch.queue;
  return !isTransactional || lastOffset < logStartOffset ? "renumber" : "failed";
}

/** Handles OUT_OF_ORDER_SEQUENCE_NUMBER. */
function outcomeOfSequenceGap(
  batch: ProducerBatch,
  sequences: PartitionSequences,
  { isTransactional }: OutcomeContext,
): ProduceOutcome {
  const isNext = sequences.isNext(batch);
  // An earlier batch has failed, so this one arrived too early or with its old sequence.
  if (!sequences.isUnresolved && (batch.hasResetSequence || !isNext)) return "retry";
  if (isTransactional) return "failed";
  if (!isNext) return "retry";

  // A leader recognizes only a whole batch as a duplicate. It rejects the halves of a batch that it
  // has written with this error, and would store them again under a new epoch.
  return batch.isSplitBatch && batch.mayHaveBeenWritten ? "failed" : "renumber";
}

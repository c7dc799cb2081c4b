import { findRecordErrors, NO_TIMESTAMP } from "@naru/protocol";
import type { BatchVerdict, RecordBatch, RecordErrors, RecordRules } from "@naru/protocol";

/**
 * Returns the records of a well-formed batch that violate the topic's rules. The records are
 * decoded only if the batch's timestamps or a missing key indicate a violation.
 */
export function checkRecords(
  batch: RecordBatch,
  verdict: BatchVerdict,
  rules: RecordRules,
  decompressed?: Uint8Array,
): RecordErrors | undefined {
  const hasBadKey = verdict.hasNullKey && rules.requiresKeys;
  const hasAppendTimes = batch.timestampType === "LogAppendTime";
  if (timestampsAreInRange(verdict, rules) && !hasBadKey && !hasAppendTimes) return undefined;
  return findRecordErrors(batch, rules, decompressed);
}

function timestampsAreInRange(
  { minTimestamp, maxTimestamp }: BatchVerdict,
  { timestampType, nowMs, beforeMaxMs, afterMaxMs }: RecordRules,
): boolean {
  if (timestampType === "LogAppendTime") return true;
  const isEarly = minTimestamp !== NO_TIMESTAMP && minTimestamp < nowMs - beforeMaxMs;
  const isLate = maxTimestamp !== NO_TIMESTAMP && maxTimestamp > nowMs + afterMaxMs;
  return !isEarly && !isLate;
}

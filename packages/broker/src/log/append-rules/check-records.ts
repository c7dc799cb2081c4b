import { findRecordErrors, NO_TIMESTAMP } from "@naru/protocol";
import type { BatchVerdict, RecordBatch, RecordErrors, RecordRules } from "@naru/protocol";

/**
 * The records that break a topic's rules, in a batch that is itself valid. The records are read
 * only when the batch's timestamps or a missing key show that one is bad.
 */
export function checkRecords(
  batch: RecordBatch,
  verdict: BatchVerdict,
  rules: RecordRules,
  opened?: Uint8Array,
): RecordErrors | undefined {
  const hasBadKey = verdict.hasNullKey && rules.requiresKeys;
  const hasAppendTimes = batch.timestampType === "LogAppendTime";
  if (timestampsAreInRange(verdict, rules) && !hasBadKey && !hasAppendTimes) return undefined;
  return findRecordErrors(batch, rules, opened);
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

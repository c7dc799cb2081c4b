import type { Position } from "../state/position.ts";

export interface Age {
  readonly ms: number;
  /** Whether `ms` is only a lower bound. */
  readonly isLowerBound: boolean;
}

/** Returns the offset of the oldest unconsumed record that is still in the log. */
export function oldestUnreadOffset(position: Position): number {
  const { consumedOffset, shareFinishedOffset, probe, log } = position;
  const from = Math.max(shareFinishedOffset ?? consumedOffset ?? 0, log.startOffset);
  return probe !== undefined && probe.offset <= from ? Math.max(from, probe.recordOffset) : from;
}

/** Returns how long the oldest unconsumed record has waited. A retry waits from its due time. */
export function timeLag(position: Position, nowMs: number): Age {
  const { log, probe } = position;
  const age = recordAge(position, nowMs);
  const { backoffMs = 0 } = log.topic;
  if (backoffMs === 0) return age;

  // Until the record is fetched, assume the backoff of the topic's last fetched record.
  const isFetched = probe?.recordOffset === oldestUnreadOffset(position);
  const dueMs = isFetched ? (probe.dueMs ?? 0) : nowMs - age.ms + backoffMs;
  return { ...age, ms: Math.min(age.ms, ageMs(dueMs, nowMs)) };
}

/**
 * Returns the age of the oldest unconsumed record. Uses the monitor's own observations, then the
 * record's timestamp, then a known lower bound.
 */
export function recordAge(position: Position, nowMs: number): Age {
  const { log, probe } = position;
  const offset = oldestUnreadOffset(position);
  if (offset >= (log.endOffset ?? 0)) return { ms: 0, isLowerBound: false };
  const arrivalMs = log.ends.arrivalMs(offset);
  if (arrivalMs !== undefined) return { ms: ageMs(arrivalMs, nowMs), isLowerBound: false };
  // The record existed at the first observation, even if its timestamp is later.
  const seenMs = log.ends.sinceMs ?? nowMs;
  const timestampMs = probe?.recordOffset === offset ? (probe.timestampMs ?? -1) : -1;
  if (timestampMs >= 0)
    return { ms: ageMs(Math.min(timestampMs, seenMs), nowMs), isLowerBound: false };
  return { ms: ageMs(writtenBeforeMs(position, offset) ?? seenMs, nowMs), isLowerBound: true };
}

function writtenBeforeMs({ log, probe }: Position, offset: number): number | undefined {
  // Age marks come from timestamp lookups, so they do not apply to records without a timestamp.
  if (probe?.timestampMs === -1) return undefined;
  return log.marks.findLast((mark) => offset < mark.offset)?.timeMs;
}

function ageMs(timeMs: number, nowMs: number): number {
  return Math.max(0, Math.round(nowMs - timeMs));
}

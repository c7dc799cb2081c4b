import type { Position, Probe } from "../state/position.ts";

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

/**
 * Returns how long the oldest unconsumed record has waited. A retry, and a record that a listener
 * delays or holds, waits from its due time.
 */
export function timeLag(position: Position, nowMs: number): Age {
  const age = recordAge(position, nowMs);
  if (!hasDueTimes(position)) return age;
  return { ...age, ms: overdueMs(position, age.ms, nowMs) };
}

/** Whether the position's records may be due later than they arrive. */
export function hasDueTimes({ log, wait }: Position): boolean {
  return wait !== undefined || (log.topic.backoffMs ?? 0) > 0;
}

/** Returns the part of the oldest record's age that no backoff, delay or hold explains. */
export function overdueMs(position: Position, recordAgeMs: number, nowMs: number): number {
  const { wait } = position;
  const arrivalMs = nowMs - recordAgeMs;
  const dueMs = Math.max(retryDueMs(position, arrivalMs), delayedUntilMs(position, arrivalMs));
  const sinceDueMs = Math.min(recordAgeMs, ageMs(dueMs, nowMs));
  return wait?.dueMs ? Math.min(sinceDueMs, ageMs(wait.dueMs, nowMs) + wait.lateMs) : sinceDueMs;
}

/** Returns the time until a listener's delay and hold of the oldest record end, or 0. */
export function dueInMs(position: Position, nowMs: number): number {
  if (position.wait === undefined) return 0;

  const arrivalMs = nowMs - recordAge(position, nowMs).ms;
  const dueMs = Math.max(delayedUntilMs(position, arrivalMs), position.heldUntilMs);
  return Math.max(0, Math.round(dueMs - nowMs));
}

function retryDueMs(position: Position, arrivalMs: number): number {
  const { backoffMs = 0 } = position.log.topic;
  if (backoffMs === 0) return 0;

  // Until the record is fetched, assume the backoff of the topic's last fetched record.
  const probe = probeOfOldest(position);
  return probe === undefined ? arrivalMs + backoffMs : (probe.dueMs ?? 0);
}

/** A delay counts from the timestamp, so a record with an old event time is due on arrival. */
function delayedUntilMs(position: Position, arrivalMs: number): number {
  const delayMs = position.wait?.delayMs ?? 0;
  if (delayMs === 0) return 0;

  const timestampMs = probeOfOldest(position)?.timestampMaxMs ?? -1;
  return (timestampMs < 0 ? arrivalMs : Math.min(arrivalMs, timestampMs)) + delayMs;
}

function probeOfOldest(position: Position): Probe | undefined {
  const { probe } = position;
  return probe?.recordOffset === oldestUnreadOffset(position) ? probe : undefined;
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

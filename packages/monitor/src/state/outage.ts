import type { GroupSummary, OutageHealth } from "../findings.ts";

/** Lower is worse. The ranks are stored with the sent alerts. */
export const outageRanks: Readonly<Record<OutageHealth, number>> = {
  losing: 0,
  down: 1,
  stalled: 2,
  unknown: 2,
  behind: 3,
};

/** The timer of a group with a late or unreadable partition. It is stored as JSON. */
export interface Outage {
  sinceMs: number;
  updatedMs: number;
  /** How long the timer has run. */
  lateMs: number;
  /** The part of `lateMs` in which a partition made no progress or was unreadable. */
  stoppedMs: number;
  /** The lowest number of unconsumed records so far. */
  lowestUnread: number;
  /** When `lowestUnread` last fell, or 0. */
  improvedMs: number;
  unreadableSinceMs?: number | undefined;
  /** Undefined while the timer is paused. */
  pending?: PendingAlert | undefined;
  /** The worst health state for which an alert became due. */
  alertedAs?: OutageHealth | undefined;
}

/** The alert that is due at `dueMs` if the group's state does not change. */
export interface PendingAlert {
  readonly health: OutageHealth;
  readonly isStopped: boolean;
  readonly hasLostRecords: boolean;
  readonly healthSinceMs: number;
  readonly dueMs: number;
}

export function newOutage(summary: GroupSummary, nowMs: number): Outage {
  const lowestUnread = summary.unread ?? 0;
  return { sinceMs: nowMs, updatedMs: nowMs, lateMs: 0, stoppedMs: 0, lowestUnread, improvedMs: 0 };
}

export function worseOutageHealth(a: OutageHealth, b: OutageHealth): OutageHealth {
  return outageRanks[b] < outageRanks[a] ? b : a;
}

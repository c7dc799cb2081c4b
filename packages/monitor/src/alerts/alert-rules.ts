/**
 * Decides when to send alerts. An alert fires when an unhealthy state persists:
 *
 *   (no alert) ── persists ──> began ── a worse state persists ──> worse
 *                                │ ── four hours ──> reminder, once
 *                                └── ok again, abandoned or deleted ──> over
 *
 * Only the result of the latest poll starts or resolves an alert. Stale data and `unknown` never
 * do.
 */
import { healths, isTrouble, type GroupSummary } from "../findings.ts";
import { HOUR_MS, MINUTE_MS } from "../time-units.ts";
import { isLongLived, type Life } from "../state/group-state.ts";

/** How long a health state, or a worse one, must persist before an alert fires. */
const pendingMs = {
  losing: 10 * MINUTE_MS,
  down: 5 * MINUTE_MS,
  stalled: 5 * MINUTE_MS,
  behind: 10 * MINUTE_MS,
} as const;
type UnhealthyState = keyof typeof pendingMs;
const UNREACHABLE_PENDING_MS = 2 * MINUTE_MS;
const REMINDER_AFTER_MS = 4 * HOUR_MS;
/** Alerts that are due within this time are batched. Also the minimum time between messages. */
const BATCH_WINDOW_MS = MINUTE_MS;
/** Lost records rank as more severe than any health state. */
const LOST_RANK = -1;

export interface Alert {
  readonly change: "began" | "worse" | "reminder" | "over";
  /** Null for an alert about an unreachable cluster. */
  readonly groupId: string | null;
  /** When the problem began. */
  readonly sinceMs: number;
  /** Undefined for a cluster alert, and for a group that no longer exists. */
  readonly summary: GroupSummary | undefined;
}

/** An unresolved alert. It is stored as JSON, so that it is not sent again after a restart. */
export interface SentAlert {
  readonly sinceMs: number;
  /** The rank of the worst health state that was reported. Lower is worse. */
  readonly rank: number;
  /** When to send the reminder. Null once it is sent. */
  readonly remindMs: number | null;
}

export interface AlertedGroup {
  readonly summary: GroupSummary;
  readonly life: Life | undefined;
}

/** The groups that a poll found, and whether the list is complete. Undefined if the poll failed. */
export type PollResult =
  | {
      readonly groups: readonly AlertedGroup[];
      readonly isComplete: boolean;
      /** Groups beyond the group limit. They still exist, so their alerts do not resolve. */
      readonly skipped?: ReadonlyMap<string, unknown>;
    }
  | undefined;

interface Candidate extends Alert {
  readonly dueMs: number;
  readonly rank: number;
}

export class AlertRules {
  readonly sent = new Map<string | null, SentAlert>();
  /**
   * For each group and health state, since when the group has been in that state or a worse one.
   */
  #since = new Map<string, Partial<Record<UnhealthyState, number>>>();
  #unreachableSinceMs: number | undefined;
  #quietUntilMs = 0;
  #lossQuietUntilMs = 0;

  /** Returns the alerts to send now, as one message. */
  review(result: PollResult, nowMs: number): Alert[] {
    const candidates = [
      ...this.#reviewCluster(result, nowMs),
      ...this.#reviewGroups(result, nowMs),
    ];
    const isLoss = candidates.some(
      ({ rank, change }) => rank === LOST_RANK && (change === "began" || change === "worse"),
    );
    if (nowMs < (isLoss ? this.#lossQuietUntilMs : this.#quietUntilMs)) return [];
    if (!candidates.some(({ dueMs }) => dueMs <= nowMs)) return [];
    this.#quietUntilMs = nowMs + BATCH_WINDOW_MS;
    if (isLoss) this.#lossQuietUntilMs = this.#quietUntilMs;
    const due = candidates
      .filter(({ dueMs }) => dueMs <= nowMs + BATCH_WINDOW_MS)
      .sort((a, b) => a.rank - b.rank);
    return due.map(({ change, groupId, sinceMs, summary, rank }) => {
      if (change === "over") this.sent.delete(groupId);
      else
        this.sent.set(groupId, {
          sinceMs,
          rank,
          remindMs: change === "reminder" ? null : nowMs + REMINDER_AFTER_MS,
        });
      return { change, groupId, sinceMs, summary };
    });
  }

  #reviewCluster(result: PollResult, nowMs: number): Candidate[] {
    const subject = { groupId: null, summary: undefined };
    if (result !== undefined) {
      this.#unreachableSinceMs = undefined;
      return this.#resolve(subject);
    }
    const sinceMs = (this.#unreachableSinceMs ??= nowMs);
    return this.#fire({ ...subject, sinceMs, rank: 0, dueMs: sinceMs + UNREACHABLE_PENDING_MS });
  }

  #reviewGroups(result: PollResult, nowMs: number): Candidate[] {
    if (result === undefined) {
      // One failed poll must not reset the timers, or a flaky network would suppress all alerts.
      if (nowMs - this.#unreachableSinceMs! >= UNREACHABLE_PENDING_MS) this.#since.clear();
      return [];
    }
    const before = this.#since;
    this.#since = new Map();
    const candidates = result.groups.flatMap((group) =>
      this.#reviewGroup(group, before.get(group.summary.groupId) ?? {}, nowMs),
    );
    if (!result.isComplete) return candidates;
    const present = new Set(result.groups.map(({ summary }) => summary.groupId));
    const gone = [...this.sent.keys()].filter(
      (groupId) => groupId !== null && !present.has(groupId) && !result.skipped?.has(groupId),
    );
    return [
      ...candidates,
      ...gone.flatMap((groupId) => this.#resolve({ groupId, summary: undefined })),
    ];
  }

  #reviewGroup(
    { summary, life }: AlertedGroup,
    before: Partial<Record<UnhealthyState, number>>,
    nowMs: number,
  ): Candidate[] {
    const { groupId, health } = summary;
    if (health === "ok" || health === "abandoned") return this.#resolve({ groupId, summary });
    if (health === "unknown") this.#since.set(groupId, before);
    if (!isTrouble(health) || !(this.sent.has(groupId) || mayAlert(health, life))) return [];
    const rank = healths.indexOf(health);
    const held = healths.slice(rank).filter(isTrouble);
    const since = Object.fromEntries(held.map((each) => [each, before[each] ?? nowMs]));
    this.#since.set(groupId, since);
    const subject = { groupId, summary, sinceMs: since["behind"]! };
    if (summary.cause.kind === "recordsLost")
      return this.#fire({ ...subject, rank: LOST_RANK, dueMs: nowMs });
    // A stalled or down group keeps its shorter delay when it is also at risk of losing records.
    const waitMs = standsStill(summary, life) ? pendingMs.stalled : pendingMs[health];
    // Each health state has its own pending period. The due time is capped, so that going from
    // `behind` to a worse state does not postpone the group's first alert.
    const latestMs = this.sent.has(groupId) ? Infinity : subject.sinceMs + pendingMs.behind;
    return this.#fire({ ...subject, rank, dueMs: Math.min(since[health]! + waitMs, latestMs) });
  }

  #fire(candidate: Omit<Candidate, "change">): Candidate[] {
    const sent = this.sent.get(candidate.groupId);
    if (sent === undefined) return [{ ...candidate, change: "began" }];
    const { sinceMs, rank, remindMs } = sent;
    if (candidate.rank < rank) return [{ ...candidate, sinceMs, change: "worse" }];
    return remindMs === null
      ? []
      : [{ ...candidate, sinceMs, rank, change: "reminder", dueMs: remindMs }];
  }

  #resolve(subject: Pick<Alert, "groupId" | "summary">): Candidate[] {
    const sent = this.sent.get(subject.groupId);
    return sent === undefined
      ? []
      : [{ ...subject, sinceMs: sent.sinceMs, rank: healths.length, change: "over", dueMs: 0 }];
  }
}

function mayAlert(health: UnhealthyState, life: Life | undefined): boolean {
  return life !== undefined && (health !== "down" || isLongLived(life));
}

/** Whether a group is `losing` because it is stalled or down. */
function standsStill({ health, cause }: GroupSummary, life: Life | undefined): boolean {
  if (health !== "losing") return false;
  const isDown = cause.kind === "noMembers" || cause.kind === "unassigned";
  return cause.kind === "standsStill" || (isDown && mayAlert("down", life));
}

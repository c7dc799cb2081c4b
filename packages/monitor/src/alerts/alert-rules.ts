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
const lastsMs = {
  losing: 10 * MINUTE_MS,
  down: 5 * MINUTE_MS,
  stalled: 5 * MINUTE_MS,
  behind: 10 * MINUTE_MS,
} as const;
type Trouble = keyof typeof lastsMs;
const SILENCE_LASTS_MS = 2 * MINUTE_MS;
const REMINDER_AFTER_MS = 4 * HOUR_MS;
/** Alerts that are due within this time are batched. Also the minimum time between messages. */
const TOGETHER_MS = MINUTE_MS;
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
export interface Told {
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
export type Sighting =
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
  readonly told = new Map<string | null, Told>();
  /**
   * For each group and health state, since when the group has been in that state or a worse one.
   */
  #since = new Map<string, Partial<Record<Trouble, number>>>();
  #silentSinceMs: number | undefined;
  #quietUntilMs = 0;
  #lossQuietUntilMs = 0;

  /** Returns the alerts to send now, as one message. */
  review(sighting: Sighting, nowMs: number): Alert[] {
    const candidates = [...this.#ofCluster(sighting, nowMs), ...this.#ofGroups(sighting, nowMs)];
    const isLoss = candidates.some(
      ({ rank, change }) => rank === LOST_RANK && (change === "began" || change === "worse"),
    );
    if (nowMs < (isLoss ? this.#lossQuietUntilMs : this.#quietUntilMs)) return [];
    if (!candidates.some(({ dueMs }) => dueMs <= nowMs)) return [];
    this.#quietUntilMs = nowMs + TOGETHER_MS;
    if (isLoss) this.#lossQuietUntilMs = this.#quietUntilMs;
    const due = candidates
      .filter(({ dueMs }) => dueMs <= nowMs + TOGETHER_MS)
      .sort((a, b) => a.rank - b.rank);
    return due.map(({ change, groupId, sinceMs, summary, rank }) => {
      if (change === "over") this.told.delete(groupId);
      else
        this.told.set(groupId, {
          sinceMs,
          rank,
          remindMs: change === "reminder" ? null : nowMs + REMINDER_AFTER_MS,
        });
      return { change, groupId, sinceMs, summary };
    });
  }

  #ofCluster(sighting: Sighting, nowMs: number): Candidate[] {
    const subject = { groupId: null, summary: undefined };
    if (sighting !== undefined) {
      this.#silentSinceMs = undefined;
      return this.#over(subject);
    }
    const sinceMs = (this.#silentSinceMs ??= nowMs);
    return this.#lasting({ ...subject, sinceMs, rank: 0, dueMs: sinceMs + SILENCE_LASTS_MS });
  }

  #ofGroups(sighting: Sighting, nowMs: number): Candidate[] {
    if (sighting === undefined) {
      // One failed poll must not reset the timers, or a flaky network would suppress all alerts.
      if (nowMs - this.#silentSinceMs! >= SILENCE_LASTS_MS) this.#since.clear();
      return [];
    }
    const before = this.#since;
    this.#since = new Map();
    const candidates = sighting.groups.flatMap((group) =>
      this.#ofGroup(group, before.get(group.summary.groupId) ?? {}, nowMs),
    );
    if (!sighting.isComplete) return candidates;
    const present = new Set(sighting.groups.map(({ summary }) => summary.groupId));
    const gone = [...this.told.keys()].filter(
      (groupId) => groupId !== null && !present.has(groupId) && !sighting.skipped?.has(groupId),
    );
    return [
      ...candidates,
      ...gone.flatMap((groupId) => this.#over({ groupId, summary: undefined })),
    ];
  }

  #ofGroup(
    { summary, life }: AlertedGroup,
    before: Partial<Record<Trouble, number>>,
    nowMs: number,
  ): Candidate[] {
    const { groupId, health } = summary;
    if (health === "ok" || health === "abandoned") return this.#over({ groupId, summary });
    if (health === "unknown") this.#since.set(groupId, before);
    if (!isTrouble(health) || !(this.told.has(groupId) || mayAlert(health, life))) return [];
    const rank = healths.indexOf(health);
    const held = healths.slice(rank).filter(isTrouble);
    const since = Object.fromEntries(held.map((each) => [each, before[each] ?? nowMs]));
    this.#since.set(groupId, since);
    const subject = { groupId, summary, sinceMs: since["behind"]! };
    if (summary.cause.kind === "recordsLost")
      return this.#lasting({ ...subject, rank: LOST_RANK, dueMs: nowMs });
    // A stalled or down group keeps its shorter delay when it is also at risk of losing records.
    const waitMs = standsStill(summary, life) ? lastsMs.stalled : lastsMs[health];
    // A worse health state has its own delay, which must not postpone the first alert.
    const latestMs = this.told.has(groupId) ? Infinity : subject.sinceMs + lastsMs.behind;
    return this.#lasting({ ...subject, rank, dueMs: Math.min(since[health]! + waitMs, latestMs) });
  }

  #lasting(trouble: Omit<Candidate, "change">): Candidate[] {
    const told = this.told.get(trouble.groupId);
    if (told === undefined) return [{ ...trouble, change: "began" }];
    const { sinceMs, rank, remindMs } = told;
    if (trouble.rank < rank) return [{ ...trouble, sinceMs, change: "worse" }];
    return remindMs === null
      ? []
      : [{ ...trouble, sinceMs, rank, change: "reminder", dueMs: remindMs }];
  }

  #over(subject: Pick<Alert, "groupId" | "summary">): Candidate[] {
    const told = this.told.get(subject.groupId);
    return told === undefined
      ? []
      : [{ ...subject, sinceMs: told.sinceMs, rank: healths.length, change: "over", dueMs: 0 }];
  }
}

function mayAlert(health: Trouble, life: Life | undefined): boolean {
  return life !== undefined && (health !== "down" || isLongLived(life));
}

/** Whether a group is `losing` because it is stalled or down. */
function standsStill({ health, cause }: GroupSummary, life: Life | undefined): boolean {
  if (health !== "losing") return false;
  return cause.kind === "standsStill" || (cause.kind === "noMembers" && mayAlert("down", life));
}

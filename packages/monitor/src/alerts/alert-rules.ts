/**
 * When somebody is told. An alert is a health that lasts:
 *
 *   (nothing told) ── lasts ──> began ── a worse one lasts ──> worse
 *                                 │ ── four hours ──> reminder, once
 *                                 └── ok again, abandoned or deleted ──> over
 *
 * Only what a look has just found begins or ends an alert: never old data, and never `unknown`.
 */
import { healths, isTrouble, type GroupSummary } from "../findings.ts";
import { HOUR_MS, MINUTE_MS } from "../time-units.ts";
import { isLongLived, type Life } from "../state/group-state.ts";

/** How long a health, or a worse one, must last. */
const lastsMs = {
  losing: 10 * MINUTE_MS,
  down: 5 * MINUTE_MS,
  stalled: 5 * MINUTE_MS,
  behind: 10 * MINUTE_MS,
} as const;
type Trouble = keyof typeof lastsMs;
const SILENCE_LASTS_MS = 2 * MINUTE_MS;
const REMINDER_AFTER_MS = 4 * HOUR_MS;
/** Alerts that are due within this time come in one message, and messages are so far apart. */
const TOGETHER_MS = MINUTE_MS;
/** Records that are gone rank before every health. */
const LOST_RANK = -1;

export interface Alert {
  readonly change: "began" | "worse" | "reminder" | "over";
  /** null for the cluster itself, which does not answer. */
  readonly groupId: string | null;
  /** When the trouble began. */
  readonly sinceMs: number;
  /** undefined for the cluster, and for a group that is gone. */
  readonly summary: GroupSummary | undefined;
}

/** An alert that is not over. It survives JSON, so that a restart repeats nothing. */
export interface Told {
  readonly sinceMs: number;
  /** Of the worst health that was told; lower is worse. */
  readonly rank: number;
  /** When to remind; null once that is done. */
  readonly remindMs: number | null;
}

export interface AlertedGroup {
  readonly summary: GroupSummary;
  readonly life: Life | undefined;
}

/** The groups that a look found, and whether they are all; undefined when no broker answered. */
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
  /** By group: since when it has had each health or a worse one. */
  #since = new Map<string, Partial<Record<Trouble, number>>>();
  #silentSinceMs: number | undefined;
  #quietUntilMs = 0;
  #lossQuietUntilMs = 0;

  /** The alerts to send now, in one message. */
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
      // One failed look must not start the wait anew, or a flaky network hides all trouble.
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
    // A standstill is not told later because it also threatens a loss.
    const waitMs = standsStill(summary, life) ? lastsMs.stalled : lastsMs[health];
    // A worse health has a wait of its own, which must not put off the first alert.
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

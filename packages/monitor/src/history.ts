import type { GroupSummary, LagHistory, Notice } from "./findings.ts";
import type { Progress } from "./rules/evaluate-group.ts";
import type { GroupState } from "./state/group-state.ts";

/** One poll's sample for a group or one of its topics. */
export interface HistoryRow {
  readonly groupId: string;
  /** Empty for the whole group. */
  readonly topic: string;
  readonly lag: number;
  readonly waitingMs: number;
  readonly members: number;
  /**
   * Counted over `spanMs`, the time since the previous poll. The same applies to `recordsOut` and
   * `rebalances`.
   */
  readonly recordsIn: number;
  readonly recordsOut: number;
  readonly rebalances: number;
  readonly spanMs: number;
}

/** Selects a part of a group's lag history. */
export interface HistoryQuery {
  /** Limits the history to one topic. Default: the total of all topics. */
  readonly topic?: string | undefined;
  /**
   * Length of the time range, ending now. Points have the finest resolution retained for that
   * range.
   */
  readonly spanMs: number;
}

/** Persistent storage for samples. Methods report failures as notices and never throw. */
export interface History {
  readonly notices: readonly Notice[];
  add(timeMs: number, rows: readonly HistoryRow[]): void;
  /** Deletes some expired or excess data. Returns whether more remains to be deleted. */
  trim(nowMs: number): boolean;
  read(groupId: string, query: HistoryQuery, nowMs: number): LagHistory;
  /** Returns a value stored by `keep`, possibly in an earlier run. */
  kept(name: string): string | undefined;
  keep(name: string, text: string): void;
  close(): void;
}

/**
 * Returns the rows for a group and each of its topics. Rows with partly unknown lag are omitted.
 */
export function historyRows(
  summary: GroupSummary,
  progress: Progress,
  sinceLastPoll: { spanMs: number; rebalances: number },
  positions: GroupState["positions"],
): HistoryRow[] {
  const { groupId, memberCount: members } = summary;
  return [{ ...summary, topic: "" }, ...summary.topics].flatMap(
    ({ topic, health, lag, waitingMs }) => {
      if (lag === null || (health === "unknown" && hasUnknownLag(positions, topic))) return [];

      const sums = topic === "" ? [...progress.values()] : [progress.get(topic) ?? []].flat();
      return {
        groupId,
        topic,
        lag,
        waitingMs: waitingMs ?? 0,
        members,
        recordsIn: sums.reduce((all, each) => all + each.in, 0),
        recordsOut: sums.reduce((all, each) => all + each.out, 0),
        rebalances: sinceLastPoll.rebalances,
        spanMs: sums.length === 0 ? 0 : sinceLastPoll.spanMs,
      };
    },
  );
}

/** A partition below `min.insync.replicas` has an unknown health, but a known lag. */
function hasUnknownLag(positions: GroupState["positions"], topic: string): boolean {
  return [...positions.values()]
    .filter(({ isForgotten, found }) => !isForgotten && (topic === "" || found.topic === topic))
    .some(({ found }) => found.committedOffset !== null && found.lag === null);
}

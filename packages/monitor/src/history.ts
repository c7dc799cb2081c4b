import type { GroupSummary, LagHistory, Notice } from "./findings.ts";
import type { Progress } from "./rules/judge-group.ts";

/** A group, or one topic of it, at one look. */
export interface HistoryRow {
  readonly groupId: string;
  /** Empty for the whole group. */
  readonly topic: string;
  readonly lag: number;
  readonly waitingMs: number;
  readonly members: number;
  /** Within `spanMs`, the time since the look before, like `recordsOut` and `rebalances`. */
  readonly recordsIn: number;
  readonly recordsOut: number;
  readonly rebalances: number;
  readonly spanMs: number;
}

export interface HistoryQuery {
  /** One topic of the group. Default: all together. */
  readonly topic?: string | undefined;
  /** How far back from now. The points are as fine as they are kept for so long. */
  readonly spanMs: number;
}

/** Where findings outlive the monitor. No method throws: trouble becomes a notice. */
export interface History {
  readonly notices: readonly Notice[];
  add(timeMs: number, rows: readonly HistoryRow[]): void;
  /** Drops some of what is too old or too much; returns whether there is more to drop. */
  trim(nowMs: number): boolean;
  read(groupId: string, query: HistoryQuery, nowMs: number): LagHistory;
  /** A text that `keep` has left, also in an earlier run. */
  kept(name: string): string | undefined;
  keep(name: string, text: string): void;
  close(): void;
}

/** The rows of a group and of each of its topics. A lag that is not wholly known leaves a gap. */
export function historyRows(
  summary: GroupSummary,
  progress: Progress,
  since: { spanMs: number; rebalances: number },
): HistoryRow[] {
  const { groupId, memberCount: members } = summary;
  return [{ ...summary, topic: "" }, ...summary.topics].flatMap(
    ({ topic, health, lag, waitingMs }) => {
      if (lag === null || health === "unknown") return [];
      const sums = topic === "" ? [...progress.values()] : [progress.get(topic) ?? []].flat();
      return {
        groupId,
        topic,
        lag,
        waitingMs: waitingMs ?? 0,
        members,
        recordsIn: sums.reduce((all, each) => all + each.in, 0),
        recordsOut: sums.reduce((all, each) => all + each.out, 0),
        rebalances: since.rebalances,
        spanMs: sums.length === 0 ? 0 : since.spanMs,
      };
    },
  );
}

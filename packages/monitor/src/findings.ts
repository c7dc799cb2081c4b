// What the monitor finds, as plain data. It survives JSON: a figure that is not known is null.

/** The words for how a partition or a group does, worst first. docs/guides/lag.md has each. */
export const healths = [
  "losing",
  "down",
  "stalled",
  "behind",
  "unknown",
  "catchingUp",
  "ok",
  "abandoned",
] as const;
export type Health = (typeof healths)[number];

/** The figures that a partition, a topic of a group and a whole group have alike. */
export interface LagFigures {
  readonly health: Health;
  /**
   * End offset minus committed offset, as Kafka's tool counts; null without a commit or an answer.
   */
  readonly lag: number | null;
  /** The lag that counts for health: from the first readable record on, in topics still read. */
  readonly unread: number | null;
  /** How long the oldest unread record has lain there. */
  readonly waitingMs: number | null;
  /** True while only a lower bound of `waitingMs` is known. */
  readonly isWaitingLonger: boolean;
  /** Offsets that arrive and that are committed, over about ten minutes; null at the first look. */
  readonly recordsPerSecond: { readonly in: number; readonly out: number } | null;
  /** When the lag is gone at these rates; null when it does not shrink. */
  readonly caughtUpInMs: number | null;
  /** When retention can delete the first unread record; null unless it is late and in danger. */
  readonly firstLossInMs: number | null;
}

/** One partition as one group reads it. */
export interface PartitionLag extends LagFigures {
  readonly topic: string;
  readonly partition: number;
  readonly committedOffset: number | null;
  /** The high watermark. */
  readonly endOffset: number | null;
  /** Who holds the partition; null without members and during a rebalance. */
  readonly member: Member | null;
}

export interface Member {
  readonly memberId: string;
  readonly clientId: string;
  /** As Kafka has it: `/10.0.0.7`. */
  readonly host: string;
}

/** All partitions of one topic as one group reads them. */
export interface TopicLag extends LagFigures {
  readonly topic: string;
}

/** A group without its partitions: sums of records, the longest waiting time, the worst health. */
export interface GroupSummary extends LagFigures {
  readonly groupId: string;
  /** Kafka's word: Stable, Empty, PreparingRebalance ... */
  readonly state: string;
  readonly memberCount: number;
  /** Since when the monitor has found this health, in ms since 1970. */
  readonly sinceMs: number;
  /** Why, in English: `cause` and the forecast. */
  readonly reason: string;
  readonly cause: Cause;
  /** Records that were deleted unread, as far as this monitor has seen. */
  readonly lostRecords: number;
  /** The lag at the last 30 looks, oldest first. */
  readonly recentLags: readonly number[];
  readonly topics: readonly TopicLag[];
}

/** A group as of the last look. */
export interface GroupLag extends GroupSummary {
  readonly members: readonly Member[];
  /** By topic and number. */
  readonly partitions: readonly PartitionLag[];
}

/** What each kind of cause tells. A `partition` is named as in `orders-3`. */
export interface CauseFacts {
  recordsLost: { partition: string; records: number };
  noMembers: { waitingMs: number };
  otherTopics: { topic: string };
  openTransaction: { partition: string; offset: number; owner: string | null };
  rebalances: { count: number; withinMs: number };
  /** `commits` is null where `__consumer_offsets` cannot be read. */
  standsStill: {
    partition: string;
    offset: number;
    forMs: number;
    member: string | null;
    commits: boolean | null;
  };
  hotPartition: { partition: string; percent: number };
  slowMember: { member: string; out: number; othersOut: number };
  idleMembers: { members: number; partitions: number };
  rates: { in: number; out: number };
  late: { waitingMs: number };
  noLeader: { partition: string };
  noAnswer: { partition: string | null };
  fewInSync: { partition: string; inSync: number; needed: number };
  topicRecreated: { topic: string };
  beyondEnd: { partition: string };
  noCommit: object;
  onlyMarkers: object;
  keepsUp: object;
}

/** Why a group has its health, as data from which any language makes a sentence. */
export type Cause = {
  [Kind in keyof CauseFacts]: Readonly<{ kind: Kind } & CauseFacts[Kind]>;
}[keyof CauseFacts];

/**
 * Something that the monitor cannot see or keep. `subject` is a right with its resource, or a file.
 */
export interface Notice {
  readonly kind:
    | "unlisted"
    | "brokerFailed"
    | "denied"
    | "noCommitTimes"
    | "noSqlite"
    | "historyInMemory"
    | "historyDamaged"
    | "historyShared"
    | "historyFailed";
  readonly subject: string;
}

/** How the monitor itself does. */
export interface MonitorStatus {
  /** Whether a broker answered at the last look. If not, all findings are as old as `updatedMs`. */
  readonly isUp: boolean;
  /** The last look that was answered, in ms since 1970; null before the first. */
  readonly updatedMs: number | null;
  /** How long that look took. */
  readonly lookMs: number;
  /** Why no broker answers. */
  readonly failure: string | null;
  readonly notices: readonly Notice[];
}

/** A group, or one of its topics, during one step of history. */
export interface HistoryPoint {
  /** The step's beginning. */
  readonly timeMs: number;
  /** The highest within the step, like `waitingMs` and `members`. */
  readonly lag: number;
  readonly waitingMs: number;
  readonly members: number;
  readonly inPerSecond: number | null;
  readonly outPerSecond: number | null;
  readonly rebalances: number;
}

/** Points in the order of time; steps in which nothing was seen are left out. */
export interface LagHistory {
  readonly stepMs: number;
  readonly points: readonly HistoryPoint[];
}

/** Sorts by health, then by waiting time and lag. */
export function worstFirst(a: LagFigures, b: LagFigures): number {
  return (
    healths.indexOf(a.health) - healths.indexOf(b.health) ||
    (b.waitingMs ?? 0) - (a.waitingMs ?? 0) ||
    (b.lag ?? 0) - (a.lag ?? 0)
  );
}

/**
 * `recentLags` from 0 to 1. The top is at least a minute of arrivals, so that the saw-tooth between
 * the commits of a group that keeps up stays flat.
 */
export function sparklineOf({
  recentLags,
  recordsPerSecond,
}: Pick<GroupSummary, "recentLags" | "recordsPerSecond">): number[] {
  const top = Math.max(1, 60 * (recordsPerSecond?.in ?? 0), ...recentLags);
  return recentLags.map((lag) => lag / top);
}

/** Whether a health brings an alert when it lasts. */
export function isTrouble(health: Health): health is "losing" | "down" | "stalled" | "behind" {
  return healths.indexOf(health) <= healths.indexOf("behind");
}

import type { GroupSummary, Member } from "../findings.ts";
import { HOUR_MS, MINUTE_MS } from "../time-units.ts";
import { Position } from "./position.ts";
import type { PartitionState } from "./topic-state.ts";

/** A pause up to this long, such as a deployment, does not end a group's active period. */
const PAUSE_MS_MAX = 10 * MINUTE_MS;
const REBALANCES_KEPT = 100;

/** A period in which a group had members or committed offsets. */
export interface Life {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** The offsets of a member's partitions at some of its commits, oldest first. */
export type MemberTrend = { timeMs: number; offsets: ReadonlyMap<Position, number> }[];

/** Returns whether a group was active for at least an hour, which rules out one-off jobs. */
export function isLongLived({ fromMs, untilMs }: Life): boolean {
  return untilMs - fromMs >= HOUR_MS;
}

/** Extends an active period, or starts a new one if the pause was too long. */
export function extendLife(life: Life | undefined, timeMs: number, pauseMs = 0): Life {
  if (life !== undefined && timeMs <= life.untilMs) return life;
  const continues = life !== undefined && timeMs - life.untilMs <= Math.max(pauseMs, PAUSE_MS_MAX);
  return { fromMs: continues ? life.fromMs : timeMs, untilMs: timeMs };
}

/** Returns whether a group in this state has members. */
export function hasMembersIn(state: string): boolean {
  return state !== "Empty" && state !== "Dead";
}

/** The monitor's state for one group. */
export class GroupState {
  readonly groupId: string;
  readonly firstSeenMs: number;
  readonly positions = new Map<PartitionState, Position>();
  /** The broker that listed the group in the last poll, or undefined if none did. */
  coordinatorId: number | undefined;
  /** `classic`, `consumer`, `share` or `streams`; empty from brokers before Kafka 3.8. */
  type = "";
  /** Whether the group only stores offsets for consumers that never join, such as Flink. */
  isSimple = false;
  state = "";
  members: readonly Member[] = [];
  /** Whether the members have changed and must be fetched ahead of schedule. */
  hasChanged = true;
  /** Whether the group is stable and its assignment is known. */
  isAssigned = false;
  /** Whether the last poll returned the group's offsets. */
  isAnswered = false;
  /** Since when all commits are read from `__consumer_offsets`, or undefined if they are not. */
  followedSinceMs: number | undefined;
  /** The number of consecutive complete listings that lacked the group. */
  missedCount = 0;
  /** The group's generation or epoch, from `__consumer_offsets`. */
  epoch: number | undefined;
  /** The shortest session or rebalance timeout of the last members, or 0 if it is unknown. */
  timeoutMs = 0;
  /** When the group last got members after being empty, or 0 if that was not observed. */
  rejoinedMs = 0;
  /** Only for members that are working through a backlog. Null stands for manual assignment. */
  memberTrends: Map<Member | null, MemberTrend> | undefined;
  /** The times of the last rebalances. */
  readonly rebalancesMs: number[] = [];
  /** Rebalances that are not yet recorded in the history. */
  newRebalances = 0;
  /** The latest active period, or undefined if the group was never seen active. */
  life: Life | undefined;
  lostRecords = 0;
  /** The heap that the group was expected to need when it was selected for monitoring. */
  reservedBytes = 0;
  /** The result of the last poll. Undefined before the first, and while the group is forgotten. */
  summary: GroupSummary | undefined;
  #wasEmpty = false;

  constructor(groupId: string, nowMs: number) {
    this.groupId = groupId;
    this.firstSeenMs = nowMs;
  }

  get isShareGroup(): boolean {
    return this.type === "share";
  }

  get hasMembers(): boolean {
    return hasMembersIn(this.state);
  }

  /** The longest usual commit interval of the group's positions. */
  get usualGapMs(): number {
    let longestMs = 0;
    for (const { usualGapMs } of this.positions.values())
      longestMs = Math.max(longestMs, usualGapMs);
    return longestMs;
  }

  /** Returns the group's position in a partition, and creates it on first use. */
  positionIn(log: PartitionState): Position {
    let position = this.positions.get(log);
    if (position === undefined) {
      position = new Position(log);
      this.positions.set(log, position);
    }
    return position;
  }

  /** Records a rebalance. `memberCount` is undefined if the resulting members are unknown. */
  rebalanced(timeMs: number, memberCount?: number): void {
    if (this.#wasEmpty && memberCount !== 0) this.rejoinedMs = timeMs;
    this.#wasEmpty = memberCount === 0;
    if (this.rebalancesMs.push(timeMs) > REBALANCES_KEPT) this.rebalancesMs.shift();
    if (this.summary !== undefined) this.newRebalances += 1;
  }

  /** Records activity. Within `pauseMs` of the previous activity, it extends the same period. */
  wasAlive(timeMs: number, pauseMs: number): void {
    this.life = extendLife(this.life, timeMs, pauseMs);
  }
}

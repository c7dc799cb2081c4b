import type { GroupSummary, Member } from "../findings.ts";
import { MINUTE_MS } from "../time-units.ts";
import { Position } from "./position.ts";
import type { WatchedLog } from "./watched-topic.ts";

/** A pause up to this long, as for a deployment, does not end a group's life. */
const PAUSE_MS_MAX = 10 * MINUTE_MS;
const REBALANCES_KEPT = 100;

/** A span in which a group had members or committed. */
export interface Life {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** What is known of one group. */
export class WatchedGroup {
  readonly groupId: string;
  readonly firstSeenMs: number;
  readonly positions = new Map<WatchedLog, Position>();
  /** The broker that listed it at the last look; undefined when none did. */
  coordinatorId: number | undefined;
  /** `classic`, `consumer` or `streams`; empty from brokers before Kafka 3.8. */
  type = "";
  state = "";
  members: readonly Member[] = [];
  /** Whether members must be asked for before their time, since they have changed. */
  hasChanged = true;
  /** Whether the group is stable and it is known who holds what. */
  isAssigned = false;
  /** Whether its offsets were told at the last look. */
  isAnswered = false;
  /** Since when all its commits are read from `__consumer_offsets`; undefined if they are not. */
  followedSinceMs: number | undefined;
  /** Complete listings in a row that lacked it. */
  missedCount = 0;
  /** Its generation or epoch in `__consumer_offsets`. */
  epoch: number | undefined;
  /** The times of the last rebalances. */
  readonly rebalancesMs: number[] = [];
  /** Rebalances that history has not been told of. */
  newRebalances = 0;
  /** The last one; undefined for a group that was never seen alive. */
  life: Life | undefined;
  lostRecords = 0;
  /** Of the last look; undefined before it, and while the group is forgotten. */
  summary: GroupSummary | undefined;

  constructor(groupId: string, nowMs: number) {
    this.groupId = groupId;
    this.firstSeenMs = nowMs;
  }

  get hasMembers(): boolean {
    return this.state !== "Empty" && this.state !== "Dead";
  }

  /** The longest of its positions'. */
  get usualGapMs(): number {
    let longestMs = 0;
    for (const { usualGapMs } of this.positions.values())
      longestMs = Math.max(longestMs, usualGapMs);
    return longestMs;
  }

  /** The group's position in a partition, made when it is first asked for. */
  positionIn(log: WatchedLog): Position {
    let position = this.positions.get(log);
    if (position === undefined) {
      position = new Position(log);
      this.positions.set(log, position);
    }
    return position;
  }

  rebalanced(timeMs: number): void {
    if (this.rebalancesMs.push(timeMs) > REBALANCES_KEPT) this.rebalancesMs.shift();
    if (this.summary !== undefined) this.newRebalances += 1;
  }

  /** Notes a sign of life. Up to `pauseMs` after the last one it is the same life. */
  wasAlive(timeMs: number, pauseMs: number): void {
    const { life } = this;
    if (life !== undefined && timeMs <= life.untilMs) return;
    const goesOn = life !== undefined && timeMs - life.untilMs <= Math.max(pauseMs, PAUSE_MS_MAX);
    this.life = { fromMs: goesOn ? life.fromMs : timeMs, untilMs: timeMs };
  }
}

import {
  decodeIsolatedProgress,
  decodeOffsetMetadata,
  decodeWait,
  differsOnlyInWait,
  type PartitionWait,
} from "@naru/client/tools";
import { ZERO_UUID } from "@naru/protocol";
import type { IsolatedKeys, LagFigures, Member, PartitionLag } from "../findings.ts";
import { MINUTE_MS, SECOND_MS } from "../time-units.ts";
import { Rows } from "./rows.ts";
import type { PartitionState } from "./topic-state.ts";

/** Column indexes of `moves`. The commit table starts with the same two columns. */
export const TIME = 0;
export const OFFSET = 1;
const LAG = 2;
const OBSERVED = 3;

/** The number of commits in Burrow's evaluation window (its `intervals` setting). */
export const WINDOW_COMMITS = 10;
/** The number of steps that a trend covers. */
export const TREND_STEPS = 10;
/**
 * A longer standstill is not a commit pattern. Naru's client repeats a stuck offset every ten
 * minutes, and its second repeat would change the median interval.
 */
const LEARNED_STANDSTILL_MS_MAX = 12 * MINUTE_MS;
const MOVES_SHAPE = { columns: 2, capacity: TREND_STEPS + 2 };
const COMMITS_SHAPE = { columns: 4, capacity: WINDOW_COMMITS };

/** A commit, with Burrow's field names. */
export interface WindowCommit {
  readonly offset: number;
  readonly timestamp: number;
  readonly observedAt: number;
  /** Based on the end offset that was known when the commit was read. */
  readonly lag: number | null;
}

export interface Commit {
  readonly offset: number;
  readonly metadata: string;
  readonly timeMs: number;
}

/** The result of a Fetch for the first record at or after an offset. */
export interface Probe {
  readonly offset: number;
  /** The log has no record from `offset` up to this offset, exclusive. */
  readonly recordOffset: number;
  /** The record's timestamp: -1 if it has none, undefined if no record was reached. */
  readonly timestampMs: number | undefined;
  /** The latest timestamp in the record's batch. Unlike `timestampMs`, it is never too early. */
  readonly timestampMaxMs?: number;
  /** When a record in a retry topic is due. */
  readonly dueMs?: number | undefined;
  /** When the Fetch ended within aborted batches, before the end of the log. */
  readonly skippedMs?: number | undefined;
  /** When to probe again, because compaction or an abort may remove the record. */
  readonly goodUntilMs?: number;
}

/** What is known about a partition that has no committed offset. */
export interface Uncommitted {
  /** The time of the monitor's first poll if the assignment already existed then, or else 0. */
  readonly assignedByMs: number;
  /** The end offset when the assignment was first seen. */
  readonly endOffset: number;
  /** The first offset that the group is assumed to need. */
  offset: number;
  /** Whether the backlog arrived without a member, so that the next member may skip it. */
  isUnassigned: boolean;
}

export const unknownFigures: LagFigures = {
  health: "unknown",
  lag: null,
  unread: null,
  waitingMs: null,
  isWaitingLonger: false,
  recordsPerSecond: null,
  caughtUpInMs: null,
  firstLossInMs: null,
};

/** A group's position in one partition, and its history. Times are in ms since the epoch. */
export class Position {
  readonly log: PartitionState;
  /** The result of the last poll. It is overwritten in place, so copy it to keep it. */
  readonly found: { -readonly [Key in keyof PartitionLag]: PartitionLag[Key] };
  /** The latest offset change, and earlier changes that are at least a trend step apart. */
  readonly moves = new Rows(MOVES_SHAPE);
  /** The committed offset that the coordinator returned, or null without a commit. */
  offset: number | null = null;
  uncommitted: Uncommitted | undefined;
  /** The start offset of a share group at the last poll. */
  shareStartOffset: number | undefined;
  /** A share group has finished all records below this offset. Undefined until that is known. */
  shareFinishedOffset: number | undefined;
  /** The assigned member. In a share group, one of them. */
  member: Member | null = null;
  /** The waits that a listener has published with its last commit. */
  wait: PartitionWait | undefined;
  /** When the offset or its metadata last changed, other than in the wait. */
  movedMs = 0;
  /** When the offset itself last changed. */
  offsetChangedMs = 0;
  /** When the member last advanced another partition while this one waited for its turn. */
  progressMs = 0;
  /** How long the member needed for its last batch of late records, or 0. */
  batchMs = 0;
  /** How long the records of the last commit had waited, at least. */
  committedAgeMs = 0;
  /** The time of the last observed commit, or 0 if there was none. */
  committedMs = 0;
  /** The time of the last poll that found no lag, or no record that was due. */
  caughtUpMs = 0;
  /** Lost records below this offset have already been counted. */
  lostBelow = 0;
  probe: Probe | undefined;
  /** Set by Burrow's DELETE endpoint, until the next commit. */
  isForgotten = false;
  readonly #commits = new Rows(COMMITS_SHAPE);
  #metadata = "";
  #moveCount = 0;
  #gapFromMs = 0;
  #lastGapMs = 0;
  #secondGapMs = 0;
  #thirdGapMs = 0;

  constructor(log: PartitionState) {
    this.log = log;
    this.found = {
      topic: log.topic.name,
      partition: log.view.index,
      committedOffset: null,
      endOffset: null,
      member: null,
      // Not spread from `unknownFigures`, which would make each of these objects larger.
      health: "unknown",
      lag: null,
      unread: null,
      waitingMs: null,
      isWaitingLonger: false,
      recordsPerSecond: null,
      caughtUpInMs: null,
      firstLossInMs: null,
    };
  }

  /**
   * The median of the last three intervals between commits, so that one outage does not change it.
   */
  get usualGapMs(): number {
    const [a, b, c] = [this.#lastGapMs, this.#secondGapMs, this.#thirdGapMs];
    return Math.max(Math.min(a, b), Math.min(Math.max(a, b), c));
  }

  /** The interval between the last two commits, or 0 if it is unknown. */
  get lastGapMs(): number {
    return this.#lastGapMs;
  }

  /** The offset from which unconsumed records are counted, or null if it is unknown. */
  get consumedOffset(): number | null {
    return this.offset ?? this.uncommitted?.offset ?? null;
  }

  /** When the last hold of the oldest record ends, or 0 if there was none. */
  get heldUntilMs(): number {
    return this.wait?.dueMs ?? 0;
  }

  /** When the offset was last seen to change, or 0 if no commit was observed. */
  get advancedMs(): number {
    return this.committedMs > 0 ? this.movedMs : 0;
  }

  /**
   * The committed offset, or the next record's offset if markers or a gap are known to follow it.
   */
  get nextRecordOffset(): number {
    const { probe } = this;
    const offset = this.consumedOffset ?? 0;
    return probe !== undefined && probe.offset <= offset
      ? Math.max(offset, probe.recordOffset)
      : offset;
  }

  /** The number of offsets above the committed one that a listener's metadata marks as complete. */
  get completedCount(): number {
    if (this.offset === null) return 0;
    const ranges = decodeOffsetMetadata(this.offset, this.#metadata);
    return ranges.reduce((count, { from, to }) => count + to - from, 0);
  }

  /** Set if a listener's metadata has isolated keys. The listener has read up to `readOffset`. */
  get isolation(): { keys: IsolatedKeys; readOffset: number } | undefined {
    if (this.offset === null) return undefined;

    const { topicId } = this.log.topic;
    const knownId = topicId === ZERO_UUID ? undefined : topicId;
    const progress = decodeIsolatedProgress(this.offset, this.#metadata, knownId);
    if (progress === undefined) return undefined;

    const { keys, offset: othersOffset, done } = progress;
    return {
      keys: { count: keys.length, othersOffset },
      readOffset: done.at(-1)?.to ?? othersOffset,
    };
  }

  /** The last ten commits, oldest first. */
  get window(): WindowCommit[] {
    const rows = this.#commits;
    return Array.from({ length: rows.length }, (_, row) => ({
      offset: rows.at(row, OFFSET),
      timestamp: rows.at(row, TIME),
      observedAt: rows.at(row, OBSERVED),
      lag: rows.at(row, LAG) < 0 ? null : rows.at(row, LAG),
    }));
  }

  /** Uses the commit interval from an earlier run for intervals that this run has not seen yet. */
  presumeGap(gapMs: number): void {
    this.#lastGapMs ||= gapMs;
    this.#secondGapMs ||= gapMs;
  }

  /** Records an observed commit, even one that repeats the previous offset. */
  committed(commit: Commit, nowMs: number): void {
    const { timeMs } = commit;
    if (timeMs < this.committedMs) return;
    const isMove = this.#differsFromLast(commit) && !this.#changesOnlyWait(commit);
    if (isMove) this.movedMs = timeMs;
    // Commits in quick succession count as one.
    if (timeMs - this.#gapFromMs >= SECOND_MS) {
      // Exclude time without lag, because some clients commit only after receiving records.
      // A member may also repeat an idle offset, only so that it does not expire.
      const isCheckpoint = !isMove && this.member === null;
      const fromMs = Math.max(this.#gapFromMs, isCheckpoint ? 0 : this.caughtUpMs);
      const standstillMs = Math.min(this.found.waitingMs ?? 0, timeMs - this.movedMs);
      if (this.#gapFromMs > 0) this.#learnGap(Math.max(0, timeMs - fromMs), standstillMs);
      this.#gapFromMs = timeMs;
    }
    this.committedMs = timeMs;
    this.isForgotten = false;
    this.#appendCommit(commit, nowMs);
  }

  /**
   * Records the offset that the coordinator returned in a poll. `followedSinceMs` is the time since
   * which `committed` has received every commit. Without it, each change counts as a commit.
   */
  seen(
    current: Commit,
    poll: { stepMs: number; intervalMs: number; followedSinceMs: number | undefined },
  ): void {
    const { offset, timeMs } = current;
    if (this.#commits.length === 0 && this.uncommitted !== undefined) {
      this.committed(current, timeMs);
    } else if (this.#commits.length === 0) {
      this.movedMs = poll.followedSinceMs ?? timeMs;
      this.#appendCommit({ ...current, timeMs: this.movedMs }, timeMs);
    } else if (poll.followedSinceMs === undefined && this.#differsFromLast(current)) {
      this.committed(current, timeMs);
    }

    if (offset === this.offset) return;
    if (this.offset === null) {
      this.#addMove({ offset, timeMs }, poll.stepMs);
      this.#endUncommitted(timeMs);
      this.#presumeMarker(offset);
    } else {
      // Prefer the commit's timestamp to the poll's, but bound it in case of broker clock skew.
      this.movedMs = this.#differsFromLast(current)
        ? timeMs
        : Math.max(this.movedMs, timeMs - poll.intervalMs);
      this.#addMove({ offset, timeMs: this.movedMs }, poll.stepMs);
    }

    this.offset = offset;
  }

  /** A long standstill can only shorten the usual interval. */
  #learnGap(gapMs: number, standstillMs: number): void {
    if (standstillMs <= LEARNED_STANDSTILL_MS_MAX || gapMs < this.usualGapMs) this.#addGap(gapMs);
  }

  #endUncommitted(timeMs: number): void {
    if (this.uncommitted === undefined) return;
    this.committedAgeMs = timeMs - (this.log.ends.arrivalMs(this.uncommitted.offset) ?? timeMs);
    this.uncommitted = undefined;
  }

  /**
   * Assumes that retention deleted only a transaction marker if an empty log starts one offset
   * after the commit. Otherwise, every monitor startup would raise a data loss alert.
   */
  #presumeMarker(offset: number): void {
    const { startOffset, endOffset } = this.log;
    if (startOffset !== offset + 1 || endOffset !== startOffset) return;
    this.probe = { offset, recordOffset: startOffset, timestampMs: undefined };
  }

  /** Stores a poll's result in place, because old-generation garbage is collected late. */
  store(figures: LagFigures): void {
    const { found } = this;
    const [previousRates, rates] = [found.recordsPerSecond, figures.recordsPerSecond];
    Object.assign(found, figures);
    found.recordsPerSecond = rates && Object.assign(previousRates ?? { in: 0, out: 0 }, rates);
    found.committedOffset = this.offset;
    found.endOffset = this.log.endOffset;
    found.member = this.member;
  }

  #differsFromLast({ offset, metadata }: Commit): boolean {
    const rows = this.#commits;
    return rows.length === 0 || rows.at(-1, OFFSET) !== offset || metadata !== this.#metadata;
  }

  #changesOnlyWait({ offset, metadata }: Commit): boolean {
    const rows = this.#commits;
    const isSameOffset = rows.length > 0 && rows.at(-1, OFFSET) === offset;
    return isSameOffset && differsOnlyInWait(metadata, this.#metadata);
  }

  #appendCommit({ offset, metadata, timeMs }: Commit, nowMs: number): void {
    const { endOffset } = this.log;
    const rows = this.#commits;
    if (rows.length === 0 || rows.at(-1, OFFSET) !== offset) this.offsetChangedMs = timeMs;
    rows.push(timeMs, offset, endOffset === null ? -1 : Math.max(0, endOffset - offset), nowMs);
    if (metadata !== this.#metadata) this.#metadata = metadata;
    this.wait = decodeWait(offset, metadata);
  }

  #addGap(gapMs: number): void {
    this.#thirdGapMs = this.#secondGapMs;
    this.#secondGapMs = this.#lastGapMs;
    this.#lastGapMs = gapMs;
  }

  #addMove({ offset, timeMs }: Omit<Commit, "metadata">, stepMs: number): void {
    const { moves } = this;
    // After a reset to an earlier offset, the old rows are useless for the rate.
    if (moves.length > 0 && (offset < moves.at(-1, OFFSET) || timeMs <= moves.at(-1, TIME)))
      moves.length = 0;
    // The first row has a poll time instead of a commit time. Drop it once two rows follow.
    this.#moveCount += 1;
    if (this.#moveCount === 3 && moves.length === 2) moves.remove(0);
    // Polls jitter, so 95% of a step counts as a full step.
    if (moves.length > 1 && moves.at(-1, TIME) - moves.at(-2, TIME) < 0.95 * stepMs)
      moves.remove(-1);
    moves.push(timeMs, offset);
  }
}

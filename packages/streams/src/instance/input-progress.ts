import type { TopicPartition } from "@naru/client";
import type { Completeness } from "../task/task-horizons.ts";
import { partitionName } from "./group-tasks.ts";

/** The default of `message.timestamp.after.max.ms` since Kafka 4.0. */
const FUTURE_MS_MAX = 3_600_000;
/** More snapshots of one partition are thinned out. */
const SNAPSHOT_COUNT_MAX = 256;
const NOTHING_COMPLETE: Completeness = { time: -1, holds: [] };

/** The completeness of some input, and the partition that limits it. */
export interface Progress extends Completeness {
  /** The partition that limits `time`, and the offset up to which it is processed. */
  readonly slowest: TopicPartition & { readonly offset: number };
}

/** An end offset of a partition, and the progress that holds once that offset is reached. */
interface Snapshot {
  readonly endOffset: number;
  readonly progress: Progress;
}

/** Converts the offsets of the application's input partitions to times. */
export class InputProgress {
  /** By partition name, oldest first. */
  readonly #snapshots = new Map<string, Snapshot[]>();

  /** Records an end offset that was listed after `progress` was determined. */
  add(partition: TopicPartition, endOffset: number, progress: Progress): void {
    const name = partitionName(partition);
    const all = this.#snapshots.get(name) ?? [];
    const isFull = all.length >= SNAPSHOT_COUNT_MAX;
    const kept = all.filter((each, at) => each.endOffset < endOffset && (!isFull || at % 2 === 0));
    this.#snapshots.set(name, [...kept, { endOffset, progress }]);
  }

  /** Forgets the snapshots that no task needs any more, because `offset` is committed. */
  forgetBefore(partition: TopicPartition, offset: number): void {
    const all = this.#snapshots.get(partitionName(partition));
    all?.splice(
      0,
      all.findLastIndex(({ endOffset }) => endOffset <= offset),
    );
  }

  /** Returns whether `offset` has reached the last end offset that was listed. */
  isCaughtUp(partition: TopicPartition, offset: number): boolean {
    return (this.#snapshots.get(partitionName(partition))?.at(-1)?.endOffset ?? 0) <= offset;
  }

  /** Returns the progress of a partition whose records before `offset` are processed. */
  at({ topic, partition }: TopicPartition, offset: number): Progress {
    const all = this.#snapshots.get(partitionName({ topic, partition })) ?? [];
    const reached = all.findLast(({ endOffset }) => endOffset <= offset);
    if (reached !== undefined && reached === all.at(-1)) return reached.progress;

    const slowest = { topic, partition, offset };
    return { ...(reached?.progress ?? NOTHING_COMPLETE), slowest };
  }
}

/**
 * Advances the progress of a source topic that has a backlog, so that state need not hold the whole
 * history. Records with `reachedTime` were appended at most FUTURE_MS_MAX before that time, and all
 * unprocessed records were appended after them.
 */
export function withBacklogTime(progress: Progress, reachedTime: number, nowMs: number): Progress {
  const time = Math.min(reachedTime, nowMs) - FUTURE_MS_MAX - 1;
  return time > progress.time ? { ...progress, time } : progress;
}

/** Returns the progress of several inputs together. */
export function combinedProgress(inputs: readonly Progress[]): Progress {
  const { time, slowest } = inputs.reduce((a, b) => (a.time <= b.time ? a : b));
  // The partitions of a topic share their lists of holds.
  const lists = new Set(inputs.map(({ holds }) => holds));
  return { time, slowest, holds: [...new Set([...lists].flat())] };
}

/**
 * Finds out how far the input of the local tasks is complete. Each round works downstream:
 *
 *   source topic        note the clock, then list the end offsets
 *        │ the writing tasks commit those offsets, on any instance
 *   repartition topic   note the writers' progress, then list the end offsets
 *        │ the local task processes up to its end offset
 *   horizon             advances to the noted time
 *
 * Rounds run only while a horizon holds back stream time or a join waits for its table, and cover
 * only the partitions upstream of such tasks. A round never waits long for an offset, because later
 * rounds and commits use its snapshots too.
 */
import type { OffsetToCommit, TopicPartition } from "@naru/client";
import { clusterBehind, OutageLog, tryListLogEnds } from "@naru/client/parts";
import { messageOf, type Timer } from "@naru/runtime";
import type { TaskLayout } from "../topics/topic-layout.ts";
import { partitionName } from "./group-tasks.ts";
import { HorizonWarnings } from "./horizon-warnings.ts";
import { combinedProgress, withBacklogTime, type Progress } from "./input-progress.ts";
import type { InstanceParts } from "./instance-parts.ts";
import type { LocalTasks } from "./local-tasks.ts";
import { RELAXED_INTERVAL_MS } from "./running-horizons.ts";
import type { RunningTask } from "./running-task.ts";
import { readWriterMarks } from "./writer-marks.ts";

/** Minimum interval between rounds. It is longer by 1 ms for each partition beyond 500. */
const INTERVAL_MS_MIN = 500;
/** Timers are checked against the wall clock at least this often. */
const TIMER_MS_MAX = 60_000;
/** A little more than the default commit interval. */
const COMMIT_WAIT_MS = 110;
const COMMIT_CHECK_COUNT_MAX = 2;
const LOOKUP_TIMEOUT_MS = 5_000;
const SUBJECT = "streams: reading the application's committed offsets";

interface HorizonTrackerOptions {
  readonly local: LocalTasks;
  readonly signal: AbortSignal;
  /** Called when the local tasks may be able to advance their horizons. */
  readonly onProgress: () => void;
}

/** The committed offsets of upstream tasks. */
type Commits = ReadonlyMap<TaskLayout, readonly OffsetToCommit[]>;

export class HorizonTracker {
  readonly #parts: InstanceParts;
  readonly #options: HorizonTrackerOptions;
  readonly #outages: OutageLog;
  readonly #warnings: HorizonWarnings;
  /** On the monotonic clock, like `#next.atMs`. */
  #earliestRoundMs = -Infinity;
  #next: { readonly atMs: number; readonly timer: Timer } | undefined;
  #isInRound = false;

  constructor(parts: InstanceParts, options: HorizonTrackerOptions) {
    this.#parts = parts;
    this.#options = options;
    this.#outages = new OutageLog(parts.host.logger);
    this.#warnings = new HorizonWarnings(parts);
    options.signal.addEventListener("abort", () => this.#next?.timer.cancel());
  }

  /** Schedules a round, if one of these tasks needs it sooner than the scheduled one. */
  schedule(tasks: readonly RunningTask[]): void {
    if (this.#isInRound || this.#options.signal.aborted) return;
    const dueInMs = Math.min(...tasks.map(({ roundDueInMs }) => roundDueInMs));
    if (dueInMs === Infinity) return;

    const { clock } = this.#parts.kafka.runtime;
    const nowMs = clock.monotonicMs();
    const atMs = Math.max(
      nowMs + Math.min(Math.max(0, dueInMs), TIMER_MS_MAX),
      this.#earliestRoundMs,
    );
    if (this.#next !== undefined && this.#next.atMs <= atMs + 1) return;

    this.#next?.timer.cancel();
    this.#next = {
      atMs,
      timer: clock.schedule(Math.ceil(atMs - nowMs), () => void this.#onTimer()),
    };
  }

  async #onTimer(): Promise<void> {
    const { local, signal } = this.#options;
    this.#next = undefined;
    this.#isInRound = true;
    try {
      if (local.running.some(({ roundDueInMs }) => roundDueInMs <= 0)) {
        await this.#runRound(local.running.filter(needsRounds));
        this.#outages.recovered(SUBJECT);
      }
    } catch (error) {
      if (!signal.aborted)
        this.#outages.failed(SUBJECT, `${SUBJECT} failed and will be retried. ${messageOf(error)}`);
    }
    this.#isInRound = false;
    this.schedule(local.running);
  }

  async #runRound(tasks: readonly RunningTask[]): Promise<void> {
    const { layout, kafka } = this.#parts;
    const { flow } = layout;
    const inputs = tasks.flatMap(({ committedOffsets }) => committedOffsets);
    const above = flow.allAbove([...new Set(inputs.map(({ topic }) => topic))]);
    const isAbove = ({ topic }: TopicPartition): boolean => above.has(topic);
    const writers = layout.tasks.filter(({ partitions }) => partitions.some(isAbove));
    const all = [
      ...writers.flatMap(({ partitions }) => partitions.filter(isAbove)),
      ...inputs.filter((each) => !isAbove(each)),
    ];

    this.#earliestRoundMs =
      kafka.runtime.clock.monotonicMs() + Math.max(INTERVAL_MS_MIN, all.length);
    this.#warnings.check(tasks);
    for (const { horizons } of tasks) horizons.onRound();

    let commits: Commits = new Map();
    const levels = Map.groupBy(all, ({ topic }) => flow.depthOf(topic));
    for (const [, partitions] of [...levels].sort(([a], [b]) => a - b)) {
      await this.#takeSnapshots(partitions, commits);
      const awaited = partitions.filter(isAbove);
      if (awaited.length > 0) commits = await this.#awaitCommits(writers, awaited);
    }
  }

  async #takeSnapshots(partitions: readonly TopicPartition[], commits: Commits): Promise<void> {
    const { kafka, host, inputProgress } = this.#parts;
    const topics = new Set(partitions.map(({ topic }) => topic));
    const written = new Map(Array.from(topics, (each) => [each, this.#writtenTo(each, commits)]));
    // A record can still be appended within the current millisecond.
    const time = Math.floor(host.nowMs()) - 1;

    const ends = await tryListLogEnds(clusterBehind(kafka), partitions, LOOKUP_TIMEOUT_MS);
    for (const end of ends.filter((each) => each !== undefined)) {
      const upstream = written.get(end.topic);
      const own: Progress = { time, holds: upstream?.holds ?? [], slowest: end };
      const isLimited = upstream !== undefined && upstream.time < time;
      inputProgress.add(end, end.offset, isLimited ? upstream : own);
    }
    this.#options.onProgress();
  }

  /** Returns the progress of the partitions whose records are processed into `output`, if any. */
  #writtenTo(output: string, commits: Commits): Progress | undefined {
    const { host, layout, inputProgress } = this.#parts;
    const upstream = layout.flow.upstreamOf(output);
    if (upstream.length === 0) return undefined;

    const nowMs = Math.floor(host.nowMs());
    const all = [...commits.values()].flatMap((committed) => {
      const inputs = committed.filter(({ topic }) => upstream.includes(topic));
      if (inputs.length === 0) return [];

      const marks = readWriterMarks(committed);
      const ofInputs = inputs.map((each) =>
        withBacklogTime(
          inputProgress.at(each, each.offset),
          marks.reachedTimeOf(each.topic),
          nowMs,
        ),
      );
      return [...ofInputs, { ...ofInputs[0]!, holds: marks.holdsOf(output) }];
    });
    return combinedProgress(all);
  }

  /** Waits briefly until the writers have committed the end offsets of `awaited`. */
  async #awaitCommits(
    writers: readonly TaskLayout[],
    awaited: readonly TopicPartition[],
  ): Promise<Commits> {
    const { kafka, host, inputProgress } = this.#parts;
    const { signal } = this.#options;
    const partitions = writers.flatMap((task) => task.partitions);

    for (let count = 1; ; count += 1) {
      await kafka.runtime.clock.after(COMMIT_WAIT_MS, signal);
      const listed = await kafka
        .admin()
        .listConsumerGroupOffsets({ groupId: host.settings.applicationId, partitions }, { signal });
      const offsets = new Map(
        listed.map((each) => [partitionName(each), { ...each, offset: Math.max(0, each.offset) }]),
      );
      const commitOf = (each: TopicPartition): OffsetToCommit => offsets.get(partitionName(each))!;
      for (const each of offsets.values()) inputProgress.forgetBefore(each, each.offset);

      const isDone = awaited.every((each) => inputProgress.isCaughtUp(each, commitOf(each).offset));
      if (isDone || count === COMMIT_CHECK_COUNT_MAX)
        return new Map(writers.map((task) => [task, task.partitions.map(commitOf)]));
    }
  }
}

/** Returns whether a round that another task needs should include this task. */
function needsRounds({ roundDueInMs }: RunningTask): boolean {
  return roundDueInMs <= RELAXED_INTERVAL_MS;
}

import type { TopicPartition } from "@naru/client";
import type { Horizon } from "../state/horizon.ts";
import type { WaitingSteps } from "../state/steps.ts";
import { NOT_QUIET } from "../task/holds.ts";
import type { HoldCause } from "../task/task-horizons.ts";
import type { Task } from "../task/task.ts";
import { combinedProgress, withBacklogTime, type Progress } from "./input-progress.ts";
import type { InstanceParts } from "./instance-parts.ts";
import { setHolds, setReachedTime } from "./writer-marks.ts";

/** The interval of rounds that only late records and retention depend on. */
export const RELAXED_INTERVAL_MS = 5_000;

/** How far a task has processed one of its partitions. */
export interface InputPosition extends TopicPartition {
  readonly offset: number;
  readonly committedOffset: number;
  /** Returns the time that a run of records has reached at `offset`. */
  reachedTime(): number;
}

/** Connects the horizons of a running task to the progress of its input. */
export class RunningHorizons {
  /** Whether a horizon depends on a topic that this task writes. */
  readonly isWriter: boolean;
  /** Whether the last advance ran out of time. */
  isUnfinished = false;
  readonly #parts: InstanceParts;
  readonly #task: Task;
  readonly #positions: () => InputPosition[];
  /** The task's sinks for each such topic. */
  readonly #outputs: (readonly [topic: string, sinks: readonly string[]])[];
  /** The listed progress of each input, as of the last advance. */
  #applied: readonly Progress[] = [];
  /** On the wall clock, like `#lastRecordMs`. */
  readonly #startMs: number;
  #lastRecordMs = -Infinity;
  /** On the monotonic clock. */
  #lastRoundMs = -Infinity;

  constructor(parts: InstanceParts, task: Task, positions: () => InputPosition[]) {
    this.#parts = parts;
    this.#task = task;
    this.#positions = positions;
    this.#startMs = parts.host.nowMs();

    const isOwn = (sink: string): boolean =>
      task.subTopology.nodes.some(({ name }) => name === sink);
    this.#outputs = [...parts.layout.flow.sinks]
      .map(([topic, sinks]) => [topic, sinks.filter(isOwn)] as const)
      .filter(([, sinks]) => sinks.length > 0);
    this.isWriter = this.#outputs.length > 0;
    task.horizons.writtenTopics = parts.layout.flow.sinks;
  }

  /** The progress of all inputs together. */
  get progress(): Progress {
    return combinedProgress(this.#positions().map((each) => this.#progressOf(each)));
  }

  /** The hold that limits a horizon, if any. */
  get holdCause(): HoldCause | undefined {
    const { horizons } = this.#task;
    return horizons.all.map((each) => horizons.causeOf(each)).find((each) => each !== undefined);
  }

  /** The partition whose unprocessed records or held results limit stream time. */
  get limitingPartition(): TopicPartition {
    const hold = this.holdCause?.hold;
    return hold === undefined ? this.progress.slowest : (hold.partition ?? this.#positions()[0]!);
  }

  /** How far stream time is held back, if it is. Without a horizon yet, this is the task's age. */
  get delayMs(): number | undefined {
    const nowMs = this.#parts.host.nowMs();
    const delays = this.#task.horizons.all
      .filter(({ isHoldingBack }) => isHoldingBack)
      .map(({ highestTimestamp, time }) =>
        time < 0 ? nowMs - this.#startMs : Math.max(0, Math.min(highestTimestamp, nowMs) - time),
      );
    return delays.length === 0 ? undefined : Math.max(...delays);
  }

  /** Returns the time until a horizon needs a round of the tracker, or Infinity. */
  get roundDueInMs(): number {
    return Math.min(...this.#task.horizons.all.map((each) => this.#roundDueInMs(each)));
  }

  /** Whether the task has reached an end offset since its last advance. */
  get canAdvance(): boolean {
    if (this.#task.horizons.all.length === 0) return false;
    if (this.isUnfinished) return true;
    return this.#listedProgress().some(
      ({ time, holds }, at) =>
        time !== this.#applied[at]?.time || holds !== this.#applied[at].holds,
    );
  }

  onRecords(): void {
    this.#lastRecordMs = this.#parts.host.nowMs();
  }

  onRound(): void {
    this.#lastRoundMs = this.#parts.kafka.runtime.clock.monotonicMs();
  }

  /** Advances the horizons, and emits the results that become due. The task must be flushed. */
  *advance(hasTime: () => boolean): WaitingSteps {
    const task = this.#task;
    if (task.horizons.all.length === 0) return;

    const positions = this.#positions();
    for (const each of positions)
      this.#parts.inputProgress.forgetBefore(each, each.committedOffset);
    this.#applied = this.#listedProgress();

    // The next checkpoint expires rows by the new stream time, so that time must be committed.
    this.isUnfinished = !(yield* task.horizons.advance(
      new Map(positions.map((each) => [each.topic, this.#progressOf(each)])),
      { hasTime, onAdvanced: () => (task.mayHaveWritten = true) },
    ));
  }

  /** Sets the marks that downstream tasks read. Called before the offsets are annotated. */
  updateWriterMarks(): void {
    if (!this.isWriter) return;
    const { marks, horizons } = this.#task;

    for (const each of this.#positions())
      if (this.#isExternal(each.topic)) setReachedTime(marks, each.topic, each.reachedTime());
    for (const [topic, sinks] of this.#outputs) setHolds(marks, topic, horizons.holdsAbove(sinks));
  }

  #roundDueInMs(horizon: Horizon): number {
    const { host, kafka } = this.#parts;
    const { time, highestTimestamp, follower } = horizon;
    const relaxedInMs = this.#lastRoundMs + RELAXED_INTERVAL_MS - kafka.runtime.clock.monotonicMs();
    // A new horizon is set at once, so that input with old timestamps is never held back.
    if (time < 0 && highestTimestamp < 0) return relaxedInMs;
    if (highestTimestamp <= time) return Infinity;

    const completeTo = Math.min(...this.#applied.map((input) => input.time));
    const isOutdated = this.#applied.length === 0 || completeTo < this.#lastRecordMs - 1;
    const nextTime = follower?.nextTime() ?? Infinity;
    if (nextTime > highestTimestamp) return isOutdated ? relaxedInMs : Infinity;

    // A window is waiting. Without input, a hold that needs a later record can last for hours.
    const isPaused = completeTo > this.#lastRecordMs + RELAXED_INTERVAL_MS;
    if (isPaused && this.#needsLaterRecord(horizon)) return relaxedInMs;
    const closesInMs = Math.max(time + 1, nextTime) + 1 - host.nowMs();
    return isOutdated ? Math.min(closesInMs, relaxedInMs) : closesInMs;
  }

  #needsLaterRecord(horizon: Horizon): boolean {
    const cause = this.#task.horizons.causeOf(horizon);
    return cause !== undefined && cause.hold.releaseTime !== NOT_QUIET;
  }

  #listedProgress(): Progress[] {
    return this.#positions().map((each) => this.#parts.inputProgress.at(each, each.offset));
  }

  #progressOf(input: InputPosition): Progress {
    const { host, inputProgress } = this.#parts;
    const listed = inputProgress.at(input, input.offset);
    return this.#isExternal(input.topic)
      ? withBacklogTime(listed, input.reachedTime(), Math.floor(host.nowMs()))
      : listed;
  }

  /** The topics that the application writes itself are not in time order during a backlog. */
  #isExternal(topic: string): boolean {
    return !this.#parts.layout.flow.sinks.has(topic);
  }
}

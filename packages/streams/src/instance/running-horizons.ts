import type { TopicPartition } from "@naru/client";
import type { Horizon } from "../state/horizon.ts";
import type { WaitingSteps } from "../state/steps.ts";
import type { Task } from "../task/task.ts";
import { lowerProgress, withBacklogTime, type Progress } from "./input-progress.ts";
import type { InstanceParts } from "./instance-parts.ts";
import { setHold, setReachedTime } from "./writer-marks.ts";

/** The interval of rounds that only late records and retention depend on. */
const RELAXED_INTERVAL_MS = 5_000;

/** How far a task has processed one of its partitions. */
export interface InputPosition extends TopicPartition {
  readonly offset: number;
  readonly committedOffset: number;
  /** The queue's `reachedTime` at `offset`. */
  readonly reachedTime: number;
}

/** Connects the horizons of a running task to the progress of its input. */
export class RunningHorizons {
  /** Whether a horizon depends on a topic that this task writes. */
  readonly isWriter: boolean;
  readonly #parts: InstanceParts;
  readonly #task: Task;
  readonly #positions: () => InputPosition[];
  /** The task's sinks for each such topic. */
  readonly #outputs: (readonly [topic: string, sinks: readonly string[]])[];
  /** The listed times of the inputs, as of the last advance. */
  #appliedTimes = "";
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
  }

  /** The progress of all inputs together. */
  get progress(): Progress {
    return this.#positions()
      .map((each) => this.#progressOf(each))
      .reduce(lowerProgress);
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

  /** Returns the time until the task needs a round of the tracker, or Infinity. */
  get roundDueInMs(): number {
    return Math.min(...this.#task.horizons.all.map((each) => this.#roundDueInMs(each)));
  }

  /** Whether a round that another task needs should include this task. */
  get needsRounds(): boolean {
    return this.roundDueInMs <= RELAXED_INTERVAL_MS;
  }

  /** Whether the task has reached an end offset since its last advance. */
  get canAdvance(): boolean {
    return this.#task.horizons.all.length > 0 && this.#listedTimes() !== this.#appliedTimes;
  }

  onRecords(): void {
    this.#lastRecordMs = this.#parts.host.nowMs();
  }

  onRound(): void {
    this.#lastRoundMs = this.#parts.kafka.runtime.clock.monotonicMs();
  }

  /** Advances the horizons, and emits the results that become due. The task must be flushed. */
  *advance(): WaitingSteps {
    const task = this.#task;
    if (task.horizons.all.length === 0) return;

    const positions = this.#positions();
    for (const each of positions)
      this.#parts.inputProgress.forgetBefore(each, each.committedOffset);
    this.#appliedTimes = this.#listedTimes();

    // The next checkpoint expires rows by the new stream time, so that time must be committed.
    yield* task.horizons.advance(
      new Map(positions.map((each) => [each.topic, this.#progressOf(each)])),
      () => (task.mayHaveWritten = true),
    );
  }

  /** Sets the marks that downstream tasks read. Called before the offsets are annotated. */
  updateWriterMarks(): void {
    if (!this.isWriter) return;
    const { marks, horizons } = this.#task;

    for (const { topic, reachedTime } of this.#positions())
      if (this.#isExternal(topic)) setReachedTime(marks, topic, reachedTime);
    if (horizons.all.length === 0) return;

    const { time } = this.progress;
    for (const [topic, sinks] of this.#outputs)
      setHold(marks, topic, horizons.holdAbove(sinks, time));
  }

  #roundDueInMs({ time, highestTimestamp, follower }: Horizon): number {
    const { host, kafka } = this.#parts;
    const nextTime = follower?.nextTime() ?? Infinity;
    const isWaiting = time < highestTimestamp && nextTime <= highestTimestamp;
    // A new horizon is set at once, so that input with old timestamps is never held back.
    const isOutdated = time < 0 || time < Math.min(highestTimestamp, this.#lastRecordMs - 1);

    return Math.min(
      isWaiting ? Math.max(time + 1, nextTime) + 1 - host.nowMs() : Infinity,
      isOutdated
        ? this.#lastRoundMs + RELAXED_INTERVAL_MS - kafka.runtime.clock.monotonicMs()
        : Infinity,
    );
  }

  #listedTimes(): string {
    return this.#positions()
      .map((each) => this.#parts.inputProgress.at(each, each.offset))
      .map(({ time, releasedTo }) => `${time} ${releasedTo}`)
      .join();
  }

  #progressOf(input: InputPosition): Progress {
    const { host, inputProgress } = this.#parts;
    const listed = inputProgress.at(input, input.offset);
    return this.#isExternal(input.topic)
      ? withBacklogTime(listed, input.reachedTime, Math.floor(host.nowMs()))
      : listed;
  }

  /** The topics that the application writes itself are not in time order during a backlog. */
  #isExternal(topic: string): boolean {
    return !this.#parts.layout.flow.sinks.has(topic);
  }
}

import { codecOf, type Codec, type EmbeddedSerde } from "../bytes/codec.ts";
import type { Cancellable, PunctuationType, TaskContext } from "../processors/node-context.ts";
import type { Follower, Horizon } from "../state/horizon.ts";
import type { Store } from "../state/store.ts";
import type { OffsetMetadataValue, TaskOffsetMetadata } from "../state/task-offset-metadata.ts";
import type { Pipeline } from "./pipeline.ts";
import type { Stage } from "./stage.ts";
import type { TaskHorizons } from "./task-horizons.ts";
import type { TaskHost } from "./task-host.ts";

/** The parts of a task that all its stages share. */
export interface StagedTask extends Pick<
  TaskContext,
  "id" | "store" | "requestCommit" | "onClose"
> {
  readonly pipeline: Pipeline;
  readonly marks: TaskOffsetMetadata;
  readonly horizons: TaskHorizons;
  /** Empty until all nodes are created. */
  readonly queues: ReadonlyMap<string, unknown>;
}

/** A task as the nodes of one stage use it, with that stage's stream time. */
export class StageContext implements TaskContext {
  readonly id: string;
  readonly partition: number;
  readonly applicationId: string;
  readonly #host: TaskHost;
  readonly #task: StagedTask;
  readonly #stage: Stage;

  constructor(host: TaskHost, task: StagedTask, stage: Stage) {
    this.id = task.id;
    this.partition = Number(task.id.split("_")[1]);
    this.applicationId = host.settings.applicationId;
    this.#host = host;
    this.#task = task;
    this.#stage = stage;
  }

  get streamTime(): number {
    return this.#stage.streamTime;
  }

  nowMs(): number {
    return this.#host.nowMs();
  }

  store(name: string): Store {
    return this.#task.store(name);
  }

  codec({ serde, topic, isKey }: EmbeddedSerde): Codec {
    const context = { topic: `${this.applicationId}-${topic}`, isKey };
    return codecOf(this.#host.wrapSerde(serde, "embedded"), context);
  }

  mark(name: string, initial?: number): OffsetMetadataValue {
    return this.#task.marks.get(name, initial);
  }

  horizon(store: string, node: string): Horizon {
    return this.#task.horizons.ofStore(store, node);
  }

  follow(horizon: Horizon, follower: Follower): void {
    horizon.follower = {
      ...follower,
      release: () => this.#stage.runNext(() => follower.release()),
    };
  }

  schedule(
    node: string,
    intervalMs: number,
    type: PunctuationType,
    punctuate: (timestamp: number) => void,
  ): Cancellable {
    const stage = this.#stage;
    const { pipeline, queues } = this.#task;
    pipeline.hasStateAhead ||= stage !== pipeline.last;

    if (type === "wallClockTime")
      return stage.wallClock.add(this.nowMs() + intervalMs, intervalMs, punctuate);
    if (type !== "streamTime")
      throw new TypeError(
        `a punctuator's type is ${String(type)}, expected streamTime or wallClockTime.`,
      );

    this.#task.horizons.addPunctuator(node);
    return queues.size === 0
      ? this.#scheduleAtStart(intervalMs, punctuate)
      : stage.streamClock.add(0, intervalMs, punctuate);
  }

  requestCommit(): void {
    this.#task.requestCommit();
  }

  onClose(close: () => void): void {
    this.#task.onClose(close);
  }

  /** Uses the first stage's clock, so that stages do not change the order of punctuators. */
  #scheduleAtStart(intervalMs: number, punctuate: (timestamp: number) => void): Cancellable {
    const { first } = this.#task.pipeline;
    let isCancelled = false;
    const routedPunctuate = first.route(this.#stage, (timestamp: number) => {
      if (!isCancelled) punctuate(timestamp);
    });

    // A restored task has already punctuated up to its stream time, so it keeps its schedule.
    const time = (Math.floor(first.punctuationTime / intervalMs) + 1) * intervalMs;
    const schedule = first.streamClock.add(time, intervalMs, routedPunctuate);
    return {
      cancel() {
        isCancelled = true;
        schedule.cancel();
      },
    };
  }
}

import type { Horizon } from "../state/horizon.ts";
import type { TaskOffsetMetadata } from "../state/task-offset-metadata.ts";
import type { StreamRecord } from "../stream-record.ts";
import { parentsOf, topicsOf } from "../topology/plan.ts";
import { limitOf, NOT_QUIET, QUIET_WAIT_MS, type Hold } from "./holds.ts";
import type { Pipeline } from "./pipeline.ts";
import type { TaskHost } from "./task-host.ts";

/** No store can have this name. */
const PUNCTUATORS = "all punctuators";
/** A long advance is divided into this many steps, so that a commit can interrupt it. */
const STEP_COUNT = 256;
const STEP_MS_MIN = 1_000;

/** How far the records that a task has processed from one topic are complete. */
export interface Completeness {
  /** Every record that reached a source topic up to this time is included, unless it is held. */
  readonly time: number;
  readonly holds: readonly Hold[];
}

/** The hold that limits a horizon, and whether other input has passed its release time. */
export interface HoldCause {
  readonly hold: Hold;
  readonly isOverdue: boolean;
}

type AdvanceSteps = Generator<Promise<void> | void, boolean>;

interface AdvanceOptions {
  /** Returns whether another step may start. */
  readonly hasTime: () => boolean;
  /** Called if a stream time has changed. */
  readonly onAdvanced: () => void;
}

/** The horizons of one task, which follow the completeness of its input. */
export class TaskHorizons {
  /** The topics that the application writes itself, which are not in time order in a backlog. */
  writtenTopics: Pick<ReadonlySet<string>, "has"> = new Set();
  readonly #host: TaskHost;
  readonly #pipeline: Pipeline;
  readonly #marks: TaskOffsetMetadata;
  /** In topological order, so that the horizon of `suppress` never passes its aggregate's. */
  readonly #ofStores = new Set<Horizon>();
  readonly #causes = new Map<Horizon, HoldCause | undefined>();
  #ofPunctuators: Horizon | undefined;
  /** The topics above the punctuators. Empty unless all are in time order. */
  #orderedTopics: readonly string[] | undefined;

  constructor(host: TaskHost, pipeline: Pipeline, marks: TaskOffsetMetadata) {
    this.#host = host;
    this.#pipeline = pipeline;
    this.#marks = marks;
  }

  /** Punctuators come first, because they may emit records that downstream windows need. */
  get all(): Horizon[] {
    return this.#ofPunctuators === undefined
      ? [...this.#ofStores]
      : [this.#ofPunctuators, ...this.#ofStores];
  }

  ofStore(store: string, node: string): Horizon {
    const horizon = this.#marks.horizon(store);
    horizon.nodes.add(node);
    this.#ofStores.add(horizon);
    return horizon;
  }

  /** Makes the stream-time punctuators of all stages wait for the input of `node`. */
  addPunctuator(node: string): void {
    this.#ofPunctuators ??= this.#limitPunctuators();
    this.#ofPunctuators.nodes.add(node);
    this.#orderedTopics = undefined;
  }

  /** Called before a record advances the task's stream time. */
  onRecord({ timestamp, origin }: StreamRecord): void {
    const { streamTime } = this.#pipeline.first;
    if (timestamp > streamTime + QUIET_WAIT_MS && this.#ofStores.size > 0) {
      this.#marks.horizonMark("pause start").value = streamTime;
      this.#marks.horizonMark("pause end").value = timestamp;
    }

    // On ordered input, punctuators run between the same records as in Java, because processors
    // depend on that to expire their rows.
    const horizon = this.#ofPunctuators;
    if (horizon === undefined || timestamp <= horizon.time) return;
    if (this.#isOrdered(horizon, origin!.topic) && timestamp <= this.#host.nowMs())
      horizon.advanceTo(timestamp);
  }

  /**
   * Advances the horizons, and emits the results that become due. The pipeline must be flushed,
   * since a cached update could belong to a window that closes. Returns false if `hasTime`
   * has ended the work early.
   */
  *advance(inputs: ReadonlyMap<string, Completeness>, options: AdvanceOptions): AdvanceSteps {
    for (const horizon of this.all) {
      const target = this.#targetOf(horizon, inputs);
      if (!(yield* this.#releaseUpTo(horizon, target, options))) return false;
      if (horizon.advanceTo(target)) options.onAdvanced();
    }
    return true;
  }

  /** Returns the hold that limited a horizon at its last advance, if any. */
  causeOf(horizon: Horizon): HoldCause | undefined {
    return this.#causes.get(horizon);
  }

  /** Returns a hold for each operator upstream of these nodes, or undefined if it holds nothing. */
  holdsAbove(nodes: Iterable<string>): (Hold | undefined)[] {
    const { plan } = this.#host;
    const parents = [...nodes].flatMap((name) => parentsOf(plan.nodes.get(name)!));
    const above = plan.nodesAbove(parents);

    return [...this.#ofStores]
      .filter(
        (each) => each.follower !== undefined && above.some(({ name }) => each.nodes.has(name)),
      )
      .map(holdOf);
  }

  *#releaseUpTo(horizon: Horizon, target: number, options: AdvanceOptions): AdvanceSteps {
    const { follower } = horizon;
    if (follower === undefined) return true;

    const dueTo = Math.min(target, horizon.highestTimestamp);
    // A punctuator runs once, however many intervals it has missed.
    const stepMs =
      horizon === this.#ofPunctuators
        ? Infinity
        : Math.max(STEP_MS_MIN, (dueTo - follower.nextTime()) / STEP_COUNT);

    const isDue = (): boolean => horizon.time < dueTo && follower.nextTime() <= dueTo;
    if (!isDue()) return true;

    while (isDue() && options.hasTime()) {
      const from = Math.max(horizon.time, follower.nextTime());
      horizon.advanceTo(Math.min(dueTo, Math.floor(from + stepMs)));
      options.onAdvanced();
      follower.release();
      yield* this.#pipeline.runDueWork();
    }
    yield* this.#pipeline.flush({ awaitsCalls: this.#pipeline.hasStateAhead });
    return !isDue();
  }

  #targetOf(horizon: Horizon, inputs: ReadonlyMap<string, Completeness>): number {
    // A task lacks the topics that have fewer partitions than its number.
    const relevant = this.#topicsAbove(horizon).flatMap((topic) => inputs.get(topic) ?? []);
    const time = Math.min(Math.floor(this.#host.nowMs()), ...relevant.map((input) => input.time));
    // Punctuators drop nothing, so they need not wait for the results that are held upstream.
    if (horizon === this.#ofPunctuators) return time;

    const holds = [...this.holdsAbove(horizon.nodes), ...relevant.flatMap((input) => input.holds)]
      .filter((hold) => hold !== undefined)
      .filter(({ releaseTime }) => releaseTime > horizon.time);
    const reached = Math.min(time, this.#pipeline.first.streamTime);
    const pause = {
      start: this.#marks.horizonMark("pause start").value,
      end: this.#marks.horizonMark("pause end").value,
    };
    const limits = holds.map((hold) => limitOf(hold, reached, pause));
    const limit = limits.reduce((a, b) => Math.min(a, b), time);

    const hold = limit < reached ? holds[limits.indexOf(limit)] : undefined;
    this.#causes.set(horizon, hold && { hold, isOverdue: hold.releaseTime <= reached });
    return limit;
  }

  #isOrdered(horizon: Horizon, topic: string): boolean {
    if (this.#orderedTopics === undefined) {
      const topics = this.#topicsAbove(horizon);
      this.#orderedTopics = topics.some((each) => this.writtenTopics.has(each)) ? [] : topics;
    }
    return this.#orderedTopics.includes(topic);
  }

  #topicsAbove({ nodes }: Horizon): string[] {
    const { plan, settings } = this.#host;
    return topicsOf(settings.applicationId, plan.sourcesAbove([...nodes]));
  }

  #limitPunctuators(): Horizon {
    const { stages, first } = this.#pipeline;
    const horizon = this.#marks.horizon(PUNCTUATORS);
    horizon.limit({
      get value() {
        return first.streamTime;
      },
    });
    horizon.follower = {
      nextTime: () => Math.min(...stages.map(({ streamClock }) => streamClock.nextTime)),
      release() {
        for (const stage of stages) stage.runNext(() => stage.punctuateByStreamTime());
      },
    };
    for (const stage of stages) stage.horizon = horizon;
    return horizon;
  }
}

function holdOf({ follower, time, highestTimestamp }: Horizon): Hold | undefined {
  const oldest = follower?.oldest?.();
  if (oldest === undefined) return undefined;

  const { timestamp, releaseTime } = oldest;
  const awaitsHorizon = time < releaseTime && releaseTime <= highestTimestamp;
  return { from: timestamp, releaseTime: awaitsHorizon ? NOT_QUIET : releaseTime };
}

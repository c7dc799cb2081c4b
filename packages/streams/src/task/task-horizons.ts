import type { Horizon } from "../state/horizon.ts";
import type { WaitingSteps } from "../state/steps.ts";
import type { TaskOffsetMetadata } from "../state/task-offset-metadata.ts";
import { parentsOf, topicsOf } from "../topology/plan.ts";
import type { Pipeline } from "./pipeline.ts";
import type { TaskHost } from "./task-host.ts";

/**
 * A held result is emitted only after a later record has arrived in its partition. Downstream
 * windows wait this long for that record, because the partition may never get one.
 */
export const QUIET_WAIT_MS = 3_600_000;
/** No store can have this name. */
const PUNCTUATORS = "all punctuators";

/** How far the records that a task has processed from one topic are complete. */
export interface Completeness {
  /** Every record that reached a source topic up to this time is included. */
  readonly time: number;
  /** Like `time`, but also before every result that an upstream operator still holds back. */
  readonly releasedTo: number;
}

/** Results with timestamps of at least `from` are held back. They count until the time `until`. */
export interface Hold {
  readonly from: number;
  readonly until: number;
}

/** The horizons of one task, which follow the completeness of its input. */
export class TaskHorizons {
  readonly #host: TaskHost;
  readonly #pipeline: Pipeline;
  readonly #marks: TaskOffsetMetadata;
  /** In topological order, so that the horizon of `suppress` never passes its aggregate's. */
  readonly #ofStores = new Set<Horizon>();
  #ofPunctuators: Horizon | undefined;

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

  /** Returns the horizon of the stream-time punctuators, and applies it to all stages. */
  ofPunctuators(node: string): Horizon {
    this.#ofPunctuators ??= this.#limitPunctuators();
    this.#ofPunctuators.nodes.add(node);
    return this.#ofPunctuators;
  }

  /**
   * Advances the horizons, and emits the results that become due. The pipeline must be flushed,
   * since a cached update could belong to a window that closes. Calls `onAdvanced` if a stream time
   * has changed.
   */
  *advance(inputs: ReadonlyMap<string, Completeness>, onAdvanced: () => void): WaitingSteps {
    for (const horizon of this.all) {
      if (!horizon.advanceTo(this.#targetOf(horizon, inputs))) continue;
      onAdvanced();

      const { follower, time, highestTimestamp } = horizon;
      if (follower === undefined || follower.nextTime() > Math.min(time, highestTimestamp))
        continue;
      follower.release();
      yield* this.#pipeline.flush({ awaitsCalls: this.#pipeline.hasStateAhead });
    }
  }

  /** Returns the oldest hold upstream of these nodes that still counts at `time`, if any. */
  holdAbove(nodes: Iterable<string>, time: number): Hold | undefined {
    const { plan } = this.#host;
    const parents = [...nodes].flatMap((name) => parentsOf(plan.nodes.get(name)!));
    const above = plan.nodesAbove(parents);

    return [...this.#ofStores]
      .filter((horizon) => above.some(({ name }) => horizon.nodes.has(name)))
      .flatMap((horizon) => holdOf(horizon) ?? [])
      .filter(({ until }) => time < until)
      .sort((a, b) => a.from - b.from)[0];
  }

  #targetOf(horizon: Horizon, inputs: ReadonlyMap<string, Completeness>): number {
    const { plan, settings } = this.#host;
    // A task lacks the topics that have fewer partitions than its number.
    const relevant = topicsOf(
      settings.applicationId,
      plan.sourcesAbove([...horizon.nodes]),
    ).flatMap((topic) => inputs.get(topic) ?? []);
    const time = Math.min(this.#host.nowMs(), ...relevant.map((input) => input.time));
    // Punctuators drop nothing, so they need not wait for the results that are held upstream.
    if (horizon === this.#ofPunctuators || time <= horizon.time) return time;

    const heldFrom = this.holdAbove(horizon.nodes, time)?.from ?? Infinity;
    return Math.min(time, heldFrom - 1, ...relevant.map((input) => input.releasedTo));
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
  return {
    from: timestamp,
    until: awaitsHorizon ? Number.MAX_SAFE_INTEGER : releaseTime + QUIET_WAIT_MS,
  };
}

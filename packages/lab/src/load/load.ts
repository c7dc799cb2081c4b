import { Histogram, type Clock } from "@naru/runtime";
import { waitUntil } from "../cluster/wait-until.ts";
import { indexes, sum } from "../statistics.ts";
import type {
  Latencies,
  LoadAgent,
  LoadSpec,
  Pace,
  ProcessUsage,
  RecordCounts,
  Span,
} from "./load-agent.ts";
import { dueCount } from "./load-sender.ts";

const READY_LIMIT_MS = 60_000;

/** Producers and consumers run in separate agents, so that they do not delay each other. */
export interface Agents {
  readonly producing: readonly LoadAgent[];
  readonly consuming: readonly LoadAgent[];
}

/** The totals of all agents at one moment. */
export interface LoadSample extends Readonly<RecordCounts> {
  readonly atMs: number;
  /** One entry per agent that runs in a separate process. */
  readonly usages: readonly ProcessUsage[];
}

/** A load of producers and consumers that is distributed across agents. */
export class Load implements AsyncDisposable {
  readonly #clock: Clock;
  readonly #agents: Agents;
  readonly #spec: LoadSpec;

  constructor(clock: Clock, { producing, consuming }: Agents, spec: LoadSpec) {
    this.#clock = clock;
    this.#spec = spec;
    this.#agents = {
      producing: producing.slice(0, spec.producers.length),
      consuming: consuming.slice(0, spec.consumers.length),
    };
  }

  /**
   * Opens the agents, and waits for `markerCount` markers, which show that all partitions are read.
   */
  async open(markerCount: number, signal: AbortSignal): Promise<void> {
    const spec = this.#spec;
    const { producing, consuming } = this.#agents;
    const producers = splitRoundRobin(spec.producers, producing.length);
    const consumers = splitRoundRobin(spec.consumers, consuming.length);
    await Promise.all([
      ...producing.map((agent, index) =>
        agent.open({ ...spec, producers: producers[index]!, consumers: [] }),
      ),
      ...consuming.map((agent, index) =>
        agent.open({ ...spec, producers: [], payloads: [], consumers: consumers[index]! }),
      ),
    ]);
    const wait = { clock: this.#clock, signal, limitMs: READY_LIMIT_MS, everyMs: 20 };
    if (await waitUntil(async () => (await this.sample()).markers >= markerCount, wait)) return;
    throw new Error(`the consumers did not read every partition within ${READY_LIMIT_MS} ms.`);
  }

  get producerCount(): number {
    return this.#spec.producers.length;
  }

  /** Starts the producers. `pace` is the total across all of them. */
  async begin(pace: Pace): Promise<void> {
    const paces = this.#splitPace(pace);
    await Promise.all(this.#agents.producing.map((agent, index) => agent.begin(paces[index]!)));
  }

  /**
   * Starts the producers, and counts only the records that are scheduled within the given span,
   * relative to now. Resolves to the number of those records.
   */
  async beginCounting(pace: Pace, { fromMs, untilMs }: Span): Promise<number> {
    const startMs = Math.ceil(await this.#allAgents[0]!.nowMs());
    const span = { fromMs: startMs + fromMs, untilMs: startMs + untilMs };
    await Promise.all(this.#allAgents.map((agent) => agent.countOnly(span)));
    await this.begin({ ...pace, startMs });
    return sum(
      this.#splitPace(pace).map((each) => dueCount(each, untilMs) - dueCount(each, fromMs)),
    );
  }

  async setRecordLimit(recordCountMax: number): Promise<void> {
    const paces = this.#splitPace({ recordsPerSecond: 0, recordCountMax });
    await Promise.all(
      this.#agents.producing.map((agent, index) => agent.allow(paces[index]!.recordCountMax)),
    );
  }

  async pause(side: keyof Agents): Promise<void> {
    await Promise.all(this.#agents[side].map((agent) => agent.pause()));
  }

  async resume(side: keyof Agents): Promise<void> {
    await Promise.all(this.#agents[side].map((agent) => agent.resume()));
  }

  async sample(): Promise<LoadSample> {
    const all = await Promise.all(this.#allAgents.map((agent) => agent.counts()));
    const total = (name: Exclude<keyof RecordCounts, "failure">): number =>
      sum(all.map((counts) => counts[name]));
    return {
      atMs: this.#clock.monotonicMs(),
      sent: total("sent"),
      acknowledged: total("acknowledged"),
      failed: total("failed"),
      received: total("received"),
      receivedBytes: total("receivedBytes"),
      markers: total("markers"),
      failure: all.find(({ failure }) => failure !== undefined)?.failure,
      usages: all.flatMap(({ usage }) => usage ?? []),
    };
  }

  /** Returns the merged latencies recorded since the previous call. */
  async takeLatencies(): Promise<Latencies<Histogram>> {
    const all = await Promise.all(this.#allAgents.map((agent) => agent.takeLatencies()));
    return {
      delay: Histogram.merge(all.map(({ delay }) => delay)),
      publish: Histogram.merge(all.map(({ publish }) => publish)),
      endToEnd: Histogram.merge(all.map(({ endToEnd }) => endToEnd)),
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // Errors are ignored, because an earlier call has already reported a dead agent process.
    await Promise.allSettled(this.#allAgents.map((agent) => agent.close()));
  }

  /** Divides `pace` between the producing agents, in proportion to their producer counts. */
  #splitPace(pace: Pace): Pace[] {
    const count = this.producerCount;
    return splitRoundRobin(indexes(count), this.#agents.producing.length).map((share) => ({
      ...pace,
      recordsPerSecond: (pace.recordsPerSecond * share.length) / count,
      recordCountMax: sum(share.map((index) => Math.floor((pace.recordCountMax + index) / count))),
    }));
  }

  get #allAgents(): LoadAgent[] {
    return [...this.#agents.producing, ...this.#agents.consuming];
  }
}

/** Distributes items round-robin into at most `count` non-empty lists. */
export function splitRoundRobin<Item>(items: readonly Item[], count: number): Item[][] {
  return items
    .slice(0, count)
    .map((_, first) => items.filter((__, index) => index % count === first));
}

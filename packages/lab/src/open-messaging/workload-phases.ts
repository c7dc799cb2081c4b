import { messageOf, type Clock } from "@naru/runtime";
import { ProducerThrottle } from "../load/producer-throttle.ts";
import type { Load, LoadSample } from "../load/load.ts";
import { GB } from "../units.ts";
import type { DiskGuard } from "./disk-guard.ts";
import type { Period } from "./workload-result.ts";
import type { Workload } from "./workload.ts";

const MINUTE_MS = 60_000;
const PERIOD_MS = 10_000;
const SAMPLE_MS = 100;
const RECLAIM_INTERVAL_MS = 1_000;
/** A backlog of fewer records counts as drained. */
const DRAINED_COUNT = 1_000;
/** The run fails if the backlog makes no progress towards its target for this long. */
const STALL_LIMIT_MS = 120_000;

type Phase = "warm-up" | "building backlog" | "draining backlog" | "test";
export type PhaseListener = (phase: Phase, period: Period) => void;

export interface WorkloadOutcome {
  /** The reporting periods after the warm-up. */
  readonly periods: readonly Period[];
  /** Describes an early end of the run, the first failed send, or topics that were not deleted. */
  readonly trouble: string | undefined;
}

export interface WorkloadPhasesOptions {
  readonly workload: Workload;
  readonly load: Load;
  readonly guard: DiskGuard;
  /** Aborts when a disk is about to fill. */
  readonly lowSpace: AbortSignal;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly onPeriod: PhaseListener;
}

/** Runs the warm-up, backlog and test phases on an opened load, and reports every 10 s. */
export class WorkloadPhases {
  readonly #options: WorkloadPhasesOptions;
  readonly #throttle: ProducerThrottle | undefined;
  readonly #periods: Period[] = [];
  #periodStart: LoadSample | undefined;
  #reclaimAtMs = 0;

  constructor(options: WorkloadPhasesOptions) {
    const { producerRate, subscriptionsPerTopic } = options.workload;
    this.#options = options;
    this.#throttle =
      producerRate === 0 ? new ProducerThrottle(options.load, subscriptionsPerTopic) : undefined;
  }

  async run(): Promise<WorkloadOutcome> {
    const { workload, load, guard, signal } = this.#options;
    const periods = this.#periods;
    this.#periodStart = await load.sample();
    await load.begin({
      recordsPerSecond: workload.producerRate || Infinity,
      recordCountMax: guard.recordCountMax,
    });
    try {
      await this.#runPhase("warm-up", workload.warmupDurationMinutes * MINUTE_MS);
      if (workload.consumerBacklogSizeGB > 0) await this.#buildAndDrain();
      await this.#runPhase("test", workload.testDurationMinutes * MINUTE_MS);
      const { failed, failure } = await load.sample();
      return { periods, trouble: failure && `${failed} records failed: ${failure}` };
    } catch (error) {
      if (signal.aborted) throw error;
      return { periods, trouble: `The run ended early: ${messageOf(error)}` };
    }
  }

  async #runPhase(phase: Phase, ms: number): Promise<void> {
    if (ms === 0) return;
    const untilMs = this.#options.clock.monotonicMs() + ms;
    let sample = await this.#step(phase);
    while (sample.atMs < untilMs) sample = await this.#step(phase);
    if (sample !== this.#periodStart) await this.#endPeriod(phase, sample);
  }

  async #buildAndDrain(): Promise<void> {
    const { workload, load } = this.#options;
    const fullBacklog = (workload.consumerBacklogSizeGB * GB) / workload.messageSize;
    const drainedBacklog = Math.max(DRAINED_COUNT, fullBacklog * (1 - workload.backlogDrainRatio));
    await load.pause("consuming");
    await this.#waitForBacklog("building backlog", (backlog) => fullBacklog - backlog);
    await load.resume("consuming");
    await this.#waitForBacklog("draining backlog", (backlog) => backlog - drainedBacklog);
  }

  async #waitForBacklog(phase: Phase, distanceOf: (backlog: number) => number): Promise<void> {
    let nearest = { distance: Infinity, atMs: 0 };
    while (nearest.distance > 0) {
      const sample = await this.#step(phase);
      const backlog = this.#backlog(sample);
      if (distanceOf(backlog) < nearest.distance)
        nearest = { distance: distanceOf(backlog), atMs: sample.atMs };
      if (sample.atMs - nearest.atMs > STALL_LIMIT_MS) {
        throw new Error(`${phase} made no progress for 2 minutes, at ${backlog} records.`);
      }
    }
  }

  async #step(phase: Phase): Promise<LoadSample> {
    const { load, guard, lowSpace, clock, signal } = this.#options;
    await clock.after(SAMPLE_MS, signal);
    lowSpace.throwIfAborted();

    const sample = await load.sample();
    const isFull = sample.sent >= guard.recordCountMax;
    if (isFull || sample.atMs - this.#periodStart!.atMs >= PERIOD_MS)
      await this.#endPeriod(phase, sample);
    if (isFull)
      throw new Error(
        "the brokers did not delete consumed records in time to stay within --max-bytes. Raise it, or free some disk space.",
      );

    await this.#throttle?.apply(sample);
    if (sample.atMs >= this.#reclaimAtMs) {
      this.#reclaimAtMs = sample.atMs + RECLAIM_INTERVAL_MS;
      await guard.reclaimSpace(sample.acknowledged);
      await load.setRecordLimit(guard.recordCountMax);
    }
    return sample;
  }

  async #endPeriod(phase: Phase, end: LoadSample): Promise<void> {
    const start = this.#periodStart!;
    const rateOf = (name: "acknowledged" | "failed" | "received"): number =>
      ((end[name] - start[name]) * 1_000) / (end.atMs - start.atMs);
    const period = {
      ...(await this.#options.load.takeLatencies()),
      publishRate: rateOf("acknowledged"),
      publishErrorRate: rateOf("failed"),
      consumeRate: rateOf("received"),
      backlog: this.#backlog(end),
    };
    this.#periodStart = end;
    if (phase !== "warm-up") this.#periods.push(period);
    this.#options.onPeriod(phase, period);
  }

  #backlog({ acknowledged, received }: LoadSample): number {
    return Math.max(0, acknowledged * this.#options.workload.subscriptionsPerTopic - received);
  }
}

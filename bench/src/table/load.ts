import type { MeasuredBroker } from "../brokers/measured-broker.ts";
import type { LoadResult } from "../load/load-result.ts";
import { Figure } from "./figure.ts";
import type { Row } from "./row.ts";

/** The target and relative length of one trial of a load. */
export interface Trial {
  readonly broker: MeasuredBroker;
  readonly topic: string;
  /** Scales the trial's length: 1 for a measured trial, less for a warm-up. */
  readonly lengthScale: number;
}

/** A workload that runs against each contestant, on a separate topic. */
export interface Load {
  readonly name: string;
  /** Default: 1. */
  readonly partitions?: number;
  /** Additional contestants besides Naru and Kafka. */
  readonly others?: readonly string[];
  /** Whether to also measure the whole machine's CPU time, including writeback to disk. */
  readonly countsMachine?: boolean;
  /** Whether trials take long. The quick table runs only one round of such a load. */
  readonly isLong?: boolean;
  /** The length of the warm-up, in trials. Default: 0.5. */
  readonly warmUpScale?: number;
  prepare?(trial: Trial): Promise<unknown>;
  run(trial: Trial): Promise<LoadResult>;
}

/** Duration of one trial of a raw load. */
export const TRIAL_MS = 500;
const SATURATED_CORES = 0.9;
const MB = 2 ** 20;

/** The results of all trials of one load. */
export class LoadMeasurements {
  readonly name: string;
  readonly perSecond = new Figure();
  readonly perCpuSecond = new Figure();
  readonly microsEach = new Figure();
  readonly mbPerSecond = new Figure();
  readonly mbPerCpuSecond = new Figure();
  readonly cpuMsPerMb = new Figure();
  readonly mbPerMachineSecond = new Figure();
  readonly averageMs = new Figure();
  readonly p99Ms = new Figure();
  /** Average number of cores used by the broker and by the load generator. */
  readonly brokerCores = new Figure();
  readonly loadCores = new Figure();
  readonly memoryMb = new Figure();
  readonly longestIterationMs = new Figure();

  constructor(name: string) {
    this.name = name;
  }

  /** Returns a table row for one of the figures, without a target. */
  row(unit: string, figure: Figure): Row {
    const loadCores = this.loadCores.naru.median;
    const isLoadBound = loadCores > SATURATED_CORES && loadCores > this.brokerCores.naru.median;
    return { label: `${this.name}: ${unit}`, figure, isLoadBound };
  }

  add(name: string, work: LoadResult, cpuSeconds: { broker: number; machine: number }): void {
    const { count, seconds, latencyMs } = work;
    const megabytes = work.bytes / MB;
    this.perSecond.add(name, count / seconds);
    this.perCpuSecond.add(name, count / cpuSeconds.broker);
    this.microsEach.add(name, (cpuSeconds.broker * 1e6) / count);
    this.mbPerSecond.add(name, megabytes / seconds);
    this.mbPerCpuSecond.add(name, megabytes / cpuSeconds.broker);
    this.cpuMsPerMb.add(name, (cpuSeconds.broker * 1e3) / megabytes);
    // Machine CPU time has coarse resolution, so the broker's time is used as a lower bound.
    const machineSeconds = Math.max(cpuSeconds.machine - work.cpuSeconds, cpuSeconds.broker);
    this.mbPerMachineSecond.add(name, megabytes / machineSeconds);
    this.brokerCores.add(name, cpuSeconds.broker / seconds);
    this.loadCores.add(name, work.cpuSeconds / seconds);
    if (latencyMs === undefined) return;
    this.averageMs.add(name, latencyMs.average);
    this.p99Ms.add(name, latencyMs.p99);
  }
}

import type { MeasuredBroker } from "../brokers/measured-broker.ts";
import type { Work } from "../load/work.ts";
import { Figure } from "./figure.ts";
import type { Row } from "./row.ts";

/** Where a load runs, and for how long. */
export interface Turn {
  readonly broker: MeasuredBroker;
  readonly topic: string;
  /** 1 for a turn that counts, less for one that warms up. */
  readonly share: number;
}

/** What the contestants take turns at, each on a topic of its own. */
export interface Load {
  readonly name: string;
  /** Default: 1. */
  readonly partitions?: number;
  /** Who takes part beside Naru and Kafka. */
  readonly others?: readonly string[];
  /** Whether the processor time of the whole machine is counted, too, until all is on disk. */
  readonly countsMachine?: boolean;
  /** Its turns are long: the quick table has only one of them. */
  readonly isLong?: boolean;
  prepare?(turn: Turn): Promise<unknown>;
  run(turn: Turn): Promise<Work>;
}

/** A turn of a raw load lasts so long. */
export const TURN_MS = 500;
const BOUND_SHARE = 0.9;
const MB = 2 ** 20;

/** What the turns of one load came to. */
export class Measured {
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
  /** Cores that the broker and the load kept busy. */
  readonly brokerCores = new Figure();
  readonly loadCores = new Figure();
  readonly memoryMb = new Figure();
  readonly longestTurnMs = new Figure();

  constructor(name: string) {
    this.name = name;
  }

  /** A row of one of its figures, without an aim. */
  row(unit: string, figure: Figure): Row {
    const loadCores = this.loadCores.ours.median;
    const isLoadBound = loadCores > BOUND_SHARE && loadCores > this.brokerCores.ours.median;
    return { question: `${this.name}: ${unit}`, figure, isLoadBound };
  }

  add(name: string, work: Work, cpuSeconds: { broker: number; machine: number }): void {
    const { count, seconds, latencyMs } = work;
    const megabytes = work.bytes / MB;
    this.perSecond.add(name, count / seconds);
    this.perCpuSecond.add(name, count / cpuSeconds.broker);
    this.microsEach.add(name, (cpuSeconds.broker * 1e6) / count);
    this.mbPerSecond.add(name, megabytes / seconds);
    this.mbPerCpuSecond.add(name, megabytes / cpuSeconds.broker);
    this.cpuMsPerMb.add(name, (cpuSeconds.broker * 1e3) / megabytes);
    // The machine's time is counted in coarse ticks, and cannot be less than the broker's.
    const machineSeconds = Math.max(cpuSeconds.machine - work.cpuSeconds, cpuSeconds.broker);
    this.mbPerMachineSecond.add(name, megabytes / machineSeconds);
    this.brokerCores.add(name, cpuSeconds.broker / seconds);
    this.loadCores.add(name, work.cpuSeconds / seconds);
    if (latencyMs === undefined) return;
    this.averageMs.add(name, latencyMs.average);
    this.p99Ms.add(name, latencyMs.p99);
  }
}

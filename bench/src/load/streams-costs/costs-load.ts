/** The release that the working tree is compared with. Its stream time does not wait for input. */
export const BASELINE = { version: "0.10.0", commit: "d4d18da5" } as const;

export const variants = ["default", "at_least_once", "baseline"] as const;
export type Variant = (typeof variants)[number];

export const sizes = ["usual", "tenfold"] as const;
export type Size = (typeof sizes)[number];

export const routes = ["direct", "repartition"] as const;
export type Route = (typeof routes)[number];

export const resultKinds = ["final", "update"] as const;
export type ResultKind = (typeof resultKinds)[number];

export const statistics = { median: 0.5, p99: 0.99 } as const;

export const LIVE = {
  /** Not a multiple of 500 ms, so that windows close at different phases of periodic timers. */
  windowMs: 700,
  graceMs: 1_000,
  /** The mean time between two sends. Each send has one record for every key. */
  sendIntervalMs: 100,
  warmUpMs: 5_000,
  measuredMs: 15_000,
  sizes: {
    usual: { partitionCount: 4, keyCount: 20 },
    tenfold: { partitionCount: 40, keyCount: 200 },
  },
} as const;

/** Every key has one record in each window, so each record adds a row to the store. */
export const BACKLOG = {
  windowMs: 60_000,
  graceMs: 5_000,
  partitionCount: 4,
  keyCount: 250,
  sampledKeyCount: 10,
  sampleIntervalMs: 100,
  hours: { usual: 4, tenfold: 40 },
} as const;

export const backlogMetrics = [
  "peak rows",
  "peak MB on disk",
  "peak MB of memory",
  "records counted",
] as const;
export type BacklogMetric = (typeof backlogMetrics)[number];

export function backlogRecordCount(size: Size): number {
  return ((BACKLOG.hours[size] * 3_600_000) / BACKLOG.windowMs) * BACKLOG.keyCount;
}

export function delayName(size: Size, route: Route, kind: ResultKind, statistic: string): string {
  return `${size}, ${route}: ${kind}, ${statistic} ms`;
}

export function backlogName(size: Size, metric: BacklogMetric): string {
  return `${size} backlog: ${metric}`;
}

/** The argument of run.ts. */
export interface Trial {
  readonly variant: Variant;
  readonly route: Route;
  readonly bootstrapServers: string;
  readonly applicationId: string;
  readonly stateDir: string;
  readonly input: string;
  /** The number of records in the input, if it is a backlog. */
  readonly backlogCount?: number;
}

export function outputTopic({ applicationId }: Trial, kind: ResultKind): string {
  return `${kind}-${applicationId}`;
}

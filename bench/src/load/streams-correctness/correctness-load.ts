export const scenarioNames = ["stop", "join", "clock", "kills"] as const;
export type ScenarioName = (typeof scenarioNames)[number];

/** The name of the column with the correct results. */
export const EXPECTED = "expected";

/** The size of a tumbling window, and the maximum time between the two records of a join. */
export const WINDOW_MS = 60_000;
export const GRACE_MS = 5_000;
/** Longer than the default commit interval of Kafka Streams, which is 30 s. */
export const UPTIME_MS = 35_000;

export const STOP = { afterMs: 10_000, durationMs: 300_000 } as const;
export const PAYMENT_DELAY_MS = 500;
export const CLOCK_AHEAD_MS = 3_000_000;
export const KILL_COUNT = 5;

export interface Input {
  readonly partitionCount: number;
  /** The number of events or orders, which is also the correct result. */
  readonly count: number;
  readonly perSecond: number;
}

export const inputs: Readonly<Record<ScenarioName, Input>> = {
  stop: { partitionCount: 4, count: 8_000, perSecond: 25 },
  join: { partitionCount: 4, count: 3_600, perSecond: 1 },
  clock: { partitionCount: 1, count: 600, perSecond: 2 },
  kills: { partitionCount: 2, count: 12_000, perSecond: 30 },
};

/** The argument of run.ts and Correctness.java. */
export interface Trial {
  readonly scenario: ScenarioName;
  readonly bootstrapServers: string;
  readonly applicationId: string;
  readonly stateDir: string;
  readonly topics: Readonly<Record<"events" | "payments" | "output", string>>;
  readonly windowMs: number;
  readonly graceMs: number;
}

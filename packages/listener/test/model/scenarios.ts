// The runs of the model in CI. A scenario fixes the values that some rare branches need, and the
// seed draws the others. It therefore keeps reaching those branches when the scheduling changes.
import assert from "node:assert/strict";
import { coveringSeeds, NO_WAITS, planOf, type Plan } from "./plan.ts";

interface Scenario {
  readonly fixed: Partial<Plan>;
  readonly seeds: readonly number[];
}

const firstSeeds = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1);

/** Returns a scenario whose plans have many different pairs of values. */
function varied(fixed: Partial<Plan>, count: number): Scenario {
  return { fixed, seeds: coveringSeeds(fixed).slice(0, count) };
}

const scattered: Partial<Plan> = {
  ...NO_WAITS,
  hasScatteredBacklog: true,
  partitionCount: 1,
  ordering: "key",
  isolateHotKeys: true,
  policy: "retries forever",
  concurrency: 8,
  handlerTimeoutMs: undefined,
  hasAbortedInput: false,
  hasPauses: false,
  rejected: "nothing",
  faults: "rebalances",
};

export const scenarios: Readonly<Record<string, Scenario>> = {
  // Only runs without faults check the waits, the delay of commits, and all duplicates.
  "stable group": varied({ faults: "none" }, 10),
  "graceful handovers": varied({ faults: "rebalances", rejected: "nothing" }, 12),
  "full metadata": { fixed: { ...scattered, batch: false }, seeds: firstSeeds(2) },
  "full metadata in batches": { fixed: { ...scattered, batch: true }, seeds: firstSeeds(1) },
  "replaced ranges": {
    fixed: {
      ...NO_WAITS,
      faults: "unclean election",
      hasDowntime: true,
      outage: "hot row",
      isolateHotKeys: false,
      handlerTimeoutMs: undefined,
      partitionCount: 3,
      ordering: "key",
      policy: "retries forever",
      concurrency: 8,
      maxBufferedBytes: undefined,
      hasPauses: false,
      rejected: "nothing",
    },
    seeds: firstSeeds(3),
  },
  "partial revocations": {
    fixed: {
      ...NO_WAITS,
      batch: "fills",
      partitionCount: 6,
      membership: "cooperative-sticky",
      maxPollIntervalMs: 6_500,
      handlerTimeoutMs: 10_000,
      faults: "crashes",
    },
    seeds: [1, 3],
  },
  "abandoned members": {
    fixed: {
      ...NO_WAITS,
      batch: true,
      ordering: "key",
      partitionCount: 6,
      policy: "dead letters",
      maxPollIntervalMs: 6_500,
      hasStalledForwarding: true,
      rejected: "forwarded records",
      faults: "crashes",
    },
    seeds: firstSeeds(2),
  },
  "interrupted transactions": {
    fixed: {
      ...NO_WAITS,
      transactional: true,
      partitionCount: 6,
      maxPollIntervalMs: 6_500,
      concurrency: 8,
      outage: "none",
      faults: "crashes",
    },
    seeds: [3, 8],
  },
  "exhausted rereads": {
    fixed: {
      ...NO_WAITS,
      hasRecurringRuns: true,
      ordering: "key",
      isolateHotKeys: "with collisions",
      concurrency: 8,
      partitionCount: 1,
      hasDowntime: true,
      rejected: "nothing",
    },
    seeds: [2, 11, 29],
  },
  // These seeds have an unclean election with a small metadata limit, a pause beside a due batch,
  // and a process that is frozen during a revocation.
  "rare races": { fixed: NO_WAITS, seeds: [1_109, 1_402, 1_551] },
  // A call waits for the rate limit after its transaction has begun, and then times out.
  "respaced calls": {
    fixed: { rateLimit: "high", delayMs: 5_000, hasHoldDelays: true },
    seeds: [113],
  },
  "any plan": { fixed: {}, seeds: coveringSeeds() },
};

export interface Run {
  readonly name: string;
  readonly seed: number;
  readonly plan: Plan;
}

export function runOf(scenario: string, seed: number): Run {
  const { fixed } = scenarios[scenario] ?? assert.fail(`there is no scenario "${scenario}"`);
  const plan = planOf(seed, fixed);
  return { name: `${scenario}, seed ${seed}`, seed, plan };
}

export const runs: readonly Run[] = Object.entries(scenarios).flatMap(([name, { seeds }]) =>
  seeds.map((seed) => runOf(name, seed)),
);

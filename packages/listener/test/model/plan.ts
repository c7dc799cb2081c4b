// The options and faults that a run of the model combines. To add an option, list its values in
// `dimensions`, its invalid pairs in `conflicts`, and pass it on in `listenerOptionsOf`.
import type { BatchOptions, ListenerOptions } from "@naru/listener";
import { SimulatedRandom } from "@naru/runtime/simulated";

export class TemporaryError extends Error {}
export class ConstraintError extends Error {}

export const BATCH_SIZE_MAX = 12;

/** How failures are handled. Each later delay is twice the one before it. */
export interface Policy {
  readonly options: ListenerOptions;
  readonly attempts: number;
  readonly firstDelayMs: number;
  /** Whether an error filter lets the error be retried. */
  readonly isRetried?: (error: Error) => boolean;
}

const chain = { attempts: 3, backoff: { delay: 500, multiplier: 2 } };
const inTopics = { attempts: 3, firstDelayMs: 500 };
const includeNames = ["TemporaryError", "Hold", "TimeoutError"];

export const policies = {
  "retries forever": { options: { retry: {} }, attempts: Infinity, firstDelayMs: 100 },
  "one attempt": { options: { retry: { attempts: 1 } }, attempts: 1, firstDelayMs: 100 },
  "three attempts": { options: { retry: { attempts: 3 } }, attempts: 3, firstDelayMs: 100 },
  "dead letters": { options: { deadLetterTopic: true }, attempts: Infinity, firstDelayMs: 100 },
  "dead letters after three attempts": {
    options: { deadLetterTopic: true, retry: { attempts: 3 } },
    attempts: 3,
    firstDelayMs: 100,
  },
  "retry topics": { ...inTopics, options: { retryableTopic: chain } },
  "included errors": {
    ...inTopics,
    options: { retryableTopic: { ...chain, includeNames } },
    isRetried: ({ constructor, name }) =>
      includeNames.includes(constructor.name) || includeNames.includes(name),
  },
  "excluded errors": {
    ...inTopics,
    options: { retryableTopic: { ...chain, exclude: [ConstraintError] } },
    isRetried: (error) => !(error instanceof ConstraintError),
  },
} satisfies Record<string, Policy>;

const classic = { sessionTimeoutMs: 6_000, heartbeatIntervalMs: 1_000 };
const memberships = {
  range: classic,
  "cooperative-sticky": { ...classic, partitionAssignmentStrategy: "cooperative-sticky" },
  "consumer protocol": { groupProtocol: "consumer" },
} as const;

const keysOf = <Table extends object>(table: Table) => Object.keys(table) as (keyof Table)[];

export const dimensions = {
  ordering: ["partition", "key", "none"],
  batch: [false, true, "fills"],
  hasOrderingKey: [false, true],
  /** The processes then have different limits, and some have the option off. */
  isolateHotKeys: [false, true, "with collisions"],
  policy: keysOf(policies),
  transactional: [false, true],
  concurrency: [1, 3, 8],
  membership: keysOf(memberships),
  handlerTimeoutMs: [undefined, 10_000],
  /** With `latest`, every record written after a listener has started must be delivered. */
  autoOffsetReset: ["earliest", "latest"],
  /** Some handlers run longer than this, so their partitions are reassigned while they run. */
  maxPollIntervalMs: [undefined, 6_500],
  /** Only a few records fit, so backpressure pauses partitions repeatedly. */
  maxBufferedBytes: [undefined, 8_000],
  /** Whether the records are produced in transactions, some of which abort. */
  hasAbortedInput: [false, true],
  hasDatabaseOutage: [false, true],
  /**
   * Handlers always fail, and processes always join and leave. Every value but the first adds
   * killed processes, network faults and power losses. The later ones also remove records.
   */
  faults: ["none", "crashes", "power loss", "unclean election", "deleted records", "new topic"],
} as const;

export type Plan = {
  readonly [Name in keyof typeof dimensions]: (typeof dimensions)[Name][number];
};

/** The pairs that a listener refuses, or for which it promises nothing. */
export const conflicts: readonly Partial<Plan>[] = [
  { batch: true, ordering: "none" },
  { batch: "fills", ordering: "none" },
  { batch: "fills", transactional: true },
  { hasOrderingKey: true, ordering: "partition" },
  { hasOrderingKey: true, ordering: "none" },
  { transactional: true, ordering: "key" },
  { transactional: true, ordering: "none" },
  { transactional: true, hasOrderingKey: true },
  ...([true, "with collisions"] as const).flatMap((isolateHotKeys): Partial<Plan>[] => [
    { isolateHotKeys, ordering: "partition" },
    { isolateHotKeys, ordering: "none" },
    { isolateHotKeys, hasOrderingKey: true },
    { isolateHotKeys, transactional: true },
  ]),
  { faults: "none", maxPollIntervalMs: 6_500 },
  // A transaction commits an offset by topic name, so a process can commit one for the new topic
  // and exit before it finds the new ID.
  { faults: "new topic", transactional: true },
  { faults: "new topic", autoOffsetReset: "latest" },
];

/** The values of `isolateHotKeys` that the processes take in turn. */
const ISOLATION_LIMITS = [true, 1, 128, false];
/** Small enough that a hot row fills it. */
const ISOLATION_BUFFER_BYTES = 30_000;

export function listenerOptionsOf(
  plan: Plan,
  processIndex = 0,
): Omit<ListenerOptions, "batch"> & { batch: boolean | BatchOptions } {
  const { ordering, batch, transactional, concurrency, handlerTimeoutMs, maxBufferedBytes } = plan;
  return {
    ...policies[plan.policy].options,
    ordering,
    batch: batch === "fills" ? { maxRecords: BATCH_SIZE_MAX, maxWaitMs: 400 } : batch,
    transactional,
    concurrency,
    handlerTimeoutMs,
    maxBufferedBytes,
    ...(plan.isolateHotKeys && {
      isolateHotKeys: ISOLATION_LIMITS[processIndex % ISOLATION_LIMITS.length],
      maxBufferedBytes: maxBufferedBytes ?? ISOLATION_BUFFER_BYTES,
    }),
    orderingKey: plan.hasOrderingKey ? ({ headers }) => headers.get("row") ?? null : undefined,
    consumer: {
      ...memberships[plan.membership],
      autoOffsetReset: plan.autoOffsetReset,
      maxPollIntervalMs: plan.maxPollIntervalMs,
      maxPollRecords: BATCH_SIZE_MAX,
      ...(plan.hasAbortedInput ? { isolationLevel: "read_committed" } : {}),
    },
  };
}

export function policyOf({ policy }: Plan): Policy {
  return policies[policy];
}

export function hasRetryTopics(plan: Plan): boolean {
  return policyOf(plan).options.retryableTopic !== undefined;
}

export function hasDeadLetters(plan: Plan): boolean {
  return hasRetryTopics(plan) || policyOf(plan).options.deadLetterTopic === true;
}

export function includes(plan: Partial<Plan>, part: Partial<Plan>): boolean {
  return keysOf(part).every((name) => name in plan && plan[name] === part[name]);
}

/** Draws a plan. Every valid combination is equally likely. */
export function planOf(seed: number): Plan {
  const random = new SimulatedRandom(`plan ${seed}`);
  for (;;) {
    const entries = Object.entries(dimensions).map(([name, values]) => [
      name,
      values[random.integer(values.length)],
    ]);
    const plan = Object.fromEntries(entries) as Plan;
    if (!conflicts.some((each) => includes(plan, each))) return plan;
  }
}

/** Returns a few seeds whose plans together contain every valid pair of values. */
export function coveringSeeds(): number[] {
  const candidates = Array.from({ length: 1_000 }, (_, seed) => {
    const values = Object.entries(planOf(seed)).map((entry) => entry.join("="));
    const pairs = values.flatMap((one, at) => values.slice(at + 1).map((other) => one + other));
    return { seed, pairs };
  });

  const seeds: number[] = [];
  for (;;) {
    const best = candidates.reduce((a, b) => (b.pairs.length > a.pairs.length ? b : a));
    if (best.pairs.length === 0) return seeds;

    const covered = new Set(best.pairs);
    for (const each of candidates) each.pairs = each.pairs.filter((pair) => !covered.has(pair));
    seeds.push(best.seed);
  }
}

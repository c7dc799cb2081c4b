// The options and faults that a run of the model combines. To add an option, list its values in
// `dimensions`, its invalid pairs in `conflicts`, and pass it on in `listenerOptionsOf`.
import type { BatchOptions, ListenerOptions, RateLimit } from "@naru/listener";
import { SimulatedRandom } from "@naru/runtime/simulated";

export class TemporaryError extends Error {}
export class ConstraintError extends Error {}

export const BATCH_SIZE_MAX = 12;
export const BATCH_WAIT_MS = 400;
/** The part of the concurrency that retries may use, unless the listener has partition order. */
const RETRY_SLOT_RATIO = 3 / 4;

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

/** The input averages 13 records a second, so the second limit holds back only its bursts. */
const rateLimits = { low: { calls: 8, perMs: 1_000 }, high: { calls: 5, perMs: 100 } };

const keysOf = <Table extends object>(table: Table) => Object.keys(table) as (keyof Table)[];

const mainDimensions = {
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
  partitionCount: [1, 3, 6],
  /** The handler fails for every record for a while, or for the hot row until the input ends. */
  outage: ["none", "database", "hot row"],
  /** Whether the application pauses and resumes its listener, and single partitions. */
  hasPauses: [false, true],
  /** Whether all processes stop twice. They miss the loss of records, and then find a backlog. */
  hasDowntime: [false, true],
  /** The requests that brokers reject repeatedly. Long offset metadata is always rejected. */
  rejected: ["nothing", "forwarded records", "commits", "long metadata"],
  /**
   * Handlers always fail. From "rebalances" on, processes join and leave. From "crashes" on, there
   * are killed processes, network faults and power losses. The later values also remove records.
   */
  faults: [
    "none",
    "rebalances",
    "crashes",
    "power loss",
    "unclean election",
    "deleted records",
    "new topic",
  ],
} as const;

/** These have their own random stream, so that a pinned seed keeps its other values. */
const waitDimensions = {
  rateLimit: [undefined, ...keysOf(rateLimits)],
  /** The longer delay outlasts many assignments. */
  delayMs: [undefined, 700, 5_000],
  /** Whether some records throw a `Hold` with a delay. */
  hasHoldDelays: [false, true],
} as const;

export const NO_WAITS = { rateLimit: undefined, delayMs: undefined, hasHoldDelays: false } as const;

export const dimensions = { ...mainDimensions, ...waitDimensions };

export type Plan = {
  readonly [Name in keyof typeof dimensions]: (typeof dimensions)[Name][number];
} & {
  /** Replaces the input with one that fills the offset metadata. It is too slow for a dimension. */
  readonly hasScatteredBacklog?: true;
  /** Several hot rows recur in runs, and the budget for their rereads often runs out. */
  readonly hasRecurringRuns?: true;
  /** Makes the rejection of forwarded records long and retriable, so that their writes stall. */
  readonly hasStalledForwarding?: true;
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
  { faults: "rebalances", maxPollIntervalMs: 6_500 },
  ...(["retries forever", "one attempt", "three attempts"] as const).map(
    (policy): Partial<Plan> => ({ policy, rejected: "forwarded records" }),
  ),
  { faults: "new topic", autoOffsetReset: "latest" },
];

/** The values of `isolateHotKeys` that the processes take in turn. */
const ISOLATION_LIMITS = [undefined, 1, 128, false];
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
    batch: batch === "fills" ? { maxRecords: BATCH_SIZE_MAX, maxWaitMs: BATCH_WAIT_MS } : batch,
    transactional,
    concurrency,
    handlerTimeoutMs,
    maxBufferedBytes,
    rateLimit: rateLimitOf(plan),
    delayMs: plan.delayMs,
    isolateHotKeys: false,
    ...(plan.isolateHotKeys && {
      isolateHotKeys: ISOLATION_LIMITS[processIndex % ISOLATION_LIMITS.length],
      maxBufferedBytes: maxBufferedBytes ?? ISOLATION_BUFFER_BYTES,
    }),
    ...(plan.hasScatteredBacklog && { isolateHotKeys: 128, maxBufferedBytes: undefined }),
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

export function rateLimitOf({ rateLimit }: Plan): RateLimit | undefined {
  return rateLimit && rateLimits[rateLimit];
}

export function hasRetryTopics(plan: Plan): boolean {
  return policyOf(plan).options.retryableTopic !== undefined;
}

export function hasDeadLetters(plan: Plan): boolean {
  return hasDltHandler(plan) || policyOf(plan).attempts < Infinity;
}

/** An implied dead-letter topic cannot have a `dltHandler`. */
export function hasDltHandler(plan: Plan): boolean {
  return hasRetryTopics(plan) || policyOf(plan).options.deadLetterTopic === true;
}

export function retrySlotCountOf({ concurrency, ordering }: Plan): number {
  return ordering === "partition" ? concurrency : Math.ceil(concurrency * RETRY_SLOT_RATIO);
}

/** Whether a rejected record stops its partition. */
export function stopsPartitions(plan: Plan): boolean {
  return !hasDeadLetters(plan);
}

/** Whether processes, networks and brokers work without interruption. */
export function isHealthy({ faults }: Plan): boolean {
  return faults === "none" || faults === "rebalances";
}

/** Whether each revocation commits all finished records. */
export function hasGracefulHandovers(plan: Plan): boolean {
  return isHealthy(plan) && plan.rejected !== "commits" && plan.rejected !== "long metadata";
}

export function includes(plan: Partial<Plan>, part: Partial<Plan>): boolean {
  return keysOf(part).every((name) => name in plan && plan[name] === part[name]);
}

/**
 * Draws a plan with some fixed values. Half of the plans draw no waits, as most listeners have
 * none. Apart from that, every valid combination is equally likely.
 */
export function planOf(seed: number, fixed: Partial<Plan> = {}): Plan {
  const random = new SimulatedRandom(`plan ${seed}`);
  const waitRandom = new SimulatedRandom(`waits ${seed}`);
  const waits = waitRandom.next() < 0.5 ? NO_WAITS : draw(waitDimensions, waitRandom);
  for (;;) {
    const plan = { ...draw(mainDimensions, random), ...waits, ...fixed } as Plan;
    if (!conflicts.some((each) => includes(plan, each))) return plan;
  }
}

function draw(table: Record<string, readonly unknown[]>, random: SimulatedRandom): Partial<Plan> {
  return Object.fromEntries(
    Object.entries(table).map(([name, values]) => [name, values[random.integer(values.length)]]),
  );
}

/** Returns seeds whose plans contain every valid pair of values. The first ones add the most. */
export function coveringSeeds(fixed: Partial<Plan> = {}): number[] {
  const candidates = Array.from({ length: 1_000 }, (_, seed) => {
    const values = Object.entries(planOf(seed, fixed)).map((entry) => entry.join("="));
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

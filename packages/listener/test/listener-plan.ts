import { SimulatedRandom } from "@naru/runtime/simulated";

export const memberships = {
  range: { sessionTimeoutMs: 6_000, heartbeatIntervalMs: 1_000 },
  "cooperative-sticky": {
    partitionAssignmentStrategy: "cooperative-sticky",
    sessionTimeoutMs: 6_000,
    heartbeatIntervalMs: 1_000,
  },
  "the consumer protocol": { groupProtocol: "consumer" },
} as const;
const orderings = ["partition", "key", "none"] as const;

const ATTEMPTS = 3;

/** How the listeners of a simulation are set up: what they promise follows from it. */
export interface ListenerPlan {
  readonly membership: keyof typeof memberships;
  readonly ordering: (typeof orderings)[number];
  readonly concurrency: number;
  readonly retries: "in place" | "from topics";
  /** Tries in all; undefined: until it succeeds, in place. */
  readonly attempts: number | undefined;
  readonly handlerTimeoutMs: number | undefined;
  /** With `latest`, what is written once a listener has started is promised to come. */
  readonly autoOffsetReset: "earliest" | "latest";
  /** Some outlast it: their partitions move while they are in work. */
  readonly maxPollIntervalMs: number | undefined;
  /** Room for a few records: partitions are held up again and again. */
  readonly maxBufferedBytes: number | undefined;
  /** The records come in transactions, of which some are aborted. */
  readonly inTransactions: boolean;
  /** Nothing fails but handlers. Processes come and go, and each record is done once. */
  readonly isPeaceful: boolean;
}

/** Nine seeds in a row have all orderings with all kinds of groups. */
export function planOf(seed: number): ListenerPlan {
  const chance = new SimulatedRandom(`plan ${seed}`);
  const names = Object.keys(memberships) as (keyof typeof memberships)[];
  const retries = chance.next() < 0.5 ? "in place" : "from topics";
  const isEndless = retries === "in place" && chance.next() < 0.5;
  const isPeaceful = chance.next() < 0.2;
  return {
    isPeaceful,
    retries,
    attempts: isEndless ? undefined : ATTEMPTS,
    membership: names[seed % names.length]!,
    ordering: orderings[Math.floor(seed / names.length) % orderings.length]!,
    concurrency: 1 + chance.integer(8),
    handlerTimeoutMs: chance.next() < 0.5 ? undefined : 10_000,
    autoOffsetReset: chance.next() < 0.5 ? "earliest" : "latest",
    maxPollIntervalMs: isPeaceful || chance.next() < 0.7 ? undefined : 6_500,
    maxBufferedBytes: chance.next() < 0.7 ? undefined : 4_000,
    inTransactions: chance.next() < 0.4,
  };
}

/** Waits between tries: they double. */
export const firstDelaysMs = { "in place": 100, "from topics": 500 } as const;

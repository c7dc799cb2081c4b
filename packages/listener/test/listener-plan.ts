import { SimulatedRandom } from "@naru/runtime/simulated";

export const groupOptions = {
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

/** The listener configuration of a simulation, which determines the guarantees to check. */
export interface ListenerPlan {
  readonly membership: keyof typeof groupOptions;
  readonly ordering: (typeof orderings)[number];
  readonly concurrency: number;
  readonly retries: "in place" | "from topics";
  /** Maximum attempts, or undefined for unlimited retries in place. */
  readonly attempts: number | undefined;
  readonly handlerTimeoutMs: number | undefined;
  /** With `latest`, every record written after a listener has started must be delivered. */
  readonly autoOffsetReset: "earliest" | "latest";
  /** Some handlers run longer than this, so their partitions are reassigned while they run. */
  readonly maxPollIntervalMs: number | undefined;
  /** If set, only a few records fit, so backpressure pauses partitions repeatedly. */
  readonly maxBufferedBytes: number | undefined;
  /** Whether the records are produced in transactions, some of which abort. */
  readonly inTransactions: boolean;
  /**
   * Whether only handlers fail. Processes still join and leave, and no record may be duplicated.
   */
  readonly hasOnlyHandlerFaults: boolean;
}

/** Derives a plan from a seed. Nine consecutive seeds cover each ordering with each group type. */
export function planOf(seed: number): ListenerPlan {
  const random = new SimulatedRandom(`plan ${seed}`);
  const names = Object.keys(groupOptions) as (keyof typeof groupOptions)[];
  const retries = random.next() < 0.5 ? "in place" : "from topics";
  const retriesForever = retries === "in place" && random.next() < 0.5;
  const hasOnlyHandlerFaults = random.next() < 0.2;
  return {
    hasOnlyHandlerFaults,
    retries,
    attempts: retriesForever ? undefined : ATTEMPTS,
    membership: names[seed % names.length]!,
    ordering: orderings[Math.floor(seed / names.length) % orderings.length]!,
    concurrency: 1 + random.integer(8),
    handlerTimeoutMs: random.next() < 0.5 ? undefined : 10_000,
    autoOffsetReset: random.next() < 0.5 ? "earliest" : "latest",
    maxPollIntervalMs: hasOnlyHandlerFaults || random.next() < 0.7 ? undefined : 6_500,
    maxBufferedBytes: random.next() < 0.7 ? undefined : 4_000,
    inTransactions: random.next() < 0.4,
  };
}

/** The first retry delay. Later delays double. */
export const firstDelaysMs = { "in place": 100, "from topics": 500 } as const;

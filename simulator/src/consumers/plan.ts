import type { SeededRandom } from "@naru/harness/seeded-random";

export const TOPICS = ["orders", "audit"];
export const GROUP_ID = "billing";
export const USER = "app";

/** Each API with each group protocol that it supports. */
export const API_PROTOCOL_PAIRS = [
  { api: "consumer", groupProtocol: "classic" },
  { api: "consumer", groupProtocol: "consumer" },
  { api: "consumer", groupProtocol: undefined },
  { api: "listener", groupProtocol: "classic" },
  { api: "listener", groupProtocol: "consumer" },
  { api: "listener", groupProtocol: undefined },
  { api: "kafkajs", groupProtocol: "classic" },
  { api: "kafkajs", groupProtocol: "consumer" },
] as const;

type Variant = (typeof API_PROTOCOL_PAIRS)[number] & { readonly isBatch: boolean };

/** The configuration of the application in one run. */
export type Plan = Variant & {
  readonly autoOffsetReset: "earliest" | "latest";
  readonly concurrency: number;
  readonly handlerMs: number;
  readonly valueBytes: number;
  readonly bufferBytes: number;
  readonly partitionFetchBytes: number;
  readonly maxPollRecords: number;
  readonly metadataMaxAgeMs: number;
  readonly rebalanceTimeoutMs?: number;
  readonly isCooperative?: boolean;
  /** Whether the drop-in restarts after a crash. */
  readonly restartsItself?: boolean;
};

/** Seeds rotate through the memberships. Each alternates between records and batches. */
export function variantOf(seed: number): Variant {
  const round = Math.floor(seed / API_PROTOCOL_PAIRS.length);
  return {
    ...API_PROTOCOL_PAIRS[seed % API_PROTOCOL_PAIRS.length]!,
    isBatch: (seed + round) % 2 === 1,
  };
}

export function planOf(seed: number, random: SeededRandom): Plan {
  const variant = variantOf(seed);
  // With "latest", a group may skip records whenever it is assigned a partition without a commit.
  const isLatest = variant.groupProtocol === undefined && random.chance(0.3);

  return {
    ...variant,
    autoOffsetReset: isLatest ? "latest" : "earliest",
    concurrency: random.pick([1, 3]),
    handlerMs: random.pick([0, 20, 200]),
    valueBytes: random.pick([20, 400]),
    bufferBytes: random.pick([2_000, 16_000, 1_000_000]),
    partitionFetchBytes: random.pick([500, 4_000, 1_000_000]),
    maxPollRecords: random.pick([3, 500]),
    metadataMaxAgeMs: random.pick([5_000, 5_000, 60_000]),
  };
}

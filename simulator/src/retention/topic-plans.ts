import type { Policy } from "./log-model.ts";
import { HOUR_MS } from "./scenario.ts";

/** A topic with one partition, and the operations on it besides writes. */
export interface TopicPlan {
  readonly name: string;
  /** The topic switches among these configurations. */
  readonly policies: readonly Policy[];
  readonly operation?: "delete records" | "recreate";
  /** The model does not count the bytes of markers, so `retention.bytes` must not apply. */
  readonly hasTransactions?: boolean;
}

// All periods of the simulation differ, so that a broker that confuses two of them is detected.
const unlimited: Policy = {
  "cleanup.policy": "delete",
  "retention.ms": -1,
  "retention.bytes": -1,
  "delete.retention.ms": 61 * HOUR_MS,
  "min.compaction.lag.ms": 29 * HOUR_MS,
};
const byTime: Policy = { ...unlimited, "retention.ms": 83 * HOUR_MS };
const bySize: Policy = { ...unlimited, "retention.bytes": 9_000 };
const compactAndDelete: Policy = { ...byTime, "cleanup.policy": "compact,delete" };
/** Its retention limits must have no effect. */
const compact: Policy = {
  ...unlimited,
  "cleanup.policy": "compact",
  "retention.ms": 47 * HOUR_MS,
  "retention.bytes": 5_000,
};
const compactWithoutLag: Policy = { ...compact, "min.compaction.lag.ms": 0 };

export const topicPlans: readonly TopicPlan[] = [
  { name: "by-time", policies: [byTime], hasTransactions: true },
  { name: "by-size", policies: [bySize] },
  { name: "trimmed", policies: [unlimited], operation: "delete records" },
  { name: "recreated", policies: [unlimited], operation: "recreate" },
  { name: "compacted", policies: [compact] },
  { name: "transactional", policies: [compactWithoutLag], hasTransactions: true },
  { name: "max-lag", policies: [{ ...compactWithoutLag, "max.compaction.lag.ms": 11 * HOUR_MS }] },
  { name: "windowed", policies: [compactAndDelete] },
  { name: "reconfigured", policies: [unlimited, byTime, bySize, compact] },
];

import type { Timer } from "@naru/runtime";
import type { Cluster } from "../cluster/cluster.ts";
import { GRACE_MS } from "../error-reporter.ts";
import type { TopicPartition } from "./topic-partition.ts";

const NAMED_COUNT_MAX = 10;

/** Logs `text` and the partitions that are still awaited after the grace period, if any. */
export function warnWhileWaiting(
  { runtime, logger }: Pick<Cluster, "runtime" | "logger">,
  text: string,
  pendingPartitions: () => readonly TopicPartition[],
): Timer {
  return runtime.clock.schedule(GRACE_MS, () => {
    const names = pendingPartitions().map(({ topic, partition }) => `${topic}-${partition}`);
    const omitted = names.splice(NAMED_COUNT_MAX);
    const rest = omitted.length > 0 ? ` and ${omitted.length} more` : "";
    if (names.length > 0) logger.warn(`${text} ${names.join(", ")}${rest}.`);
  });
}

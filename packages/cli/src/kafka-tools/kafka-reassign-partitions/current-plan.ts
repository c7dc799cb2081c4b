import type { Admin } from "@naru/client";
import { readPartitions, type PlacedPartition, runningBrokers } from "@naru/client/tools";
import { javaException } from "../framework/java-exception.ts";
import { planText, topicsOf, type Assignment } from "./plan.ts";

/** Returns the partitions of these topics. Throws if a topic is unknown. */
export async function partitionsOf(
  admin: Admin,
  topics: readonly string[],
): Promise<PlacedPartition[]> {
  const partitions = await readPartitions(admin, topics);
  const existingTopics = new Set(topicsOf(partitions));
  const missing = topics.find((name) => !existingTopics.has(name));
  if (missing === undefined) return partitions;
  throw new Error(javaException("UNKNOWN_TOPIC_OR_PARTITION", `Topic ${missing} not found.`));
}

/** Formats the current assignment and log directories as a rollback plan. */
export async function currentPlanText(
  admin: Admin,
  partitions: readonly Assignment[],
): Promise<string> {
  const replicaBrokerIds = new Set(partitions.flatMap(({ replicas }) => replicas));
  const brokers = await admin.describeLogDirs(
    (await runningBrokers(admin)).filter((id) => replicaBrokerIds.has(id)),
  );
  const logDirs = brokers.flatMap(({ brokerId, logDirs: directories }) =>
    directories.flatMap(({ logDir, replicas }) =>
      replicas
        .filter(({ isFuture }) => !isFuture)
        .map((replica) => ({ ...replica, brokerId, logDir })),
    ),
  );
  return planText({ partitions, logDirs });
}

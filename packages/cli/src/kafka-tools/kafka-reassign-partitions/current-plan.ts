import type { Admin } from "@naru/client";
import { javaException } from "../kafka-tool/java-exception.ts";
import { readPartitions, type PlacedPartition } from "../move/cluster-layout.ts";
import { runningBrokers } from "../move/throttles.ts";
import { planText, topicsOf, type Assignment } from "./plan.ts";

/** The partitions of these topics. Throws when a topic is unknown. */
export async function partitionsOf(
  admin: Admin,
  topics: readonly string[],
): Promise<PlacedPartition[]> {
  const partitions = await readPartitions(admin, topics);
  const found = new Set(topicsOf(partitions));
  const missing = topics.find((name) => !found.has(name));
  if (missing === undefined) return partitions;
  throw new Error(javaException("UNKNOWN_TOPIC_OR_PARTITION", `Topic ${missing} not found.`));
}

/**
 * The plan that leads back to where these partitions are now, with the folders of their replicas.
 */
export async function currentPlanText(
  admin: Admin,
  partitions: readonly Assignment[],
): Promise<string> {
  const holders = new Set(partitions.flatMap(({ replicas }) => replicas));
  const brokers = await admin.describeLogDirs(
    (await runningBrokers(admin)).filter((id) => holders.has(id)),
  );
  const logDirs = brokers.flatMap(({ brokerId, logDirs: folders }) =>
    folders.flatMap(({ logDir, replicas }) =>
      replicas
        .filter(({ isFuture }) => !isFuture)
        .map((replica) => ({ ...replica, brokerId, logDir })),
    ),
  );
  return planText({ partitions, logDirs });
}

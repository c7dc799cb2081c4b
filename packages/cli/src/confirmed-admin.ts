/** Admin clients after a cross-check, because a stale broker reports old replicas and members. */
import type { Kafka } from "@naru/client";
import { clusterBehind, ToolAdmin, type Cluster, type PublicAdmin } from "@naru/client/tools";

export async function confirmedAdmin(kafka: Kafka): Promise<PublicAdmin> {
  await clusterBehind(kafka).confirmBrokers();
  return kafka.admin();
}

export async function confirmedToolAdmin(cluster: Cluster): Promise<ToolAdmin> {
  await cluster.confirmBrokers();
  return new ToolAdmin(cluster);
}

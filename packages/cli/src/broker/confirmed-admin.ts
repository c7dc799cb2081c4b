import type { Kafka } from "@naru/client";
import { clusterBehind, type PublicAdmin } from "@naru/client/tools";

/** Returns the admin client after a cross-check, because a stale broker reports old replicas. */
export async function confirmedAdmin(kafka: Kafka): Promise<PublicAdmin> {
  await clusterBehind(kafka).confirmBrokers();
  return kafka.admin();
}

import type { Admin } from "@naru/client";
import { reachBrokers } from "@naru/lab/tools";
import type { Services } from "../services.ts";
import { clusterCommand, type ConnectionFlags } from "./cluster-command.ts";

/** Throws an actionable error unless the cluster is reachable and the topic exists. */
export async function requireTopic(
  admin: Admin,
  topic: string,
  flags: ConnectionFlags,
  services: Services,
): Promise<void> {
  const { stop: signal } = services;
  await reachBrokers(admin, signal);

  await admin.describeTopic(topic, { signal }).catch((cause: unknown) => {
    if ((cause as { code?: string }).code !== "UNKNOWN_TOPIC_OR_PARTITION") throw cause;
    const command = clusterCommand(["topic", "list"], flags, services);
    throw new Error(`Topic '${topic}' does not exist. List topics with: ${command}`, { cause });
  });
}

import type { Admin } from "@naru/client";
import { reachBrokers } from "@naru/lab/tools";
import { unknownTopicText } from "../topic/unknown-topic.ts";

/** Throws an actionable error unless the cluster is reachable and the topic exists. */
export async function requireTopic(
  admin: Admin,
  topic: string,
  signal: AbortSignal,
): Promise<void> {
  await reachBrokers(admin, signal);
  await admin.describeTopic(topic, { signal }).catch((error: unknown) => {
    const isUnknown = (error as { code?: string }).code === "UNKNOWN_TOPIC_OR_PARTITION";
    throw isUnknown ? new Error(unknownTopicText(topic), { cause: error }) : error;
  });
}

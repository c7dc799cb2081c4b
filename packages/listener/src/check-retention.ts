import { advise, type Logger } from "@naru/runtime";
import type { Kafka } from "@naru/client";
import type { ListenerSettings } from "./settings/listener-settings.ts";

/** Warns of each topic that may delete its records before they are due. Never rejects. */
export async function checkRetention(
  kafka: Kafka,
  logger: Logger,
  { topics, delayMs = 0 }: ListenerSettings,
): Promise<void> {
  const checks = (delayMs === 0 ? [] : topics.names).map(async (name) => {
    const [config] = await kafka.admin().describeConfigs([{ type: "topic", name }]);
    const retentionMs = Number(config!.entries.get("retention.ms")?.value);
    const deletes = config!.entries.get("cleanup.policy")?.value?.includes("delete") === true;
    if (!deletes || !(retentionMs >= 0 && retentionMs <= delayMs)) return;

    advise(
      { logger },
      "NARU_CONFIGURATION",
      `listener: ${name} can delete records before they are due, because its retention.ms ` +
        `(${retentionMs}) does not exceed delayMs (${delayMs}). Raise the topic's retention.ms.`,
    );
  });
  // The topic may not exist yet, and the listener needs no DescribeConfigs ACL.
  await Promise.allSettled(checks);
}

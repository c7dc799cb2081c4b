import type { ConsumerOptions, Kafka, ShareConsumerOptions } from "@naru/client";
import { groupConfigOptions, shareDefaults } from "@naru/client/parts";
import { ProtocolError } from "@naru/protocol";
import { messageOf } from "@naru/runtime";
import { setStartOffsets } from "./start-offsets.ts";

/** Returns the options of a listener's share consumer. */
export function shareConsumerOptions(
  kafka: Kafka,
  consumer: ConsumerOptions,
): ShareConsumerOptions {
  const { autoOffsetReset: _reset, isolationLevel: _level, ...otherOptions } = consumer;
  const configured = Object.entries(otherOptions).filter(([, value]) => value !== undefined);
  return {
    ...shareDefaults(kafka.defaults.consumer),
    // An expired lock would use up a delivery attempt. handlerTimeoutMs limits a handler instead.
    maxLockRenewalMs: Number.MAX_SAFE_INTEGER,
    ...(Object.fromEntries(configured) as typeof otherOptions as ShareConsumerOptions),
    shareAcknowledgementMode: "explicit",
  };
}

/**
 * Applies the listener's options to the group's configuration, and sets missing start offsets.
 * Returns the topics in which the group could still skip new records.
 */
export async function prepareShareGroup(
  kafka: Kafka,
  consumer: ConsumerOptions,
): Promise<string[]> {
  const group = shareConsumerOptions(kafka, consumer);
  const [reset] = await Promise.all([
    ...groupConfigOptions.map(({ option, key }) => {
      const value = consumer[option] ?? kafka.defaults.consumer?.[option];
      return applyGroupConfig(kafka, group.groupId, { option, key, value });
    }),
    ...group.topics.map((topic) => checkReadAccess(kafka, topic)),
  ]);
  if (reset === undefined) return [...group.topics];
  if (reset !== "earliest" && reset !== "latest") return [];
  const unstarted = await setStartOffsets(kafka, group, reset);
  return reset === "latest" ? unstarted : [];
}

/** Joining needs only the Describe ACL, so a missing Read ACL would show only after `start`. */
async function checkReadAccess(kafka: Kafka, topic: string): Promise<void> {
  const description = await kafka
    .admin()
    .describeTopic(topic, { includeAuthorizedOperations: true })
    // The topic may not exist yet. Joining reports any other problem.
    .catch(() => undefined);
  if (description?.authorizedOperations?.includes("read") === false) {
    throw new ProtocolError(
      "TOPIC_AUTHORIZATION_FAILED",
      `TOPIC_AUTHORIZATION_FAILED: the listener needs the Read ACL on topic ${topic}.`,
    );
  }
}

/** Sets a key that the group has not set. Returns the key's value, if the listener may read it. */
async function applyGroupConfig(
  kafka: Kafka,
  name: string,
  { option, key, value }: { option: string; key: string; value: string | undefined },
): Promise<string | undefined> {
  try {
    const [config] = await kafka.admin().describeConfigs([{ type: "group", name }]);
    const entry = config?.entries.get(key);
    // A missing key means that share groups are unsupported. The consumer reports that on joining.
    if (entry === undefined) return undefined;

    if (value === undefined || value === entry.value) return entry.value ?? undefined;
    if (entry.source === "groupConfig") throw new Error(`The group has ${key}=${entry.value}.`);

    await kafka.admin().incrementalAlterConfigs([{ type: "group", name, set: { [key]: value } }]);
    return value;
  } catch (cause) {
    if (value === undefined) return undefined;
    throw new Error(
      `share group ${name}: cannot apply ${option}. ${messageOf(cause)} Remove the option, or run: ` +
        `kafka-configs.sh --bootstrap-server ... --alter --group ${name} --add-config ${key}=${value}`,
      { cause },
    );
  }
}

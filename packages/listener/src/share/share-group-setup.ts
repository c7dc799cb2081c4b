import type { ConsumerOptions, Kafka, ShareConsumerOptions } from "@naru/client";
import { groupConfigOptions } from "@naru/client/parts";
import { ProtocolError } from "@naru/protocol";
import { messageOf } from "@naru/runtime";
import { hasCode } from "../delivery/forwarding-producer.ts";

/** Returns the options of a listener's share consumer. */
export function shareConsumerOptions(consumer: ConsumerOptions): ShareConsumerOptions {
  const { autoOffsetReset: _reset, isolationLevel: _level, ...keys } = consumer;
  return {
    // An expired lock would use up a delivery attempt. handlerTimeoutMs limits a handler instead.
    maxLockRenewalMs: Number.MAX_SAFE_INTEGER,
    ...(keys as ShareConsumerOptions),
    shareAcknowledgementMode: "explicit",
  };
}

/** Applies the listener's options to the group's configuration, and sets missing start offsets. */
export async function prepareShareGroup(kafka: Kafka, consumer: ConsumerOptions): Promise<void> {
  const group = shareConsumerOptions(consumer);
  const [reset] = await Promise.all([
    ...groupConfigOptions.map(({ option, key }) => {
      const value = consumer[option] ?? kafka.defaults.consumer?.[option];
      return applyGroupConfig(kafka, group.groupId, { option, key, value });
    }),
    ...group.topics.map((topic) => checkReadAccess(kafka, topic)),
  ]);
  if (reset !== "earliest" && reset !== "latest") return;
  for (const topic of group.topics) {
    await setStartOffsets(kafka, { groupId: group.groupId, topic, spec: reset }).catch(
      (error: unknown) => {
        // The group has members, or the topic is missing. Joining reports any other problem.
        kafka.logger.debug(
          `listener: the first fetch sets the start of ${topic}. ${messageOf(error)}`,
        );
      },
    );
  }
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
    // Without the key, the cluster has no share groups, which joining reports.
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

/** A broker resolves "latest" at the first fetch, which would skip records sent after `start`. */
async function setStartOffsets(
  kafka: Kafka,
  { groupId, topic, spec }: { groupId: string; topic: string; spec: "earliest" | "latest" },
): Promise<void> {
  const admin = kafka.admin();
  const { partitions } = await admin.describeTopic(topic);
  // The log offsets are read first, so they cannot be ahead of a process that starts meanwhile.
  const positions = await admin.listOffsets(
    partitions.map((_, partition) => ({ topic, partition, spec })),
    { isolationLevel: "read_committed" },
  );
  const started = await admin.listShareGroupOffsets(groupId).catch((error: unknown) => {
    if (hasCode(error, "GROUP_ID_NOT_FOUND")) return [];
    throw error;
  });
  // Altering discards progress, so even an unknown offset (-1) in this topic rules it out.
  if (started.some((each) => each.topic === topic)) return;
  await admin.alterShareGroupOffsets(
    groupId,
    positions.map(({ partition, offset }) => ({ topic, partition, startOffset: offset })),
  );
}

import type { ConsumerOptions, Kafka, ShareConsumerOptions } from "@naru/client";
import { groupConfigOptions, isRetriable, shareDefaults } from "@naru/client/parts";
import { ProtocolError } from "@naru/protocol";
import { messageOf } from "@naru/runtime";
import { autoCreate, isNewGroup, logExistingRecords, setStartOffsets } from "./start-offsets.ts";

const RETRY_MS = 1_000;

/** A key of the group's configuration. */
interface GroupConfig {
  readonly key: string;
  /** Undefined if the listener may not read it. */
  readonly value: string | undefined;
  /** Whether an option or the group's own configuration sets the value. */
  readonly isChosen: boolean;
}

/** A consumer option that a key of the group's configuration implements. */
interface GroupOption {
  readonly option: string;
  readonly key: string;
  readonly value: string | undefined;
  /** Whether the listener starts if it cannot apply the value. */
  readonly mayDiffer: boolean;
}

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
 * A new group also gets a consumer's defaults. Returns the topics in which the group could still
 * skip new records. Waits through an outage, because a new group must not join unprepared.
 */
export async function prepareShareGroup(
  kafka: Kafka,
  consumer: ConsumerOptions,
  isClosed: () => boolean,
): Promise<string[]> {
  while (!isClosed()) {
    try {
      return await prepare(kafka, consumer);
    } catch (error) {
      if (isClosed()) break;
      if (!isRetriable(error)) throw error;

      const { groupId } = shareConsumerOptions(kafka, consumer);
      kafka.logger.warn(`share group ${groupId}: cannot start yet. Retrying. ${messageOf(error)}`);
      await kafka.runtime.clock.after(RETRY_MS);
    }
  }
  return [];
}

async function prepare(kafka: Kafka, consumer: ConsumerOptions): Promise<string[]> {
  const group = shareConsumerOptions(kafka, consumer);
  const { groupId } = group;
  const [isNew] = await Promise.all([
    isNewGroup(kafka, groupId),
    ...group.topics.map((topic) => checkReadAccess(kafka, topic)),
  ]);

  const [reset, isolation] = await Promise.all(
    groupConfigOptions.map(({ option, key }) => {
      const value = consumer[option] ?? kafka.defaults.consumer?.[option];
      const mayDiffer = !isNew && option === "autoOffsetReset";
      return applyGroupConfig(kafka, groupId, { option, key, value, mayDiffer });
    }),
  );
  // The start offsets come last, because a group that has them is no longer new.
  if (isNew && isolation?.isChosen === false) await readCommittedOnly(kafka, groupId, isolation);
  if (isNew && reset?.isChosen === false) return startAtEarliest(kafka, group);

  const spec = reset?.value;
  if (spec === undefined) return [...group.topics];
  if (spec !== "earliest" && spec !== "latest") return [];
  const unstarted = await setStartOffsets(kafka, group, spec);
  return spec === "latest" ? unstarted : [];
}

async function readCommittedOnly(kafka: Kafka, name: string, config: GroupConfig): Promise<void> {
  const set = { [config.key]: "read_committed" };
  try {
    await kafka.admin().incrementalAlterConfigs([{ type: "group", name, set }]);
  } catch (cause) {
    if (isRetriable(cause)) throw cause;

    const access = config.value === undefined ? "the DescribeConfigs ACL on the group, and " : "";
    throw new Error(
      `share group ${name} is new, and would deliver aborted records, because ${config.key} ` +
        `cannot be set. ${messageOf(cause)} The listener needs ${access}this command once: ` +
        alterCommand(name, `${config.key}=read_committed`),
      { cause },
    );
  }
}

/** Start offsets need only the Read ACL. The configuration also covers later partitions. */
async function startAtEarliest(kafka: Kafka, group: ShareConsumerOptions): Promise<string[]> {
  const set = { "share.auto.offset.reset": "earliest" };
  const isConfigured = await kafka
    .admin()
    .incrementalAlterConfigs([{ type: "group", name: group.groupId, set }])
    .then(
      () => true,
      (error: Error) => (isRetriable(error) ? Promise.reject(error) : false),
    );

  if (!isConfigured) await autoCreate(kafka, group);
  const unstarted = await setStartOffsets(kafka, group, "earliest", { isRequired: !isConfigured });
  await logExistingRecords(kafka, group);
  return isConfigured ? [] : unstarted;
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

/** Sets a key that the group has not set. Returns undefined if the broker lacks the key. */
async function applyGroupConfig(
  kafka: Kafka,
  name: string,
  { option, key, value, mayDiffer }: GroupOption,
): Promise<GroupConfig | undefined> {
  try {
    const [config] = await kafka.admin().describeConfigs([{ type: "group", name }]);
    const entry = config?.entries.get(key);
    // A missing key means that share groups are unsupported. The consumer reports that on joining.
    if (entry === undefined) return undefined;

    const current = {
      key,
      value: entry.value ?? undefined,
      isChosen: entry.source === "groupConfig",
    };
    if (value === undefined) return current;
    if (value === current.value) return { key, value, isChosen: true };

    if (current.isChosen) throw new Error(`The group has ${key}=${current.value}.`);

    await kafka.admin().incrementalAlterConfigs([{ type: "group", name, set: { [key]: value } }]);
    return { key, value, isChosen: true };
  } catch (cause) {
    if (isRetriable(cause)) throw cause;
    if (value === undefined) return { key, value, isChosen: false };

    const text =
      `share group ${name}: cannot apply ${option}. ${messageOf(cause)} Remove the option, or run: ` +
      alterCommand(name, `${key}=${value}`);
    if (!mayDiffer) throw new Error(text, { cause });

    kafka.logger.warn(text);
    return { key, value: undefined, isChosen: true };
  }
}

function alterCommand(groupId: string, setting: string): string {
  return `kafka-configs.sh --bootstrap-server ... --alter --group ${groupId} --add-config ${setting}`;
}

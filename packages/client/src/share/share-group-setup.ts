import { ProtocolError } from "@naru/protocol";
import { messageOf } from "@naru/runtime";
import { Admin } from "../admin/admin.ts";
import type { Cluster } from "../cluster/cluster.ts";
import { isRetriable } from "../retry.ts";
import {
  autoCreate,
  isNewGroup,
  logExistingRecords,
  setStartOffsets,
  type Group,
} from "./start-offsets.ts";

const RETRY_MS = 1_000;

/** Consumer options that a share group takes from its configuration on the broker. */
const groupConfigOptions = [
  { option: "autoOffsetReset", key: "share.auto.offset.reset" },
  { option: "isolationLevel", key: "share.isolation.level" },
] as const;

/** A key of the group's configuration. */
interface GroupConfig {
  readonly key: string;
  /** Undefined if the member may not read it. */
  readonly value: string | undefined;
  /** Whether an option or the group's own configuration sets the value. */
  readonly isChosen: boolean;
}

/** A consumer option that a key of the group's configuration implements. */
interface GroupOption {
  readonly option: string;
  readonly key: string;
  readonly value: string | undefined;
  /** Whether the member starts if it cannot apply the value. */
  readonly mayDiffer: boolean;
}

/**
 * Applies a member's options to the group's configuration, and sets missing start offsets.
 * A new group also gets a consumer's defaults. Returns the topics in which the group could still
 * skip new records. Waits through an outage, because a new group must not join unprepared.
 */
export async function prepareShareGroup(cluster: Cluster, group: Group): Promise<string[]> {
  const { groupId, signal } = group;
  for (;;) {
    try {
      return await prepare(cluster, group);
    } catch (error) {
      if (signal.aborted) return [];
      if (!isRetriable(error)) throw error;

      cluster.logger.warn(
        `share group ${groupId}: cannot start yet. Retrying. ${messageOf(error)}`,
      );
      await cluster.runtime.clock.after(RETRY_MS, signal).catch(() => {});
    }
  }
}

async function prepare(cluster: Cluster, group: Group): Promise<string[]> {
  const [isNew] = await Promise.all([
    isNewGroup(cluster, group),
    ...group.topics.map((topic) => checkReadAccess(cluster, group, topic)),
  ]);

  const [reset, isolation] = await Promise.all(
    groupConfigOptions.map(({ option, key }) => {
      const mayDiffer = !isNew && option === "autoOffsetReset";
      return applyGroupConfig(cluster, group, { option, key, value: group[option], mayDiffer });
    }),
  );
  // The start offsets come last, because a group that has them is no longer new.
  if (isNew && isolation?.isChosen === false) await readCommittedOnly(cluster, group, isolation);
  if (isNew && reset?.isChosen === false) return startAtEarliest(cluster, group);

  const spec = reset?.value;
  if (spec === undefined) return [...group.topics];
  if (spec !== "earliest" && spec !== "latest") return [];
  const unstarted = await setStartOffsets(cluster, group, spec);
  return spec === "latest" ? unstarted : [];
}

async function readCommittedOnly(
  cluster: Cluster,
  group: Group,
  config: GroupConfig,
): Promise<void> {
  const { groupId: name, signal } = group;
  const set = { [config.key]: "read_committed" };
  try {
    await new Admin(cluster).incrementalAlterConfigs([{ type: "group", name, set }], { signal });
  } catch (cause) {
    if (isRetriable(cause)) throw cause;

    const access = config.value === undefined ? "the DescribeConfigs ACL on the group, and " : "";
    throw new Error(
      `share group ${name} is new, and would deliver aborted records, because ${config.key} ` +
        `cannot be set. ${messageOf(cause)} The application needs ${access}this command once: ` +
        alterCommand(name, `${config.key}=read_committed`),
      { cause },
    );
  }
}

/** Start offsets need only the Read ACL. The configuration also covers later partitions. */
async function startAtEarliest(cluster: Cluster, group: Group): Promise<string[]> {
  const set = { "share.auto.offset.reset": "earliest" };
  const isConfigured = await new Admin(cluster)
    .incrementalAlterConfigs([{ type: "group", name: group.groupId, set }], {
      signal: group.signal,
    })
    .then(
      () => true,
      (error: Error) => (isRetriable(error) ? Promise.reject(error) : false),
    );

  if (!isConfigured) await autoCreate(cluster, group);
  const unstarted = await setStartOffsets(cluster, group, "earliest", {
    isRequired: !isConfigured,
  });
  await logExistingRecords(cluster, group);
  return isConfigured ? [] : unstarted;
}

/** Joining needs only the Describe ACL, so only a fetch would show a missing Read ACL. */
async function checkReadAccess(cluster: Cluster, { signal }: Group, topic: string): Promise<void> {
  const description = await new Admin(cluster)
    .describeTopic(topic, { includeAuthorizedOperations: true, signal })
    // The topic may not exist yet. Joining reports any other problem.
    .catch(() => undefined);
  if (description?.authorizedOperations?.includes("read") === false) {
    throw new ProtocolError(
      "TOPIC_AUTHORIZATION_FAILED",
      `TOPIC_AUTHORIZATION_FAILED: the application needs the Read ACL on topic ${topic}.`,
    );
  }
}

/** Sets a key that the group has not set. Returns undefined if the broker lacks the key. */
async function applyGroupConfig(
  cluster: Cluster,
  { groupId: name, signal }: Group,
  { option, key, value, mayDiffer }: GroupOption,
): Promise<GroupConfig | undefined> {
  try {
    const [config] = await new Admin(cluster).describeConfigs([{ type: "group", name }], {
      signal,
    });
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

    await new Admin(cluster).incrementalAlterConfigs(
      [{ type: "group", name, set: { [key]: value } }],
      { signal },
    );
    return { key, value, isChosen: true };
  } catch (cause) {
    signal.throwIfAborted();
    if (isRetriable(cause)) throw cause;
    if (value === undefined) return { key, value, isChosen: false };

    const text =
      `share group ${name}: cannot apply ${option}. ${messageOf(cause)} Remove the option, or ` +
      "make sure that the application has the DescribeConfigs ACL on the group, and run: " +
      alterCommand(name, `${key}=${value}`);
    if (!mayDiffer) throw new Error(text, { cause });

    cluster.logger.warn(text);
    return { key, value: undefined, isChosen: true };
  }
}

function alterCommand(groupId: string, setting: string): string {
  return `kafka-configs.sh --bootstrap-server ... --alter --group ${groupId} --add-config ${setting}`;
}

import { messageOf, toError } from "@naru/runtime";
import { Admin } from "../admin/admin.ts";
import type { ShareGroupOffset } from "../admin/groups/share-group-offsets.ts";
import type { Cluster } from "../cluster/cluster.ts";
import { isRetriable } from "../retry.ts";
import { hasCode } from "../transactions/transaction-error.ts";
import type { ShareConsumerOptions } from "./share-consumer-options.ts";

const RETRY_MS = 100;
/** The metadata of an automatically created topic takes a moment to propagate. */
const CREATION_ATTEMPTS_MAX = 10;

/** The options of the member that prepares a share group. */
export interface Group extends ShareConsumerOptions {
  /** Aborts when the member closes. */
  readonly signal: AbortSignal;
}

type Spec = "earliest" | "latest";
type Position = { readonly topic: string; readonly spec: Spec };
type StartOffset = Pick<ShareGroupOffset, "topic" | "partition" | "startOffset">;

/**
 * Sets the start offsets of an empty group, and returns the topics for which that was not possible.
 * Kafka resolves "latest" at the first fetch, which would skip records sent after `start`.
 * With `isRequired`, it rejects in an outage, because the broker would choose another start.
 */
export async function setStartOffsets(
  cluster: Cluster,
  group: Group,
  spec: Spec,
  { isRequired = false } = {},
): Promise<string[]> {
  const { groupId, topics, signal } = group;
  const unstarted: string[] = [];
  const starts: StartOffset[] = [];
  const skip = (skipped: readonly string[], error: unknown): void => {
    const isOutage = isRetriable(error) && !hasCode(toError(error), "UNKNOWN_TOPIC_OR_PARTITION");
    if (isRequired && isOutage) throw error;

    // The group has members, or a topic is missing. Joining reports any other problem.
    cluster.logger.debug(
      `share group ${groupId}: the broker sets the start of ${skipped.join()}. ${messageOf(error)}`,
    );
    unstarted.push(...skipped);
  };

  if (spec === "latest") await autoCreate(cluster, group);
  for (const topic of topics) {
    try {
      const missing = await missingStartOffsets(cluster, group, { topic, spec });
      if (missing === undefined) unstarted.push(topic);
      else starts.push(...missing);
    } catch (error) {
      skip([topic], error);
    }
  }

  // One request, so that another process finds the group either new or with all of its topics.
  try {
    if (starts.length > 0)
      await new Admin(cluster).alterShareGroupOffsets(groupId, starts, { signal });
  } catch (error) {
    skip([...new Set(starts.map(({ topic }) => topic))], error);
  }
  return unstarted;
}

/** Returns whether no partition has been initialized for the group. Rejects in an outage. */
export async function isNewGroup(cluster: Cluster, { groupId, signal }: Group): Promise<boolean> {
  try {
    return (await new Admin(cluster).listShareGroupOffsets(groupId, { signal })).length === 0;
  } catch (error) {
    if (isRetriable(error)) throw error;
    // Joining reports any other problem.
    return hasCode(toError(error), "GROUP_ID_NOT_FOUND");
  }
}

/** Logs that a new group starts on existing records, if its topics have any. */
export async function logExistingRecords(
  cluster: Cluster,
  { groupId, topics, signal }: Group,
): Promise<void> {
  for (const topic of topics) {
    const [starts, ends] = await Promise.all([
      logOffsets(cluster, { topic, spec: "earliest" }, signal),
      logOffsets(cluster, { topic, spec: "latest" }, signal),
    ]).catch(() => [[], []] as const);
    const sumOf = (offsets: readonly StartOffset[]): number =>
      offsets.reduce((sum, { startOffset }) => sum + startOffset, 0);
    if (sumOf(ends) <= sumOf(starts)) continue;

    cluster.logger.info(
      `share group ${groupId}: reading the existing records of topic ${topic}, because the group ` +
        'is new. To start a new group at the end instead, set autoOffsetReset to "latest".',
    );
    return;
  }
}

/** Lets the broker create missing topics, so that their start offsets can be set. */
export async function autoCreate(cluster: Cluster, group: Group): Promise<void> {
  const { topics, signal, allowAutoCreateTopics = true } = group;
  if (!allowAutoCreateTopics) return;

  const { updates, metadata } = cluster;
  for (let attempt = 1; attempt <= CREATION_ATTEMPTS_MAX; attempt += 1) {
    await updates.update(topics, { allowAutoTopicCreation: true });
    if (topics.every((topic) => metadata.topic(topic) !== undefined)) return;
    await cluster.runtime.clock.after(RETRY_MS, signal);
  }
}

/** Returns the start offsets that a topic needs, or undefined if they cannot be set. */
async function missingStartOffsets(
  cluster: Cluster,
  group: Group,
  { topic, spec }: Position,
): Promise<StartOffset[] | undefined> {
  const [admin, { signal }] = [new Admin(cluster), group];
  let offsets = await shareOffsetsOf(admin, group, topic);
  // A group that already reads the topic must not wait for a partition without a leader.
  if (offsets.length === 0) {
    const starts = await logOffsets(cluster, { topic, spec }, signal);
    // The group is read again, so the log offsets cannot be ahead of a process that started since.
    offsets = await shareOffsetsOf(admin, group, topic);
    if (offsets.length === 0) return starts;
  }

  // Altering discards progress, so even an unknown offset (-1) in this topic rules it out.
  const { partitions } = await admin.describeTopic(topic, { signal });
  return countWithStartOffset(offsets) >= partitions.length ? [] : undefined;
}

async function logOffsets(
  cluster: Cluster,
  { topic, spec }: Position,
  signal: AbortSignal,
): Promise<StartOffset[]> {
  const admin = new Admin(cluster);
  const { partitions } = await admin.describeTopic(topic, { signal });
  const positions = await admin.listOffsets(
    partitions.map((_, partition) => ({ topic, partition, spec })),
    { isolationLevel: "read_committed", signal },
  );
  return positions.map(({ partition, offset }) => ({ topic, partition, startOffset: offset }));
}

/** Returns the offsets of a share group in one topic. */
export async function shareOffsetsOf(
  admin: Admin,
  { groupId, signal }: Pick<Group, "groupId" | "signal">,
  topic: string,
): Promise<ShareGroupOffset[]> {
  try {
    const offsets = await admin.listShareGroupOffsets(groupId, { signal });
    return offsets.filter((each) => each.topic === topic);
  } catch (error) {
    if (hasCode(toError(error), "GROUP_ID_NOT_FOUND")) return [];
    throw error;
  }
}

/** Returns the number of partitions whose start offset is known. */
export function countWithStartOffset(offsets: readonly ShareGroupOffset[]): number {
  return offsets.filter(({ startOffset }) => startOffset >= 0).length;
}

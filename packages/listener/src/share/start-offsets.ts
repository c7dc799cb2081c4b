import type { Kafka, ShareConsumerOptions, ShareGroupOffset } from "@naru/client";
import { clusterBehind, isRetriable } from "@naru/client/parts";
import { advise, messageOf } from "@naru/runtime";
import { hasCode } from "../attempts/forwarding-producer.ts";

const RETRY_MS = 100;
/** The metadata of an automatically created topic takes a moment to propagate. */
const CREATION_ATTEMPTS_MAX = 10;
const INITIALIZATION_TIMEOUT_MS = 60_000;

type Group = Pick<ShareConsumerOptions, "groupId" | "topics" | "allowAutoCreateTopics">;
type Spec = "earliest" | "latest";
type StartOffset = Pick<ShareGroupOffset, "topic" | "partition" | "startOffset">;

/**
 * Sets the start offsets of an empty group, and returns the topics for which that was not possible.
 * Kafka resolves "latest" at the first fetch, which would skip records sent after `start`.
 * With `isRequired`, it rejects in an outage, because the broker would choose another start.
 */
export async function setStartOffsets(
  kafka: Kafka,
  group: Group,
  spec: Spec,
  { isRequired = false } = {},
): Promise<string[]> {
  const { groupId, topics } = group;
  const unstarted: string[] = [];
  const starts: StartOffset[] = [];
  const skip = (skipped: readonly string[], error: unknown): void => {
    const isOutage = isRetriable(error) && !hasCode(error, "UNKNOWN_TOPIC_OR_PARTITION");
    if (isRequired && isOutage) throw error;

    // The group has members, or a topic is missing. Joining reports any other problem.
    kafka.logger.debug(
      `listener: the broker sets the start of ${skipped.join()}. ${messageOf(error)}`,
    );
    unstarted.push(...skipped);
  };

  if (spec === "latest") await autoCreate(kafka, group);
  for (const topic of topics) {
    try {
      const missing = await missingStartOffsets(kafka, { groupId, topic, spec });
      if (missing === undefined) unstarted.push(topic);
      else starts.push(...missing);
    } catch (error) {
      skip([topic], error);
    }
  }

  // One request, so that another process finds the group either new or with all of its topics.
  try {
    if (starts.length > 0) await kafka.admin().alterShareGroupOffsets(groupId, starts);
  } catch (error) {
    skip([...new Set(starts.map(({ topic }) => topic))], error);
  }
  return unstarted;
}

/** Returns whether no partition has been initialized for the group. Rejects in an outage. */
export async function isNewGroup(kafka: Kafka, groupId: string): Promise<boolean> {
  try {
    return (await kafka.admin().listShareGroupOffsets(groupId)).length === 0;
  } catch (error) {
    if (isRetriable(error)) throw error;
    // Joining reports any other problem.
    return hasCode(error, "GROUP_ID_NOT_FOUND");
  }
}

/** Logs that a new group starts on existing records, if its topics have any. */
export async function logExistingRecords(kafka: Kafka, { groupId, topics }: Group): Promise<void> {
  for (const topic of topics) {
    const [starts, ends] = await Promise.all([
      logOffsets(kafka, topic, "earliest"),
      logOffsets(kafka, topic, "latest"),
    ]).catch(() => [[], []] as const);
    const sumOf = (offsets: readonly StartOffset[]): number =>
      offsets.reduce((sum, { startOffset }) => sum + startOffset, 0);
    if (sumOf(ends) <= sumOf(starts)) continue;

    kafka.logger.info(
      `listener: reading the existing records of topic ${topic}, because share group ${groupId} ` +
        'is new. To start a new group at the end instead, set autoOffsetReset to "latest".',
    );
    return;
  }
}

/** Waits until the coordinator has initialized the topics, and warns of a missing start offset. */
export async function awaitStartOffsets(
  kafka: Kafka,
  { groupId, topics }: Group,
  signal: AbortSignal,
): Promise<void> {
  const { clock } = kafka.runtime;
  const deadlineMs = clock.monotonicMs() + INITIALIZATION_TIMEOUT_MS;

  const wait = async (topic: string): Promise<void> => {
    const { partitions } = await kafka.admin().describeTopic(topic, { signal });
    let offsets = await offsetsOf(kafka, { groupId, topic }, signal);
    while (offsets.length < partitions.length && clock.monotonicMs() < deadlineMs) {
      await clock.after(RETRY_MS, signal);
      offsets = await offsetsOf(kafka, { groupId, topic }, signal);
    }
    if (countWithStartOffset(offsets) < partitions.length)
      throw new Error("The broker has not stored one.");
  };

  const waits = topics.map((topic) =>
    wait(topic).catch((error: unknown) => {
      // The consumer warns of a missing topic.
      if (signal.aborted || hasCode(error, "UNKNOWN_TOPIC_OR_PARTITION")) return;
      advise(
        kafka,
        "NARU_SHARE_START_UNCONFIRMED",
        `share group ${groupId}: cannot confirm a start offset for each partition of ${topic}. ${messageOf(error)} ` +
          "Records sent before a partition's first fetch can be skipped, unless share.auto.offset.reset is earliest.",
      );
    }),
  );
  await Promise.all(waits);
}

/** Lets the broker create missing topics, so that their start offsets can be set. */
export async function autoCreate(kafka: Kafka, group: Group): Promise<void> {
  const { topics, allowAutoCreateTopics = true } = group;
  if (!allowAutoCreateTopics) return;

  const { updates, metadata } = clusterBehind(kafka);
  for (let attempt = 1; attempt <= CREATION_ATTEMPTS_MAX; attempt += 1) {
    await updates.update(topics, { allowAutoTopicCreation: true });
    if (topics.every((topic) => metadata.topic(topic) !== undefined)) return;
    await kafka.runtime.clock.after(RETRY_MS);
  }
}

/** Returns the start offsets that a topic needs, or undefined if they cannot be set. */
async function missingStartOffsets(
  kafka: Kafka,
  { groupId, topic, spec }: { groupId: string; topic: string; spec: Spec },
): Promise<StartOffset[] | undefined> {
  // The log offsets are read first, so they cannot be ahead of a process that starts meanwhile.
  const starts = await logOffsets(kafka, topic, spec);

  const offsets = await offsetsOf(kafka, { groupId, topic });
  if (offsets.length === 0) return starts;
  // Altering discards progress, so even an unknown offset (-1) in this topic rules it out.
  return countWithStartOffset(offsets) >= starts.length ? [] : undefined;
}

async function logOffsets(kafka: Kafka, topic: string, spec: Spec): Promise<StartOffset[]> {
  const admin = kafka.admin();
  const { partitions } = await admin.describeTopic(topic);
  const positions = await admin.listOffsets(
    partitions.map((_, partition) => ({ topic, partition, spec })),
    { isolationLevel: "read_committed" },
  );
  return positions.map(({ partition, offset }) => ({ topic, partition, startOffset: offset }));
}

async function offsetsOf(
  kafka: Kafka,
  { groupId, topic }: { groupId: string; topic: string },
  signal?: AbortSignal,
): Promise<ShareGroupOffset[]> {
  try {
    const offsets = await kafka.admin().listShareGroupOffsets(groupId, { signal });
    return offsets.filter((each) => each.topic === topic);
  } catch (error) {
    if (hasCode(error, "GROUP_ID_NOT_FOUND")) return [];
    throw error;
  }
}

function countWithStartOffset(offsets: readonly ShareGroupOffset[]): number {
  return offsets.filter(({ startOffset }) => startOffset >= 0).length;
}

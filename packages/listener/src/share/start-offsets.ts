import type { Kafka, ShareConsumerOptions, ShareGroupOffset } from "@naru/client";
import { clusterBehind } from "@naru/client/parts";
import { advise, messageOf } from "@naru/runtime";
import { hasCode } from "../attempts/forwarding-producer.ts";

const RETRY_MS = 100;
/** The metadata of an automatically created topic takes a moment to propagate. */
const CREATION_ATTEMPTS_MAX = 10;
const INITIALIZATION_TIMEOUT_MS = 60_000;

type Group = Pick<ShareConsumerOptions, "groupId" | "topics" | "allowAutoCreateTopics">;

/**
 * Sets the start offsets of an empty group, and returns the topics for which that was not possible.
 * Kafka resolves "latest" at the first fetch, which would skip records sent after `start`.
 */
export async function setStartOffsets(
  kafka: Kafka,
  group: Group,
  spec: "earliest" | "latest",
): Promise<string[]> {
  const { groupId, topics, allowAutoCreateTopics = true } = group;
  const unstarted: string[] = [];
  if (allowAutoCreateTopics && spec === "latest") await autoCreate(kafka, topics);
  for (const topic of topics) {
    try {
      if (await setTopicStartOffsets(kafka, { groupId, topic, spec })) continue;
    } catch (error) {
      // The group has members, or the topic is missing. Joining reports any other problem.
      kafka.logger.debug(`listener: the broker sets the start of ${topic}. ${messageOf(error)}`);
    }
    unstarted.push(topic);
  }
  return unstarted;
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

async function autoCreate(kafka: Kafka, topics: readonly string[]): Promise<void> {
  const { updates, metadata } = clusterBehind(kafka);
  for (let attempt = 1; attempt <= CREATION_ATTEMPTS_MAX; attempt += 1) {
    await updates.update(topics, { allowAutoTopicCreation: true });
    if (topics.every((topic) => metadata.topic(topic) !== undefined)) return;
    await kafka.runtime.clock.after(RETRY_MS);
  }
}

/** Returns whether every partition now has a start offset. */
async function setTopicStartOffsets(
  kafka: Kafka,
  { groupId, topic, spec }: { groupId: string; topic: string; spec: "earliest" | "latest" },
): Promise<boolean> {
  const admin = kafka.admin();
  const { partitions } = await admin.describeTopic(topic);
  // The log offsets are read first, so they cannot be ahead of a process that starts meanwhile.
  const positions = await admin.listOffsets(
    partitions.map((_, partition) => ({ topic, partition, spec })),
    { isolationLevel: "read_committed" },
  );

  const offsets = await offsetsOf(kafka, { groupId, topic });
  // Altering discards progress, so even an unknown offset (-1) in this topic rules it out.
  if (offsets.length > 0) return countWithStartOffset(offsets) >= partitions.length;

  await admin.alterShareGroupOffsets(
    groupId,
    positions.map(({ partition, offset }) => ({ topic, partition, startOffset: offset })),
  );
  return true;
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

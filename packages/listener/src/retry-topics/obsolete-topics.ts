import type { Kafka } from "@naru/client";
import { messageOf } from "@naru/runtime";
import type { RetryTopic, TopicChain } from "./topic-chain.ts";

/** Maximum delay accepted from a record's header, since a topic's name may not state its delay. */
const UNKNOWN_DELAY_MS_MAX = 24 * 60 * 60 * 1_000;

/** A retry topic from an earlier backoff configuration that the group has not fully consumed. */
export interface ObsoleteTopic extends RetryTopic {
  readonly source: string;
  /** The number of offsets between the committed offset and the log end. */
  readonly lag: number;
}

export interface ObsoleteTopicSearch {
  readonly kafka: Kafka;
  readonly groupId: string;
  readonly sources: readonly string[];
  readonly chain: TopicChain;
}

/**
 * Finds retry topics that are no longer in the chain and still need a consumer: they have lag, or
 * their group has members, which may still write to them during a rolling deployment.
 */
export async function findObsoleteTopics(search: ObsoleteTopicSearch): Promise<ObsoleteTopic[]> {
  const { kafka, sources, chain } = search;
  const names = (await kafka.admin().listTopics()).map(({ name }) => name);
  const found: ObsoleteTopic[] = [];
  for (const source of sources) {
    for (const topic of obsoleteTopicsAmong(names, source, chain)) {
      try {
        const lag = await unfinishedLag(search, source, topic.suffix);
        if (lag !== undefined) found.push({ ...topic, source, lag });
      } catch (error) {
        // Without access to the group, the topic belongs to another application.
        if (!String((error as { code?: unknown }).code).endsWith("_AUTHORIZATION_FAILED"))
          throw error;
        kafka.logger.debug(`listener: skipping ${source}${topic.suffix}. ${messageOf(error)}`);
      }
    }
  }
  return found;
}

/** Returns the topics that a different backoff would generate as retry topics of this source. */
export function obsoleteTopicsAmong(
  names: readonly string[],
  source: string,
  { retrySuffix, retries, deadLetters }: TopicChain,
): RetryTopic[] {
  const current = new Set([...retries, ...deadLetters].map(({ suffix }) => suffix));
  const prefix = source + retrySuffix;
  return names.flatMap((name) => {
    const suffix = name.slice(source.length);
    const numbers = /^(?:-(\d+)(?:-\d+)?)?$/.exec(name.slice(prefix.length));
    if (!name.startsWith(prefix) || numbers === null || current.has(suffix)) return [];
    const delayMs = Math.max(Number(numbers[1] ?? 0), UNKNOWN_DELAY_MS_MAX);
    return [{ suffix, delayMs, isReused: false }];
  });
}

/** Returns the group's lag. Returns undefined if it has no offsets, or neither lag nor members. */
async function unfinishedLag(
  { kafka, groupId }: ObsoleteTopicSearch,
  source: string,
  suffix: string,
): Promise<number | undefined> {
  const admin = kafka.admin();
  const offsets = await admin.listConsumerGroupOffsets(groupId + suffix);
  const committed = offsets.filter(({ topic }) => topic === source + suffix);
  if (committed.length === 0) return undefined;

  const ends = await admin.listOffsets(
    committed.map(({ topic, partition }) => ({ topic, partition })),
  );
  const lag = ends.reduce(
    (sum, end, at) => sum + Math.max(0, end.offset - committed[at]!.offset),
    0,
  );
  if (lag > 0) return lag;

  const groups = await admin.describeConsumerGroups([groupId + suffix]);
  return groups.some(({ members }) => members.length > 0) ? 0 : undefined;
}

import { PartialFailureError, type Kafka, type NewTopic } from "@naru/client";
import { createWithFirstAccepted } from "@naru/client/parts";
import { isErrorNamed, messageOf } from "@naru/runtime";
import type { RetryableTopicOptions } from "../retryable-topic-options.ts";

/** Poll interval while the metadata of a new topic propagates to the brokers. */
const POLL_INTERVAL_MS = 100;
const POLL_COUNT_MAX = 100;
const SIZE_LIMIT_KEY = "max.message.bytes";
/** Space for the headers that a copy gains: the error, its stack trace and the origin. */
const ADDED_HEADER_BYTES = 128 * 1024;

export interface TopicsToPrepare {
  readonly kafka: Kafka;
  /** The listener's name in error messages. */
  readonly listener: string;
  readonly sources: readonly string[];
  /** Each source has a topic with each of these suffixes. */
  readonly suffixes: readonly { readonly suffix: string; readonly configs: NewTopic["configs"] }[];
  readonly options: RetryableTopicOptions;
  /** The settings of a missing source topic. Without them, it is not created. */
  readonly sourceOptions?: Pick<RetryableTopicOptions, "numPartitions" | "replicationFactor">;
}

/**
 * Creates the missing topics of a chain, including its source, and resolves to the partition count
 * of each topic. If topics cannot be created, rejects with the commands that create them.
 */
export function prepareTopics(chain: TopicsToPrepare): Promise<Map<string, number>> {
  const prepared = (lastPreparations.get(chain.kafka) ?? Promise.resolve()).then(() =>
    prepare(chain),
  );
  lastPreparations.set(
    chain.kafka,
    prepared.catch(() => {}),
  );
  return prepared;
}

/**
 * Serializes the chains of one `Kafka`, whose requests share a connection anyway. Preparing twenty
 * concurrently makes V8 double its young generation, and an idle process keeps those 12 MB.
 */
const lastPreparations = new WeakMap<Kafka, Promise<unknown>>();

async function prepare(chain: TopicsToPrepare): Promise<Map<string, number>> {
  const { kafka, sources, suffixes, options } = chain;
  const { numPartitions, replicationFactor } = options;
  const derivedTopics = sources.flatMap((source) =>
    suffixes.map(({ suffix, configs }) => ({ source, name: source + suffix, configs })),
  );
  const all = [...sources, ...derivedTopics.map(({ name }) => name)];
  const counts = await partitionCounts(kafka, all);
  const create = async (topics: readonly NewTopic[]): Promise<void> => {
    const missing = topics.filter(({ name }) => !counts.has(name));
    if (missing.length === 0) return;
    await createTopics(chain, missing);
    for (const [name, count] of await awaitPartitionCounts(kafka, missing)) counts.set(name, count);
  };
  if (chain.sourceOptions !== undefined)
    await create(sources.map((name) => ({ name, ...chain.sourceOptions })));
  // Default to the source's partition count, so that retries have the same parallelism.
  const missing = derivedTopics.filter(({ name }) => !counts.has(name));
  const topicsWith = (limits?: SizeLimits): NewTopic[] =>
    missing.map(({ name, source, configs }) => ({
      name,
      numPartitions: numPartitions ?? counts.get(source),
      replicationFactor,
      configs: { ...limits?.get(source), ...configs },
    }));
  if (missing.length === 0) return counts;

  const limitCandidates = [...(await sizeLimits(kafka, sources)), undefined];
  await createWithFirstAccepted(limitCandidates, (limits) => create(topicsWith(limits)));
  return counts;
}

type SizeLimits = ReadonlyMap<string, NewTopic["configs"]>;

/**
 * Returns size limits by source, in order of preference: with space for the added headers, then the
 * source's own, which may already be the cluster's maximum. Empty if the lookup fails.
 */
async function sizeLimits(kafka: Kafka, sources: readonly string[]): Promise<SizeLimits[]> {
  try {
    const resources = sources.map((name) => ({ type: "topic", name }) as const);
    const configs = await kafka.admin().describeConfigs(resources);

    const limitsWith = (addedBytes: number): SizeLimits =>
      new Map(
        configs.map(({ name, entries }) => {
          const bytes = Number(entries.get(SIZE_LIMIT_KEY)?.value) + addedBytes;
          return [
            name,
            bytes > 0 ? { [SIZE_LIMIT_KEY]: String(Math.min(bytes, 2 ** 31 - 1)) } : {},
          ];
        }),
      );
    return [limitsWith(ADDED_HEADER_BYTES), limitsWith(0)];
  } catch (error) {
    kafka.logger.info(
      `listener: new retry and dead-letter topics get the broker's default ${SIZE_LIMIT_KEY}, because ` +
        `that of ${sources.join(", ")} could not be read. ${messageOf(error)}`,
    );
    return [];
  }
}

/** Returns the partition counts of the topics that exist. */
async function partitionCounts(
  kafka: Kafka,
  names: readonly string[],
): Promise<Map<string, number>> {
  try {
    const topics = await kafka.admin().describeTopics(names);
    return new Map(topics.map(({ name, partitions }) => [name, partitions.length]));
  } catch (error) {
    const failures = failuresOf(error);
    if ([...failures.values()].some((each) => each.code !== "UNKNOWN_TOPIC_OR_PARTITION")) {
      throw error;
    }
    const existing = names.filter((_, index) => !failures.has(index));
    return existing.length === 0 ? new Map() : partitionCounts(kafka, existing);
  }
}

async function awaitPartitionCounts(
  kafka: Kafka,
  topics: readonly NewTopic[],
): Promise<Map<string, number>> {
  const names = topics.map(({ name }) => name);
  for (let pollCount = 1; ; pollCount += 1) {
    const counts = await partitionCounts(kafka, names);
    if (counts.size === names.length || pollCount === POLL_COUNT_MAX) return counts;
    await kafka.runtime.clock.after(POLL_INTERVAL_MS);
  }
}

async function createTopics(chain: TopicsToPrepare, topics: readonly NewTopic[]): Promise<void> {
  if (chain.options.autoCreateTopics === false) {
    throw missingTopicsError(chain, topics, new Error("autoCreateTopics is false."));
  }
  try {
    await chain.kafka.admin().createTopics(topics);
  } catch (error) {
    // Another process may have created the topic concurrently.
    const otherErrors = [...failuresOf(error).values()].filter(
      ({ code }) => code !== "TOPIC_ALREADY_EXISTS",
    );
    if (otherErrors.length > 0) throw missingTopicsError(chain, topics, error);
  }
}

function missingTopicsError(
  { listener }: TopicsToPrepare,
  topics: readonly NewTopic[],
  cause: unknown,
): Error {
  const commands = topics.map(({ name, numPartitions, replicationFactor, configs = {} }) => {
    const flags = Object.entries(configs).map(([key, value]) => ` --config ${key}=${value}`);
    const partitions = numPartitions === undefined ? "" : ` --partitions ${numPartitions}`;
    const replicas =
      (replicationFactor ?? -1) < 0 ? "" : ` --replication-factor ${replicationFactor}`;
    return `  kafka-topics.sh --bootstrap-server ... --create --topic ${name}${partitions}${replicas}${flags.join("")}`;
  });
  return new Error(
    `listener ${listener}: required topics are missing and were not created. ` +
      `${messageOf(cause)} Create them, then restart:\n${commands.join("\n")}`,
    { cause },
  );
}

type CodedError = Error & { readonly code?: string };

/** Returns the failures of a batch request by index. Rethrows an error of the whole request. */
function failuresOf(error: unknown): ReadonlyMap<number, CodedError> {
  if (!isErrorNamed(error, "PartialFailureError")) throw error;
  return (error as PartialFailureError).failures;
}

import { until } from "@naru/harness/waiting";
import { calls } from "@naru/harness/wire/calls";
import { type Address, WireConnection } from "@naru/harness/wire/connection";
import { createTopic } from "@naru/harness/wire/topic";

const TIMEOUT_MS = 10_000;
const SERVED_LIMIT_MS = 60_000;

interface TopicOptions {
  readonly topic: string;
  readonly partitions: number;
  readonly configs?: Readonly<Record<string, string>>;
}

/** Creates a topic and waits until the broker serves all its partitions. Disposal deletes it. */
export async function temporaryTopic(
  address: Address,
  options: TopicOptions,
): Promise<AsyncDisposable> {
  const { topic, partitions } = options;
  using connection = await WireConnection.open(address);
  const configs = { "file.delete.delay.ms": "0", ...options.configs };
  await createTopic(connection, topic, { partitions, configs });
  const latestOffsetQueries = Array.from({ length: partitions }, (_, partitionIndex) => ({
    partitionIndex,
    timestamp: -1,
  }));
  // Kafka reports partition leaders before they have created their logs.
  await until(`the partitions of ${topic}`, SERVED_LIMIT_MS, async () => {
    const draft = { replicaId: -1, topics: [{ name: topic, partitions: latestOffsetQueries }] };
    const { topics } = await connection.response(calls.listOffsets, 5, draft);
    return topics[0]!.partitions.every(({ errorCode }) => errorCode === 0) || undefined;
  });
  return {
    async [Symbol.asyncDispose]() {
      using deleteConnection = await WireConnection.open(address);
      await deleteConnection.response(calls.deleteTopics, 5, {
        topicNames: [topic],
        timeoutMs: TIMEOUT_MS,
      });
    },
  };
}

/** Runs `use` with a temporary topic, and deletes the topic afterwards. */
export async function withTopic<Result>(
  address: Address,
  options: TopicOptions,
  use: () => Promise<Result>,
): Promise<Result> {
  await using stack = new AsyncDisposableStack();
  stack.use(await temporaryTopic(address, options));
  return await use();
}

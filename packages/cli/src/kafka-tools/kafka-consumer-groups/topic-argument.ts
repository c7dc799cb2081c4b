import { comparePartitions, type ToolAdmin, type TopicPartition } from "@naru/client/tools";
import { javaException, javaMessage } from "../framework/java-exception.ts";
import { usageError } from "../framework/tool.ts";

/** Resolves --topic arguments to partitions: all for `orders`, or two for `orders:0,1`. */
export async function resolveTopicArguments(
  admin: ToolAdmin,
  args: readonly string[],
): Promise<TopicPartition[]> {
  const requested = args.map(parseTopicArgument);
  const topics = await admin.describeTopics([...new Set(requested.map(({ topic }) => topic))]);

  const topicPartitions = new Map<string, TopicPartition>();
  const missing: string[] = [];
  for (const { topic, partitions } of requested) {
    const found = topics.find(({ name, error }) => name === topic && error === "NONE");
    if (found === undefined) {
      // Kafka's tool prints the wrapped exception only if the argument lists partitions.
      const error = "UNKNOWN_TOPIC_OR_PARTITION";
      const wrapped = `java.util.concurrent.ExecutionException: ${javaException(error)}`;
      throw new Error(partitions === null ? javaMessage(error) : wrapped);
    }

    const all = found.partitions.map(({ index }) => index);
    for (const partition of partitions ?? all) {
      const name = `${topic}-${partition}`;
      if (all.includes(partition)) topicPartitions.set(name, { topic, partition });
      else missing.push(name);
    }
  }

  if (missing.length > 0) throw new Error(`The partitions "${missing.join(",")}" do not exist`);
  return [...topicPartitions.values()].toSorted(comparePartitions);
}

/** Parses `orders` or `orders:0,1`. */
export function parseTopicArgument(arg: string): { topic: string; partitions: number[] | null } {
  const [topic = "", list, ...rest] = arg.split(":");
  if (list === undefined) return { topic, partitions: null };
  if (topic === "" || list === "" || rest.length > 0) {
    throw usageError(`Invalid topic arg '${arg}', expected topic name and partitions`);
  }
  const partitions = list.split(",").map((part) => {
    if (/^\d+$/.test(part)) return Number(part);
    throw usageError(`Invalid partition '${part}' specified in topic arg '${arg}''`);
  });
  return { topic, partitions };
}

import type { TopicPartition } from "@naru/client";
import { messageOf } from "@naru/runtime";
import type { Services } from "../../services.ts";
import type { ToolOptions } from "./flags.ts";

/** Returns the partitions that the flags name, or undefined for all. Throws Kafka's messages. */
export async function requestedPartitions(
  options: ToolOptions,
  services: Services,
): Promise<readonly TopicPartition[] | undefined> {
  const topic = options.text("topic");
  if (topic !== undefined) return [{ topic, partition: options.integer("partition") ?? 0 }];
  const file = options.text("path-to-json-file");
  return file === undefined ? undefined : parseElectionJson(await readElectionFile(file, services));
}

async function readElectionFile(file: string, services: Services): Promise<string> {
  try {
    return await services.readText(file);
  } catch (error) {
    throw new Error(`java.io.IOException: Unable to read file ${file}`, { cause: error });
  }
}

function parseElectionJson(text: string): TopicPartition[] {
  const { partitions } = parseJson(text) as { readonly partitions?: unknown };
  if (!Array.isArray(partitions)) {
    throw new Error('Replica election data is missing "partitions" field');
  }
  const topicPartitions = partitions.map(parsePartition);
  const names = topicPartitions.map(({ topic, partition }) => `${topic}-${partition}`);
  const duplicates = names.filter((name, index) => names.indexOf(name) !== index);
  if (duplicates.length > 0) {
    const list = [...new Set(duplicates)].join(", ");
    throw new Error(`Replica election data contains duplicate partitions: [${list}]`);
  }
  return topicPartitions;
}

/** Kafka's tool also calls invalid JSON empty, so the cause follows its message. */
function parseJson(text: string): unknown {
  try {
    return JSON.parse(text) ?? {};
  } catch (cause) {
    const reason = text.trim() === "" ? "" : `, or is not valid JSON: ${messageOf(cause)}`;
    throw new Error(`Replica election data is empty${reason}`, { cause });
  }
}

function parsePartition(entry: unknown): TopicPartition {
  const { topic, partition } = (entry ?? {}) as Partial<TopicPartition>;
  if (typeof topic === "string" && Number.isInteger(partition)) {
    return { topic, partition: partition! };
  }
  throw new Error(
    `found ${JSON.stringify(entry)}, expected {"topic": "orders", "partition": 1} in "partitions"`,
  );
}

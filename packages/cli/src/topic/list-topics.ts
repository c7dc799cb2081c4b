import { INTERNAL_TOPICS, ToolAdmin, type TopicView } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { withCluster, type Services } from "../services.ts";
import { table, type Column } from "../table.ts";
import type { ListOptions } from "./topic-options.ts";

const columns: readonly Column<TopicView>[] = [
  { title: "TOPIC", cell: ({ name }) => name },
  { title: "PARTITIONS", isNumber: true, cell: ({ partitions }) => partitions.length },
  {
    title: "REPLICAS",
    isNumber: true,
    cell: ({ partitions }) => partitions[0]?.replicas.length ?? 0,
  },
];

/** Runs `topic list`. Returns 0 even if there are no topics. */
export async function listTopics(
  options: ListOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const all = await withCluster(services, options, (cluster) =>
    new ToolAdmin(cluster).listTopics(),
  );
  const topics = all.filter((topic) => options.internal || !isInternal(topic));
  if (options.json) {
    io.out(JSON.stringify(topics.map(jsonOf)));
  } else if (topics.length === 0) {
    io.err("No topics found. Create one with 'naru topic create NAME'.");
  } else {
    for (const line of table(columns, topics)) io.out(line);
  }
  return 0;
}

/** Brokers do not mark the schema registry's topic as internal. */
function isInternal(topic: TopicView): boolean {
  return topic.isInternal || INTERNAL_TOPICS.has(topic.name);
}

function jsonOf(topic: TopicView): object {
  const { name, topicId, partitions } = topic;
  return {
    name,
    topicId,
    isInternal: isInternal(topic),
    partitionCount: partitions.length,
    replicationFactor: partitions[0]?.replicas.length ?? 0,
  };
}

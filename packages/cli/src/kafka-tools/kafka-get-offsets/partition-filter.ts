import { topicFilter } from "../kafka-topics/topic-filter.ts";
import type { ToolOptions } from "./flags.ts";

/** Returns whether a partition is selected. */
export type PartitionFilter = (topic: string, partition: number) => boolean;

/** Returns the filter for --topic-partitions, or for --topic and --partitions. */
export function partitionFilter(options: ToolOptions): PartitionFilter {
  const rules = options.text("topic-partitions");
  if (rules !== undefined) {
    if (options.has("topic") || options.has("partitions")) {
      throw new Error("--topic-partitions cannot be used with --topic or --partitions");
    }
    const filters = rules.split(",").map(ruleFilter);
    return (topic, partition) => filters.some((filter) => filter(topic, partition));
  }
  const matchesTopic = topicFilter(options.text("topic") ?? ".*");
  const list = options.text("partitions");
  const partitions = list === undefined ? null : new Set(partitionIds(list));
  return (topic, partition) => matchesTopic(topic) && (partitions?.has(partition) ?? true);
}

const RULE = /^([^:,]*)(?::(?:(\d*)|(\d*)-(\d*)))?$/;

/** Parses a rule such as `orders`, `orders:1`, `orders:0-2` (0 and 1), `orders:1-` or `:-3`. */
function ruleFilter(rule: string): PartitionFilter {
  const match = RULE.exec(rule);
  if (match === null) {
    // Kafka's tool wraps this exception, so the message includes the class name.
    throw new Error(`org.apache.kafka.tools.TerseException: Invalid rule specification: ${rule}`);
  }
  const [, name = "", single = "", from = "", to = ""] = match;
  const matchesTopic = topicFilter(name === "" ? ".*" : name);
  const first = single === "" ? Number(from) : Number(single);
  const end = single === "" ? (to === "" ? Infinity : Number(to)) : first + 1;
  return (topic, partition) => matchesTopic(topic) && partition >= first && partition < end;
}

function partitionIds(list: string): number[] {
  return list.split(",").map((entry) => {
    if (/^\d+$/.test(entry)) return Number(entry);
    throw new Error(
      `--partitions expects a comma separated list of numeric partition ids, but received: ${list}`,
    );
  });
}

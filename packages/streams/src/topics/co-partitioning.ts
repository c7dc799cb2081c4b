import { StreamsError } from "../streams-error.ts";
import { topicName, topicsOf, type Plan } from "../topology/plan.ts";

/**
 * Returns the partition count of every topic that tasks read, and checks that joined topics are
 * co-partitioned. As in Java, a repartition topic has one partition per task of the sub-topology
 * that writes it, unless it specifies a count or is joined with a topic that has another.
 */
export function partitionCounts(
  plan: Plan,
  applicationId: string,
  sourceCounts: ReadonlyMap<string, number>,
): Map<string, number> {
  const fixed = new Map(sourceCounts);
  const subTopologies = plan.subTopologies();
  for (const source of subTopologies.flatMap(({ sources }) => sources)) {
    if (source.numberOfPartitions !== undefined)
      fixed.set(topicsOf(applicationId, [source])[0]!, source.numberOfPartitions);
  }

  const counts = new Map(fixed);
  // A sink follows at least one of its sources in node order, so that count is already known.
  for (const node of plan.nodes.values()) {
    if (node.kind !== "sink" || !node.isInternal || typeof node.topic === "function") continue;
    const name = topicName(applicationId, node, node.topic);
    const { sources } = subTopologies.find(({ nodes }) => nodes.includes(node))!;
    counts.set(name, fixed.get(name) ?? highestCount(topicsOf(applicationId, sources), counts));
  }

  for (const group of coPartitionGroups(plan, applicationId)) {
    const fixedTopics = group.filter((name) => fixed.has(name));
    const count = highestCount(fixedTopics.length > 0 ? fixedTopics : group, counts);
    if (fixedTopics.some((name) => fixed.get(name) !== count)) {
      throw new StreamsError(
        "WRONG_PARTITION_COUNT",
        "Joined topics must be co-partitioned (have the same number of partitions), but " +
          `${fixedTopics.map((name) => `${name} has ${fixed.get(name)}`).join(" and ")}. Put ` +
          ".repartition({ numberOfPartitions: ... }) before the join, or read a small table " +
          "with builder.globalTable.",
      );
    }
    for (const name of group) counts.set(name, count);
  }

  return counts;
}

export function highestCount(
  topics: readonly string[],
  counts: ReadonlyMap<string, number>,
): number {
  return Math.max(...topics.map((name) => counts.get(name) ?? 0));
}

/** Returns the co-partition groups: topics that are joined, directly or transitively. */
function coPartitionGroups(plan: Plan, applicationId: string): string[][] {
  let groups: string[][] = [];
  for (const nodes of plan.joined) {
    const topics = topicsOf(applicationId, plan.sourcesAbove(nodes));
    const overlapping = groups.filter((group) => group.some((name) => topics.includes(name)));
    groups = [
      ...groups.filter((group) => !overlapping.includes(group)),
      [...new Set([...overlapping.flat(), ...topics])],
    ];
  }
  return groups;
}

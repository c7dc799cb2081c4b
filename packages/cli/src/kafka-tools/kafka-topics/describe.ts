import {
  withFallback,
  type ToolAdmin,
  type Cluster,
  type PartitionDescription,
  type PartitionReassignment,
  type ResourceConfigs,
} from "@naru/client/tools";
import { isUuid, ZERO_UUID } from "@naru/protocol";
import type { Io } from "../../io.ts";
import type { TopicToolOptions } from "./flags.ts";
import { matchingTopics, checkTopicExists } from "./topic-filter.ts";

/** The DescribeConfigs source of a default value. */
const DEFAULT_CONFIG = 5;

interface DescribedTopic {
  readonly name: string;
  readonly topicId: string;
  /** The eligible leaders are undefined if they were not requested. */
  readonly partitions: readonly (Omit<
    PartitionDescription,
    "eligibleLeaders" | "lastKnownEligibleLeaders"
  > &
    Partial<PartitionDescription>)[];
}

/** The inputs for describing a topic. */
interface DescribeContext {
  readonly options: TopicToolOptions;
  readonly liveBrokers: ReadonlySet<number>;
  readonly reassignments: readonly PartitionReassignment[];
  readonly io: Io;
}

/** The inputs for describing a partition. */
interface PartitionContext {
  readonly options: TopicToolOptions;
  readonly liveBrokers: ReadonlySet<number>;
  readonly minIsr: number;
  readonly reassignment: PartitionReassignment | undefined;
}

/** Runs --describe. Prints a line for each topic, followed by a line for each partition. */
export async function describe(
  { admin, cluster }: { admin: ToolAdmin; cluster: Cluster },
  options: TopicToolOptions,
  io: Io,
): Promise<void> {
  const topics = await describedTopics({ admin, cluster }, options);
  if (topics.length === 0) return;
  const resources = topics.map(({ name }) => ({ type: "topic" as const, name }));
  const [configs, view, reassignments] = await Promise.all([
    admin.describeConfigs(resources),
    cluster.refresh([]),
    withFallback(admin.listReassignments(), () => []),
  ]);
  const liveBrokers = new Set(view.brokers.keys());
  for (const topic of topics) {
    const entries = configs.find(({ name }) => name === topic.name)?.configs ?? [];
    describeTopic(topic, entries, { options, liveBrokers, reassignments, io });
  }
}

function describeTopic(
  topic: DescribedTopic,
  entries: ResourceConfigs["configs"],
  { options, liveBrokers, reassignments, io }: DescribeContext,
): void {
  const overrides = entries.filter(({ configSource }) => configSource !== DEFAULT_CONFIG);
  const minIsr = Number(entries.find(({ name }) => name === "min.insync.replicas")?.value ?? 1);
  const reassignmentOf = (index: number): PartitionReassignment | undefined =>
    reassignments.find((each) => each.topic === topic.name && each.partition === index);

  const isOverviewOnly = options.has("topics-with-overrides");
  if (!hasPartitionFilter(options) && (!isOverviewOnly || overrides.length > 0)) {
    const configText = overrides.map(({ name, value }) => `${name}=${value ?? "null"}`).join(",");
    io.out(topicLine(topic, reassignmentOf(0), configText));
  }
  if (isOverviewOnly) return;

  for (const partition of topic.partitions) {
    const reassignment = reassignmentOf(partition.index);
    if (!isShown(partition, { options, liveBrokers, minIsr, reassignment })) continue;
    io.out(partitionLine(topic.name, partition, reassignment));
  }
}

async function describedTopics(
  { admin, cluster }: { admin: ToolAdmin; cluster: Cluster },
  options: TopicToolOptions,
): Promise<readonly DescribedTopic[]> {
  const topicId = options.text("topic-id");
  if (topicId !== undefined && topicId !== ZERO_UUID) return topicOfId(cluster, topicId, options);
  const names = (await matchingTopics(admin, options)).map(({ name }) => name);
  checkTopicExists(names, options);
  if (names.length === 0) return [];
  const partitionCountMax = options.integer("partition-size-limit-per-response");
  return admin.describeTopicPartitions(
    names,
    partitionCountMax === undefined ? {} : { partitionCountMax },
  );
}

async function topicOfId(
  cluster: Cluster,
  topicId: string,
  options: TopicToolOptions,
): Promise<readonly DescribedTopic[]> {
  if (!isUuid(topicId)) {
    const bytes = Buffer.from(topicId, "base64url").length;
    throw new Error(
      `Input string \`${topicId}\` decoded as ${bytes} bytes, which is not equal to the expected 16 bytes of a base64-encoded UUID`,
    );
  }
  const view = await cluster.refresh(null);
  const found = [...view.topics.values()].filter((topic) => topic.topicId === topicId);
  if (found.length === 0 && !options.has("if-exists")) {
    throw new Error(`TopicId '${topicId}' does not exist as expected`);
  }
  return found;
}

function hasPartitionFilter(options: TopicToolOptions): boolean {
  return (
    options.has("under-replicated-partitions") ||
    options.has("unavailable-partitions") ||
    options.has("under-min-isr-partitions") ||
    options.has("at-min-isr-partitions")
  );
}

function isShown(
  partition: DescribedTopic["partitions"][number],
  context: PartitionContext,
): boolean {
  const { options, liveBrokers, minIsr, reassignment } = context;
  const { leaderId, isr } = partition;
  if (!hasPartitionFilter(options)) return true;
  const isUnavailable = leaderId < 0 || !liveBrokers.has(leaderId);
  return (
    (options.has("under-replicated-partitions") &&
      replicaCount(partition, reassignment) > isr.length) ||
    (options.has("unavailable-partitions") && isUnavailable) ||
    (options.has("under-min-isr-partitions") && (leaderId < 0 || isr.length < minIsr)) ||
    (options.has("at-min-isr-partitions") && isr.length === minIsr)
  );
}

/** Returns the replication factor, excluding replicas that a reassignment is adding. */
function replicaCount(
  { replicas }: Pick<PartitionDescription, "replicas">,
  reassignment: PartitionReassignment | undefined,
): number {
  return replicas.length - (reassignment?.addingReplicas.length ?? 0);
}

function topicLine(
  { name, topicId, partitions }: DescribedTopic,
  reassignment: PartitionReassignment | undefined,
  configs: string,
): string {
  const [first = { replicas: [] }] = partitions;
  const id = topicId === ZERO_UUID ? "" : `\tTopicId: ${topicId}`;
  return (
    `Topic: ${name}${id}\tPartitionCount: ${partitions.length}` +
    `\tReplicationFactor: ${replicaCount(first, reassignment)}\tConfigs: ${configs}`
  );
}

function partitionLine(
  topic: string,
  partition: DescribedTopic["partitions"][number],
  reassignment: PartitionReassignment | undefined,
): string {
  const { index, leaderId, replicas, isr, eligibleLeaders, lastKnownEligibleLeaders } = partition;
  const reassignmentText =
    reassignment === undefined
      ? ""
      : `\tAdding Replicas: ${reassignment.addingReplicas.join(",")}` +
        `\tRemoving Replicas: ${reassignment.removingReplicas.join(",")}`;
  const formatElr = (ids: readonly number[] | null | undefined): string =>
    ids === undefined ? "N/A" : (ids ?? []).join(",");
  return (
    `\tTopic: ${topic}\tPartition: ${index}\tLeader: ${leaderId < 0 ? "none" : leaderId}` +
    `\tReplicas: ${replicas.join(",")}\tIsr: ${isr.join(",")}${reassignmentText}` +
    `\tElr: ${formatElr(eligibleLeaders)}\tLastKnownElr: ${formatElr(lastKnownEligibleLeaders)}`
  );
}

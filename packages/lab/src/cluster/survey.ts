import type { Admin, ClusterNode, OffsetQuery, TopicPartition } from "@naru/client";
import { messageOf } from "@naru/runtime";
import { sum } from "../statistics.ts";
import { connect } from "./access.ts";
import { leastFreeSpace, type FreeSpace } from "./free-space.ts";
import type { LabCluster } from "./lab-cluster.ts";
import { LAB_PREFIX } from "./lab-topics.ts";

const WATCH_MS = 2_000;
const CONNECT_TIMEOUT_MS = 20_000;

/** The state of a cluster before the lab writes to it. */
export interface Survey {
  readonly brokerCount: number;
  readonly topicCount: number;
  /** Write rate of other clients, across the topics that the lab is authorized to describe. */
  readonly recordsPerSecond: number;
  /** Topics of another lab run that was killed or is still in progress. */
  readonly leftTopics: readonly string[];
  readonly freeSpace: FreeSpace | undefined;
}

/** Observes a cluster for two seconds, without modifying it. */
export async function survey(cluster: LabCluster, signal: AbortSignal): Promise<Survey> {
  const { clock } = cluster.runtime;
  await using kafka = connect(cluster);
  const admin = kafka.admin();
  const nodes = await reachBrokers(admin, signal);
  const names = (await admin.listTopics()).map(({ name }) => name);
  const partitions = await ledPartitions(admin, names);
  const before = await offsetSum(admin, partitions);
  const fromMs = clock.monotonicMs();
  if (partitions.length > 0) await clock.after(WATCH_MS, signal);
  const written = (await offsetSum(admin, partitions)) - before;
  return {
    brokerCount: nodes.length,
    topicCount: names.length,
    recordsPerSecond: written > 0 ? (written * 1_000) / (clock.monotonicMs() - fromMs) : 0,
    leftTopics: names.filter((name) => name.startsWith(LAB_PREFIX)),
    freeSpace: await leastFreeSpace(admin),
  };
}

/** Lists the brokers as a connectivity check, with a shorter timeout than the client's default. */
export async function reachBrokers(
  admin: Admin,
  signal: AbortSignal,
): Promise<readonly ClusterNode[]> {
  try {
    return (await admin.describeCluster({ signal, timeoutMs: CONNECT_TIMEOUT_MS })).nodes;
  } catch (error) {
    signal.throwIfAborted();
    const advice = "Is it running? Check --bootstrap-server and --command-config.";
    throw new Error(`the cluster cannot be reached: ${messageOf(error)} ${advice}`, {
      cause: error,
    });
  }
}

/** Returns the partitions of the given topics that have a leader. */
export async function ledPartitions(
  admin: Admin,
  topics: readonly string[],
): Promise<TopicPartition[]> {
  return (await admin.describeTopics(topics)).flatMap(({ name: topic, partitions }) =>
    partitions
      .filter(({ leader }) => leader !== undefined)
      .map(({ partition }) => ({ topic, partition })),
  );
}

async function offsetSum(admin: Admin, partitions: readonly OffsetQuery[]): Promise<number> {
  return sum((await admin.listOffsets(partitions)).map(({ offset }) => offset));
}

/** Returns a configuration value of the first broker, or undefined if it cannot be read. */
export async function brokerConfig(admin: Admin, key: string): Promise<string | undefined> {
  const { nodes } = await admin.describeCluster();
  const resource = { type: "broker", name: String(nodes[0]?.nodeId) } as const;
  const [config] = await admin.describeConfigs([resource]).catch(() => []);
  return config?.entries.get(key)?.value ?? undefined;
}

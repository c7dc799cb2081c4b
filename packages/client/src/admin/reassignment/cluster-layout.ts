import type { TopicPartition } from "../../consumer/topic-partition.ts";
import type { Admin } from "../admin.ts";
import type { ClusterNode } from "../brokers/describe-cluster.ts";
import type { BrokerLogDirs } from "../brokers/log-dirs.ts";
import { nameOfPartition } from "../calls/by-topic.ts";
import { withFallback } from "../calls/version-fallback.ts";

/** Short, because a broker that just crashed is not fenced yet and must not delay the command. */
const LOG_DIRS_TIMEOUT_MS = 3_000;

export interface PlacedBroker extends ClusterNode {
  readonly isCordoned: boolean;
  /** Replica sizes, keyed by names such as orders-3. Undefined if the broker did not respond. */
  readonly sizes: ReadonlyMap<string, number> | undefined;
}

export interface PlacedPartition extends TopicPartition {
  readonly leader: number | undefined;
  readonly isr: readonly number[];
  /** During a reassignment, both the old and the new replicas. */
  readonly replicas: readonly number[];
  readonly adding: readonly number[];
  /** The replicas once the reassignment is complete. */
  readonly target: readonly number[];
  readonly isMoving: boolean;
}

/** All registered brokers, and all partitions, internal ones included. */
export interface ClusterLayout {
  readonly brokers: readonly PlacedBroker[];
  readonly partitions: readonly PlacedPartition[];
}

/** Returns the ids of the brokers that accept new replicas. */
export function openBrokers({ brokers }: ClusterLayout): number[] {
  return brokers.filter((each) => !each.isFenced && !each.isCordoned).map(({ nodeId }) => nodeId);
}

/**
 * Returns the target replicas on unregistered brokers, which the controller rejects in a new
 * target. An in-sync replica is registered, but its broker may lack the client's listener.
 */
export function unregisteredReplicas(
  { brokers }: ClusterLayout,
  { target, isr }: PlacedPartition,
): number[] {
  return target.filter((id) => !isr.includes(id) && !brokers.some(({ nodeId }) => nodeId === id));
}

export async function readLayout(admin: Admin): Promise<ClusterLayout> {
  const partitions = await readPartitions(admin);
  const nodes = await withFallback(
    admin.describeCluster({ includeFencedBrokers: true }).then((cluster) => cluster.nodes),
    async () => withStoppedBrokers((await admin.describeCluster()).nodes, partitions),
  );
  return { brokers: await readBrokers(admin, nodes), partitions };
}

/** Before Kafka 4.0, a stopped broker appears only in the replica lists, without its address. */
function withStoppedBrokers(
  running: readonly ClusterNode[],
  partitions: readonly PlacedPartition[],
): ClusterNode[] {
  const stopped = new Set(partitions.flatMap(({ replicas }) => replicas));
  for (const { nodeId } of running) stopped.delete(nodeId);

  const stoppedBrokerFields = { host: "", port: -1, rack: null, isFenced: true };
  return [...running, ...Array.from(stopped, (nodeId) => ({ nodeId, ...stoppedBrokerFields }))];
}

async function readBrokers(admin: Admin, nodes: readonly ClusterNode[]): Promise<PlacedBroker[]> {
  const described = nodes
    .toSorted((a, b) => a.nodeId - b.nodeId)
    .map(async (node) => {
      const [result] = await admin
        .describeLogDirs(node.isFenced ? [] : [node.nodeId], { timeoutMs: LOG_DIRS_TIMEOUT_MS })
        .catch((): BrokerLogDirs[] => []);
      const replicas = result?.logDirs.flatMap((dir) => dir.replicas);
      return {
        ...node,
        isCordoned: result?.logDirs.every((dir) => dir.isCordoned) ?? false,
        sizes: replicas && new Map(replicas.map((each) => [nameOfPartition(each), each.sizeBytes])),
      };
    });
  return Promise.all(described);
}

/** Returns the partitions of these topics, or of all topics. */
export async function readPartitions(
  admin: Admin,
  topics?: readonly string[],
): Promise<PlacedPartition[]> {
  // Before Kafka 2.4, reassignments are visible only in ZooKeeper.
  const reassignments = await withFallback(admin.listPartitionReassignments(), () => []);
  const moves = new Map(reassignments.map((each) => [nameOfPartition(each), each]));
  const names = topics ?? (await admin.listTopics({ listInternal: true })).map(({ name }) => name);

  return (await describeExisting(admin, names.toSorted())).flatMap(({ name: topic, partitions }) =>
    partitions.map(({ partition, leader, isr, ...described }) => {
      const move = moves.get(nameOfPartition({ topic, partition }));
      const { replicas } = move ?? described;
      const target = replicas.filter((id) => move?.removingReplicas.includes(id) !== true);
      const adding = move?.addingReplicas ?? [];

      return {
        topic,
        partition,
        leader,
        isr,
        replicas,
        adding,
        target,
        isMoving: move !== undefined,
      };
    }),
  );
}

/** Describes topics, skipping any that were deleted during a long reassignment. */
async function describeExisting(
  admin: Admin,
  names: readonly string[],
): ReturnType<Admin["describeTopics"]> {
  try {
    return await admin.describeTopics(names);
  } catch (error) {
    const existing = new Set(
      (await admin.listTopics({ listInternal: true })).map(({ name }) => name),
    );
    if (names.every((name) => existing.has(name))) throw error;
    return describeExisting(
      admin,
      names.filter((name) => existing.has(name)),
    );
  }
}

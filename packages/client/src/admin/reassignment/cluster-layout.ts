import type { Admin, BrokerLogDirs, ClusterNode, TopicPartition } from "@naru/client";
import { nameOf } from "../name-of.ts";

/** A broker that was killed a moment ago counts as running, and must not hold up the others. */
const LOG_DIRS_TIMEOUT_MS = 3_000;

export interface PlacedBroker extends ClusterNode {
  readonly isCordoned: boolean;
  /** The bytes of each replica, by names such as orders-3; undefined when it did not answer. */
  readonly sizes: ReadonlyMap<string, number> | undefined;
}

export interface PlacedPartition extends TopicPartition {
  readonly leader: number | undefined;
  readonly isr: readonly number[];
  /** During a move the old and the new ones. */
  readonly replicas: readonly number[];
  readonly adding: readonly number[];
  /** The replicas once the move is complete. */
  readonly target: readonly number[];
  readonly isMoving: boolean;
}

/** All registered brokers, and all partitions, internal ones included. */
export interface ClusterLayout {
  readonly brokers: readonly PlacedBroker[];
  readonly partitions: readonly PlacedPartition[];
}

export async function readLayout(admin: Admin): Promise<ClusterLayout> {
  return { brokers: await readBrokers(admin), partitions: await readPartitions(admin) };
}

async function readBrokers(admin: Admin): Promise<PlacedBroker[]> {
  const { nodes } = await admin.describeCluster({ includeFencedBrokers: true });
  const described = nodes
    .toSorted((a, b) => a.nodeId - b.nodeId)
    .map(async (node) => {
      const [answer] = await admin
        .describeLogDirs(node.isFenced ? [] : [node.nodeId], { timeoutMs: LOG_DIRS_TIMEOUT_MS })
        .catch((): BrokerLogDirs[] => []);
      const replicas = answer?.logDirs.flatMap((dir) => dir.replicas);
      return {
        ...node,
        isCordoned: answer?.logDirs.every((dir) => dir.isCordoned) ?? false,
        sizes: replicas && new Map(replicas.map((each) => [nameOf(each), each.sizeBytes])),
      };
    });
  return Promise.all(described);
}

/** The partitions of these topics, or of all. */
export async function readPartitions(
  admin: Admin,
  topics?: readonly string[],
): Promise<PlacedPartition[]> {
  const moves = new Map(
    (await admin.listPartitionReassignments()).map((each) => [nameOf(each), each]),
  );
  const names = topics ?? (await admin.listTopics({ listInternal: true })).map(({ name }) => name);
  return (await describeExisting(admin, names.toSorted())).flatMap(({ name: topic, partitions }) =>
    partitions.map(({ partition, leader, isr, ...described }) => {
      const move = moves.get(nameOf({ topic, partition }));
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

/** A topic may be deleted at any moment of a long move. */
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

import type { ClusterLayout } from "@naru/client/tools";
import { nameOf } from "../name-of.ts";
import { isInSync, voterWarnings, type VoterHealth } from "./voter-health.ts";

/** The state that decides whether a node can stop. */
export interface ClusterHealth extends ClusterLayout {
  readonly voters: readonly VoterHealth[];
  /** The `min.insync.replicas` of each topic. */
  readonly minIsr: ReadonlyMap<string, number>;
}

/** Returns the names of the partitions whose only replica is on a node. */
export function unreplicatedPartitions({ partitions }: ClusterLayout, id: number): string[] {
  return partitions
    .filter(({ replicas }) => replicas.length === 1 && replicas[0] === id)
    .map(nameOf);
}

/**
 * Returns the reasons why a node is not safe to stop, other than its unreplicated partitions.
 * Missing information is such a reason.
 */
export function stopProblems(cluster: ClusterHealth, id: number): string[] {
  if (![...cluster.brokers, ...cluster.voters].some(({ nodeId }) => nodeId === id))
    return [`Node ${id} is neither a broker nor a voter. Run 'naru broker list' to list brokers.`];

  return [
    ...quorumProblems(cluster, id),
    ...unknownReplicaProblems(cluster, id),
    ...partitionProblems(cluster, id),
  ];
}

function quorumProblems({ voters }: ClusterHealth, id: number): string[] {
  const others = voters.filter(({ nodeId }) => nodeId !== id);
  const remaining = others.filter(isInSync).length;
  if (voters.length === 0 || remaining * 2 > voters.length) return [];

  return [
    `The metadata quorum would have ${remaining} of ${voters.length} voters in sync, which is not a majority.`,
    ...voterWarnings(others),
  ];
}

/** Metadata omits the topics that the user may not describe, but DescribeLogDirs does not. */
function unknownReplicaProblems({ brokers, partitions }: ClusterHealth, id: number): string[] {
  const broker = brokers.find(({ nodeId }) => nodeId === id);
  if (broker === undefined || broker.isFenced) return [];
  if (broker.sizes === undefined) return [`Broker ${id} did not list its replicas.`];

  const described = new Set(partitions.map(nameOf));
  const count = [...broker.sizes.keys()].filter((name) => !described.has(name)).length;
  if (count === 0) return [];

  return [
    `Broker ${id} has ${count} replica(s) of topics that were not described. The check needs the DESCRIBE ACL on all topics.`,
  ];
}

function partitionProblems({ brokers, partitions, minIsr }: ClusterHealth, id: number): string[] {
  // A broker that has crashed stays in the ISR until its session expires.
  const responding = new Set(
    brokers.filter(({ sizes }) => sizes !== undefined).map(({ nodeId }) => nodeId),
  );

  return partitions.flatMap((partition) => {
    const { topic, replicas, isr } = partition;
    if (!replicas.includes(id) || replicas.length === 1) return [];

    const name = nameOf(partition);
    const remaining = isr.filter((each) => each !== id && responding.has(each)).length;
    const required = minIsr.get(topic);
    if (remaining === 0) return `${name} would have no in-sync replica.`;
    if (required === undefined) return `${name} has an unknown min.insync.replicas.`;
    if (remaining >= required) return [];
    return `${name} would have ${remaining} of ${replicas.length} replicas in sync, and min.insync.replicas is ${required}.`;
  });
}

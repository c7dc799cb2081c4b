import type { ErrorName } from "@naru/protocol";
import type { TopicImage } from "../metadata/topics-image.ts";
import type { Partition } from "../partition/partition.ts";
import { fullAccess, isAuthorized, type Caller } from "../security/access.ts";
import type { AclOperation } from "../security/acl-codes.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "replicas" | "image">;

export { isInternalTopic } from "../metadata/internal-topics.ts";

export type LeaderLookup =
  | { readonly partition: Partition }
  | { readonly partition: undefined; readonly error: ErrorName };

/** A topic in a request, identified by name or, in newer versions, by id. */
export type RequestedTopic = { readonly name: string } | { readonly topicId: string };

const notLeader: LeaderLookup = { partition: undefined, error: "NOT_LEADER_OR_FOLLOWER" };

/** Returns the local replica of a partition if it is the leader, otherwise the error to report. */
export function findLeader(broker: Broker, topic: RequestedTopic, index: number): LeaderLookup {
  const found = findReadable(broker, topic, index);
  return found.partition?.isLeader === false ? notLeader : found;
}

/** Like `findLeader`, but also accepts an in-sync follower, which consumers can read (KIP-392). */
export function findReadable(broker: Broker, topic: RequestedTopic, index: number): LeaderLookup {
  const { replicas } = broker;
  const partition =
    "name" in topic ? replicas.byName(topic.name, index) : replicas.byId(topic.topicId, index);
  if (partition === undefined)
    return { partition, error: missingReplicaError(broker, topic, index) };
  return partition.isLeader || partition.isFollowerInSync ? { partition } : notLeader;
}

/** Looks up a topic in the metadata image, by name or id. */
export function topicImageOf(broker: Broker, topic: RequestedTopic): TopicImage | undefined {
  const { topics } = broker.image();
  return "name" in topic ? topics.byName(topic.name) : topics.byId(topic.topicId);
}

/**
 * Returns whether the caller is unauthorized for a topic, even one that does not exist. Returns
 * false for an unknown topic id, which has its own error code.
 */
export function isTopicUnauthorized(
  broker: Broker,
  caller: Caller,
  operation: AclOperation,
  topic: RequestedTopic,
): boolean {
  if (caller.access === fullAccess) return false;
  const name = "name" in topic ? topic.name : nameOfId(broker, topic.topicId);
  return name !== undefined && !isAuthorized(caller, operation, "TOPIC", name);
}

/**
 * Checks the replicas first, because a new topic's replicas are online before it is in the image.
 */
function nameOfId(broker: Broker, topicId: string): string | undefined {
  return broker.replicas.topicNameOf(topicId) ?? broker.image().topics.byId(topicId)?.name;
}

function missingReplicaError(broker: Broker, topic: RequestedTopic, index: number): ErrorName {
  const known = topicImageOf(broker, topic);
  if (known === undefined)
    return "name" in topic ? "UNKNOWN_TOPIC_OR_PARTITION" : "UNKNOWN_TOPIC_ID";
  return known.partitions.has(index) ? "NOT_LEADER_OR_FOLLOWER" : "UNKNOWN_TOPIC_OR_PARTITION";
}

/** Compares a client's leader epoch with the partition's. An epoch of -1 is not compared. */
export function checkLeaderEpoch(partition: Partition, clientEpoch: number): ErrorName {
  if (clientEpoch === -1 || clientEpoch === partition.leaderEpoch) return "NONE";
  return clientEpoch < partition.leaderEpoch ? "FENCED_LEADER_EPOCH" : "UNKNOWN_LEADER_EPOCH";
}

import type { ApiCall } from "@naru/connection";
import { isProtocolError, ProtocolError, type ErrorName } from "@naru/protocol";
import type { Cluster } from "../../cluster/cluster.ts";
import type { CoordinatorKey } from "../../cluster/coordinators.ts";
import type { TopicPartition } from "../../consumer/topic-partition.ts";
import { isRetriable } from "../../retry.ts";
import { nameOfPartition } from "./by-topic.ts";

/** The kind of broker that can answer for an item, and what says that it is another one now. */
export interface Place<Item> {
  /** The node id for each item, or why there is none; asks the cluster again on a later attempt. */
  readonly find: (
    cluster: Cluster,
    items: readonly Item[],
    attempt: number,
  ) => Promise<readonly (number | Error)[]>;
  /** Errors that pass by themselves, or at another broker. */
  readonly passing: ReadonlySet<ErrorName>;
  /** It learns of a new topic a moment after the controller has acknowledged it. */
  readonly isFollower?: boolean;
  /** Whether another broker has the item in its metadata: then this one will learn of it, too. */
  readonly isKnown?: (cluster: Cluster, item: Item) => boolean;
}

export function isKnownPartition(
  { metadata }: Cluster,
  { topic, partition }: TopicPartition,
): boolean {
  return metadata.partition(topic, partition) !== undefined;
}

/** The controller, or the broker that passes requests on to it. */
export const controller: Place<unknown> = {
  async find(cluster, items, attempt) {
    const isKnown = attempt === 1 && cluster.metadata.controllerId >= 0;
    if (!isKnown) await cluster.refresh([]);
    const { controllerId } = cluster.metadata;
    const none = new ProtocolError("NOT_CONTROLLER", "The cluster has no controller now.");
    return items.map(() => (controllerId < 0 ? none : controllerId));
  },
  passing: new Set(["NOT_CONTROLLER", "THROTTLING_QUOTA_EXCEEDED"]),
};

/** The broker that an item names. */
export const namedBroker: Place<{ readonly brokerId: number }> = {
  find: (_, items) => Promise.resolve(items.map(({ brokerId }) => brokerId)),
  passing: new Set(),
};

/** In place of a node id: whichever broker answers. */
export const ANY_BROKER = -1;

/** Sends to the broker that was found. */
export function requestAt<RequestDraft, Response>(
  cluster: Cluster,
  nodeId: number,
  call: ApiCall<RequestDraft, Response>,
  request: RequestDraft,
): Promise<Response> {
  if (nodeId === ANY_BROKER) return cluster.requestAny(call, request);
  return cluster.requestNode(nodeId, call, request);
}

export const anyBroker: Place<unknown> = {
  find: (_, items) => Promise.resolve(items.map(() => ANY_BROKER)),
  passing: new Set(["NOT_CONTROLLER", "LEADER_NOT_AVAILABLE"]),
  isFollower: true,
};

/** The leaders of partitions. */
export const leader: Place<TopicPartition> = {
  async find(cluster, items, attempt) {
    const { metadata } = cluster;
    const isKnown = items.every(
      ({ topic, partition }) => metadata.leaderOf(topic, partition) !== undefined,
    );
    if (attempt > 1 || !isKnown) {
      await cluster.refresh([...new Set(items.map(({ topic }) => topic))]);
    }
    return items.map((item) => {
      const leaderId = metadata.leaderOf(item.topic, item.partition);
      return leaderId ?? leaderless(cluster, item);
    });
  },
  passing: new Set([
    "NOT_LEADER_OR_FOLLOWER",
    "LEADER_NOT_AVAILABLE",
    "FENCED_LEADER_EPOCH",
    "UNKNOWN_LEADER_EPOCH",
    "KAFKA_STORAGE_ERROR",
    "OFFSET_NOT_AVAILABLE",
  ]),
  isFollower: true,
  isKnown: isKnownPartition,
};

function leaderless(cluster: Cluster, where: TopicPartition): ProtocolError {
  const name = nameOfPartition(where);
  const error = cluster.metadata.errorOf(where.topic);
  if (isKnownPartition(cluster, where) || error === "LEADER_NOT_AVAILABLE") {
    return new ProtocolError("LEADER_NOT_AVAILABLE", `${name}: it has no leader now.`);
  }
  const code = error ?? "UNKNOWN_TOPIC_OR_PARTITION";
  return new ProtocolError(code, `${name}: the cluster answered ${code}.`);
}

/** The coordinators of what the items name. */
export function coordinatorOf<Item>(keyOf: (item: Item) => CoordinatorKey): Place<Item> {
  return {
    find: (cluster, items, attempt) =>
      Promise.all(
        items.map(async (item) => {
          const key = keyOf(item);
          if (attempt > 1) cluster.coordinators.forget(key);
          try {
            return (await cluster.coordinators.find(key)).nodeId;
          } catch (error) {
            return error as Error;
          }
        }),
      ),
    passing: new Set([
      "COORDINATOR_LOAD_IN_PROGRESS",
      "COORDINATOR_NOT_AVAILABLE",
      "NOT_COORDINATOR",
      // A transaction of the same id still ends.
      "CONCURRENT_TRANSACTIONS",
    ]),
  };
}

/** Each transactional id is looked after by its own coordinator. */
export const transactionCoordinator: Place<string> = coordinatorOf((id) => {
  return { type: "transactional id", id };
});

/** So often a topic may be unknown before it is taken for missing. */
const UNKNOWN_TOPIC_ATTEMPTS = 4;

/** Whether the same may succeed at the next attempt. */
export function mayPass<Item>(
  cluster: Cluster,
  { passing, isFollower = false, isKnown }: Place<Item>,
  {
    item,
    error,
    attempt,
  }: { readonly item: Item; readonly error: Error; readonly attempt: number },
): boolean {
  if (!isProtocolError(error)) return isRetriable(error);
  if (error.code !== "UNKNOWN_TOPIC_OR_PARTITION") return passing.has(error.code);
  return (isFollower && attempt < UNKNOWN_TOPIC_ATTEMPTS) || isKnown?.(cluster, item) === true;
}

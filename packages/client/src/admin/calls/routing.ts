import type { ApiCall } from "@naru/connection";
import {
  errors,
  isProtocolError,
  isRetriable as isTransient,
  ProtocolError,
  type ErrorName,
} from "@naru/protocol";
import type { Cluster } from "../../cluster/cluster.ts";
import type { CoordinatorKey } from "../../cluster/coordinators.ts";
import type { Lookup } from "../../cluster/cross-check.ts";
import type { TopicPartition } from "../../consumer/topic-partition.ts";
import { isRetriable } from "../../retry.ts";
import { nameOfPartition } from "./by-topic.ts";

/** Finds the broker that is responsible for an item, and defines which errors are retried. */
export interface Route<Item> {
  /** Returns the node id or an error for each item. Later attempts refresh the metadata. */
  readonly find: (
    cluster: Cluster,
    items: readonly Item[],
    attempt: number,
    lastError?: unknown,
  ) => Promise<readonly (number | Error)[]>;
  /** Errors that are transient, or that another broker would not return. */
  readonly retriableErrors: ReadonlySet<ErrorName>;
  /**
   * Whether the broker's metadata may lag behind the controller's, so a new topic can be unknown.
   */
  readonly mayLagController?: boolean;
  /** Returns whether the client's metadata has the item, in which case the broker will catch up. */
  readonly isKnown?: (cluster: Cluster, item: Item) => boolean;
}

/** Returns a route that also retries these errors. */
export function withRetriableErrors<Item>(
  route: Route<Item>,
  ...extraErrors: ErrorName[]
): Route<Item> {
  return { ...route, retriableErrors: new Set([...route.retriableErrors, ...extraErrors]) };
}

export function isKnownPartition(
  { metadata }: Cluster,
  { topic, partition }: TopicPartition,
): boolean {
  return metadata.partition(topic, partition) !== undefined;
}

/** Routes to the controller, or to a broker that forwards to it. */
export const controller: Route<unknown> = {
  async find(cluster, items, attempt) {
    const isKnown = attempt === 1 && cluster.metadata.controllerId >= 0;
    if (!isKnown) await cluster.refresh([]);
    const { controllerId } = cluster.metadata;
    const noControllerError = new ProtocolError(
      "NOT_CONTROLLER",
      "The cluster has no active controller.",
    );
    return items.map(() => (controllerId < 0 ? noControllerError : controllerId));
  },
  retriableErrors: new Set(["NOT_CONTROLLER", "THROTTLING_QUOTA_EXCEEDED"]),
};

/** Routes to the broker that an item names. */
export const namedBroker: Route<{ readonly brokerId: number }> = {
  find: (_, items) => Promise.resolve(items.map(({ brokerId }) => brokerId)),
  retriableErrors: new Set(),
};

/** A node id that stands for any available broker. */
export const ANY_BROKER = -1;

/** Sends a request to a node, or to any broker for `ANY_BROKER`. */
export function requestAt<RequestDraft, Response>(
  cluster: Cluster,
  nodeId: number,
  call: ApiCall<RequestDraft, Response>,
  request: RequestDraft,
): Promise<Response> {
  if (nodeId === ANY_BROKER) return cluster.requestAny(call, request);
  return cluster.requestNode(nodeId, call, request);
}

/**
 * Routes to any broker, and to the controller after NOT_CONTROLLER. A KRaft broker forwards
 * requests to the controller, but a ZooKeeper broker and a former controller return that error.
 */
export const anyBroker: Route<unknown> = {
  find: (cluster, items, attempt, lastError) =>
    isProtocolError(lastError) && lastError.code === "NOT_CONTROLLER"
      ? controller.find(cluster, items, attempt)
      : Promise.resolve(items.map(() => ANY_BROKER)),
  retriableErrors: new Set(["NOT_CONTROLLER"]),
};

/** The errors that the protocol defines as retriable. */
export const transientErrors: ReadonlySet<ErrorName> = new Set(
  (Object.keys(errors) as ErrorName[]).filter(isTransient),
);

/**
 * Routes to any node, which is the active controller if the client is connected to the controllers.
 * A retry refreshes the metadata, because the quorum may have a new leader.
 */
export const quorumLeader: Route<unknown> = {
  async find(cluster, items, attempt) {
    if (attempt > 1) await cluster.refresh([]);
    return items.map(() => ANY_BROKER);
  },
  retriableErrors: transientErrors,
};

/** Routes to the leader of each partition. */
export const leader: Route<TopicPartition> = {
  async find(cluster, items, attempt) {
    const { metadata } = cluster;
    const isKnown = items.every((item) => metadata.currentLeaderOf(item) !== undefined);
    if (attempt > 1 || !isKnown) {
      await cluster.refresh([...new Set(items.map(({ topic }) => topic))]);
    }
    return items.map((item) => metadata.currentLeaderOf(item) ?? noLeaderError(cluster, item));
  },
  retriableErrors: transientErrors,
  mayLagController: true,
  isKnown: isKnownPartition,
};

/** Like `leader`, for a call that cross-checks. The check can find a leader that is not cached. */
export const leaderOrAnyBroker: Route<TopicPartition> = {
  ...leader,
  async find(cluster, items, attempt) {
    const destinations = await leader.find(cluster, items, attempt);
    return destinations.map((each) => (typeof each === "number" ? each : ANY_BROKER));
  },
};

export function noLeaderError(cluster: Cluster, topicPartition: TopicPartition): ProtocolError {
  const name = nameOfPartition(topicPartition);
  const error = cluster.metadata.errorOf(topicPartition.topic);
  if (isKnownPartition(cluster, topicPartition) || error === "LEADER_NOT_AVAILABLE") {
    return new ProtocolError("LEADER_NOT_AVAILABLE", `${name}: the partition has no leader.`);
  }
  const code = error ?? "UNKNOWN_TOPIC_OR_PARTITION";
  return new ProtocolError(code, `${name}: the cluster returned ${code}.`);
}

/** Returns a route to the coordinator of each item's key. */
export function coordinatorOf<Item>(keyOf: (item: Item) => CoordinatorKey): Route<Item> {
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
    retriableErrors: new Set([
      "COORDINATOR_LOAD_IN_PROGRESS",
      "COORDINATOR_NOT_AVAILABLE",
      "NOT_COORDINATOR",
    ]),
  };
}

/** Returns a route that starts with a cross-check, because a stale coordinator has old offsets. */
export function withConfirmedBrokers<Item>(route: Route<Item>, lookup: Lookup): Route<Item> {
  return {
    ...route,
    async find(cluster, ...rest) {
      await cluster.crossCheck.confirmBrokers(lookup);
      return route.find(cluster, ...rest);
    },
  };
}

/** Routes to the coordinator of each transactional id. */
export const transactionCoordinator: Route<string> = coordinatorOf((id) => {
  return { type: "transactional id", id };
});

/** The number of attempts after which an unknown topic is treated as missing. */
const UNKNOWN_TOPIC_ATTEMPTS = 4;

/** Returns whether the next attempt may succeed. */
export function isRetriableOnRoute<Item>(
  cluster: Cluster,
  { retriableErrors, mayLagController = false, isKnown }: Route<Item>,
  {
    item,
    error,
    attempt,
  }: { readonly item: Item; readonly error: Error; readonly attempt: number },
): boolean {
  if (!isProtocolError(error)) return isRetriable(error);
  if (error.code !== "UNKNOWN_TOPIC_OR_PARTITION") return retriableErrors.has(error.code);
  return (
    (mayLagController && attempt < UNKNOWN_TOPIC_ATTEMPTS) || isKnown?.(cluster, item) === true
  );
}

import { completeRuntime } from "@naru/runtime/node";
import {
  Cluster as SharedCluster,
  type ClusterOptions as SharedClusterOptions,
} from "../cluster/cluster.ts";

/** @deprecated Use `KafkaOptions`. */
export type ClusterOptions = Pick<
  SharedClusterOptions,
  | "runtime"
  | "bootstrapServers"
  | "endpoints"
  | "clientId"
  | "logger"
  | "connectTimeoutMs"
  | "requestTimeoutMs"
  | "retry"
>;

/** @deprecated Use `Kafka`. */
export type Cluster = Pick<
  SharedCluster,
  | "runtime"
  | "logger"
  | "retry"
  | "withRetries"
  | "requestAny"
  | "requestNode"
  | "closeLane"
  | "refresh"
  | "topic"
  | "close"
>;

/**
 * The connections and metadata that the other deprecated classes share.
 *
 * @deprecated Use `new Kafka(options)`.
 */
export const Cluster: new (options: ClusterOptions) => Cluster = class extends SharedCluster {
  constructor(options: ClusterOptions) {
    super({ ...options, runtime: completeRuntime(options.runtime) });
  }
};

/** Returns the same object with its internal members, which the public type hides. */
export function sharedCluster(cluster: Cluster): SharedCluster {
  return cluster as SharedCluster;
}

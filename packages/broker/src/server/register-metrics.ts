import type { Clock } from "@naru/runtime";
import { ClusterMetrics } from "../metrics/cluster-metrics.ts";
import type { NodeMetrics } from "../metrics/node-metrics.ts";
import { ReplicaMetrics } from "../metrics/replica-metrics.ts";
import { shareCoordinatorFamilies } from "../metrics/share-coordinator-metrics.ts";
import { sharePartitionFamilies } from "../metrics/share-partition-metrics.ts";
import type { BrokerComponents } from "./running-broker.ts";

const MISSED_HEARTBEATS_MAX = 3;

/** Adds the metrics of a broker that has started, and marks it as running. */
export function registerBrokerMetrics(
  metrics: NodeMetrics,
  components: BrokerComponents,
  clock: Clock,
): void {
  const { data, state, lifecycle, coordinators, sharePartitions, server, housekeeping } =
    components;
  const { configs, logs, publisher, replicas, replication } = state;
  const { nodeId } = data.directory;

  const replicaMetrics = new ReplicaMetrics({
    clock,
    nodeId,
    replicas,
    fetchers: replication.fetchers,
    transactionMaxTimeoutMs: configs.broker.transactionMaxTimeoutMs,
    image: () => publisher.image,
  });
  publisher.onPublished((delta) => {
    replicaMetrics.countIsrChanges(delta);
    for (const topic of delta.topics.deleted) metrics.topics.remove(topic);
  });
  metrics.sources.push(metrics.topics, replicaMetrics);
  metrics.sources.push({ families: () => sharePartitionFamilies(sharePartitions) });
  metrics.sources.push({ families: () => shareCoordinatorFamilies(coordinators) });

  const { brokerSessionTimeoutMs, brokerHeartbeatIntervalMs } = configs.broker;
  // The session timeout is the controller's setting, so this broker's value may be too short.
  const ageMsMax = Math.max(
    brokerSessionTimeoutMs,
    MISSED_HEARTBEATS_MAX * brokerHeartbeatIntervalMs,
  );
  metrics.sources.push(
    new ClusterMetrics(data.controller, () => lifecycle.heartbeatAgeMs <= ageMsMax),
  );
  metrics.heartbeatAgeSeconds = () => lifecycle.heartbeatAgeMs / 1_000;

  metrics.listeners.servers.push(server);
  metrics.storage.journal = logs.journal;
  metrics.storage.cleaner = housekeeping.cleaner;
  metrics.isFenced = () => publisher.image.brokers.get(nodeId)?.fenced ?? true;

  metrics.setState("running");
}

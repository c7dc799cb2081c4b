import { ClusterMetrics } from "../metrics/cluster-metrics.ts";
import type { NodeMetrics } from "../metrics/node-metrics.ts";
import { ReplicaMetrics } from "../metrics/replica-metrics.ts";
import { shareCoordinatorFamilies } from "../metrics/share-coordinator-metrics.ts";
import { sharePartitionFamilies } from "../metrics/share-partition-metrics.ts";
import type { BrokerParts } from "./running-broker.ts";

const MISSED_HEARTBEATS_MAX = 3;

/** Adds the metrics of a broker that has started, and marks it as running. */
export function measureBroker(metrics: NodeMetrics, parts: BrokerParts): void {
  const { runtime, data, publisher, replicas, replication, configs } = parts;
  const { nodeId } = data.folder;
  const ofReplicas = new ReplicaMetrics({
    clock: runtime.clock,
    nodeId,
    replicas,
    fetchers: replication.fetchers,
    transactionMaxTimeoutMs: configs.broker.transactionMaxTimeoutMs,
    image: () => publisher.image,
  });
  publisher.onPublished((delta) => {
    ofReplicas.published(delta);
    for (const topic of delta.topics.deleted) metrics.topics.remove(topic);
  });
  metrics.sources.push(metrics.topics, ofReplicas);
  metrics.sources.push({ families: () => sharePartitionFamilies(parts.sharePartitions) });
  metrics.sources.push({ families: () => shareCoordinatorFamilies(parts.coordinators) });
  const { brokerSessionTimeoutMs, brokerHeartbeatIntervalMs } = configs.broker;
  // The session timeout is the controller's setting, so this broker's value may be too short.
  const ageMsMax = Math.max(
    brokerSessionTimeoutMs,
    MISSED_HEARTBEATS_MAX * brokerHeartbeatIntervalMs,
  );
  metrics.sources.push(
    new ClusterMetrics(data.controller, () => parts.lifecycle.heartbeatAgeMs <= ageMsMax),
  );
  metrics.heartbeatAgeSeconds = () => parts.lifecycle.heartbeatAgeMs / 1_000;
  metrics.listeners.servers.push(parts.server);
  metrics.storage.journal = parts.logs.journal;
  metrics.storage.cleaner = parts.housekeeping.cleaner;
  metrics.isFenced = () => publisher.image.brokers.get(nodeId)?.fenced ?? true;
  metrics.enter("running");
}

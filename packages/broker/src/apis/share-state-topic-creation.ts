import { SHARE_STATE_TOPIC } from "../metadata/internal-topics.ts";
import type { CoordinatorTopic } from "./coordinator-topic-creation.ts";

/** `__share_group_state`, created for the first share partition. */
export const shareStateTopic: CoordinatorTopic = {
  name: SHARE_STATE_TOPIC,
  dependentFeatures: "share groups",
  replicationFactorKey: "share.coordinator.state.topic.replication.factor",
  numPartitions: (config) => config.shareCoordinatorStateTopicNumPartitions,
  replicationFactor: (config) => config.shareCoordinatorStateTopicReplicationFactor,
  configs: (config) => ({
    "compression.type": "producer",
    // Compaction would drop updates, which share a key. The coordinator prunes the log itself.
    "cleanup.policy": "delete",
    "retention.ms": "-1",
    "min.insync.replicas": String(config.shareCoordinatorStateTopicMinIsr),
    "segment.bytes": String(config.shareCoordinatorStateTopicSegmentBytes),
  }),
};

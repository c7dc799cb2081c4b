import { OFFSETS_TOPIC } from "../metadata/internal-topics.ts";
import type { CoordinatorTopic } from "./coordinator-topic-creation.ts";

/** The topic's `compression.type`. `offsets.topic.compression.codec` is not applied to it. */
const COMPRESSION_TYPE = "producer";

/** `__consumer_offsets`, created for the first group. */
export const offsetsTopic: CoordinatorTopic = {
  name: OFFSETS_TOPIC,
  dependentFeatures: "groups",
  replicationFactorKey: "offsets.topic.replication.factor",
  numPartitions: (config) => config.offsetsTopicNumPartitions,
  replicationFactor: (config) => config.offsetsTopicReplicationFactor,
  configs: (config) => ({
    "compression.type": COMPRESSION_TYPE,
    "cleanup.policy": "compact",
    "segment.bytes": String(config.offsetsTopicSegmentBytes),
  }),
};

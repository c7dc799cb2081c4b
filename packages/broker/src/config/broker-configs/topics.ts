import type { ConfigDefinition } from "@naru/config";

const LZ4_LEVEL_MAX = 17;
const LZ4_LEVEL_SERVED = "9";

const lz4LevelsNotServed = Array.from({ length: LZ4_LEVEL_MAX }, (_, at) => `${at + 1}`).filter(
  (level) => level !== LZ4_LEVEL_SERVED,
);

/** How topics come to be, and what they accept unless they say otherwise. */
export const topicCreationConfigs = {
  "auto.create.topics.enable": {
    type: "boolean",
    default: "true",
    importance: "high",
    state: "has-effect",
    doc: "Whether a Metadata request may create the topic that it asks for.",
  },
  "delete.topic.enable": {
    type: "boolean",
    default: "true",
    importance: "high",
    state: "has-effect",
    doc: "Whether topics can be deleted. When false, DeleteTopics answers TOPIC_DELETION_DISABLED.",
  },
  "num.partitions": {
    type: "int",
    default: "1",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    doc: "Partitions of a new topic when the request names no count.",
  },
  "default.replication.factor": {
    type: "int",
    default: "1",
    importance: "medium",
    state: "has-effect",
    doc:
      "Replicas of a new topic when the request names no count. " +
      "More than there are brokers makes creation fail.",
  },
  "create.topic.policy.class.name": {
    type: "class",
    default: null,
    importance: "low",
    state: "not-yet",
    doc: "A Java class that may refuse a new topic. Such policies are not served.",
  },
  "alter.config.policy.class.name": {
    type: "class",
    default: null,
    importance: "low",
    state: "not-yet",
    doc: "A Java class that may refuse a change of configuration. Such policies are not served.",
  },
  "max.request.partition.size.limit": {
    type: "int",
    default: "2000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    doc: "Most partitions that one DescribeTopicPartitions response holds.",
  },
  "message.max.bytes": {
    type: "int",
    default: "1048588",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc:
      "Largest record batch that is accepted, after compression. " +
      "Topics override it with max.message.bytes.",
  },
  "compression.type": {
    type: "string",
    default: "producer",
    valid: {
      kind: "one-of",
      values: ["uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"],
    },
    importance: "high",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc:
      "How batches are stored. `producer` keeps them as they were sent; " +
      "a batch that comes in another codec than the one named here is stored in that one.",
  },
  "compression.gzip.level": {
    type: "int",
    default: "-1",
    valid: { kind: "range", min: 1, max: 9, or: -1 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Level of gzip where the broker compresses a batch. -1 is gzip's own default, 6.",
  },
  "compression.lz4.level": {
    type: "int",
    default: "9",
    valid: { kind: "range", min: 1, max: 17 },
    notYetValues: lz4LevelsNotServed,
    importance: "medium",
    state: "does-not-apply",
    dynamic: "cluster-wide",
    doc: "Level of lz4 where the broker compresses a batch. Naru's lz4 has one level, so others are refused.",
  },
  "compression.zstd.level": {
    type: "int",
    default: "3",
    valid: { kind: "range", min: -131_072, max: 22 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Level of zstd where the broker compresses a batch.",
  },
  "min.insync.replicas": {
    type: "int",
    default: "1",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "How many replicas must be in sync for an acks=all produce to be accepted.",
  },
  "unclean.leader.election.enable": {
    type: "boolean",
    default: "false",
    importance: "high",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc:
      "Whether a replica that is not in sync may lead when none is left that is. " +
      "It may be switched on after the failure, too.",
  },
} as const satisfies Record<string, ConfigDefinition>;

import type { ConfigDefinition } from "@naru/config";

const LZ4_LEVEL_MAX = 17;
const LZ4_LEVEL_SUPPORTED = "9";

const unsupportedLz4Levels = Array.from({ length: LZ4_LEVEL_MAX }, (_, at) => `${at + 1}`).filter(
  (level) => level !== LZ4_LEVEL_SUPPORTED,
);

/** Configuration keys for topic creation and deletion, and broker-wide topic defaults. */
export const topicCreationConfigs = {
  "auto.create.topics.enable": {
    type: "boolean",
    default: "true",
    importance: "high",
    state: "has-effect",
    doc: "Whether a Metadata request can create a topic that does not exist.",
  },
  "delete.topic.enable": {
    type: "boolean",
    default: "true",
    importance: "high",
    state: "has-effect",
    doc: "Whether topics can be deleted. If false, DeleteTopics fails with TOPIC_DELETION_DISABLED.",
  },
  "num.partitions": {
    type: "int",
    default: "1",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    doc: "Number of partitions of a new topic if the request does not specify one.",
  },
  "default.replication.factor": {
    type: "int",
    default: "1",
    importance: "medium",
    state: "has-effect",
    doc:
      "Replication factor of a new topic if the request does not specify one. Creation fails " +
      "if it exceeds the number of brokers. The default is 3 with a dedicated controller, and " +
      "once a single node has grown to three brokers. Combined nodes use their number, up to 3.",
  },
  "create.topic.policy.class.name": {
    type: "class",
    default: null,
    importance: "low",
    state: "not-yet",
    doc: "Java class that validates topic creation. Policy classes are not supported.",
  },
  "alter.config.policy.class.name": {
    type: "class",
    default: null,
    importance: "low",
    state: "not-yet",
    doc: "Java class that validates configuration changes. Policy classes are not supported.",
  },
  "max.request.partition.size.limit": {
    type: "int",
    default: "2000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    doc: "Maximum number of partitions in one DescribeTopicPartitions response.",
  },
  "max.decompressed.message.bytes": {
    type: "int",
    default: "2147483639",
    valid: { kind: "range", min: 1, max: 2_147_483_639 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc:
      "Maximum size of one record in a compressed batch, after decompression. Below the " +
      "default, the broker decompresses every produced batch to check it. Records that are " +
      "already stored are not checked.",
  },
  "message.max.bytes": {
    type: "int",
    default: "1048588",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc:
      "Maximum size of a record batch after compression. Topics can override it with " +
      "max.message.bytes.",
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
      "Compression codec of stored batches. `producer` stores batches as they were sent. " +
      "With any other value, the broker recompresses batches that use a different codec.",
  },
  "compression.gzip.level": {
    type: "int",
    default: "-1",
    valid: { kind: "range", min: 1, max: 9, or: -1 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Compression level when the broker compresses a batch with gzip. -1 selects the gzip default, 6.",
  },
  "compression.lz4.level": {
    type: "int",
    default: "9",
    valid: { kind: "range", min: 1, max: 17 },
    notYetValues: unsupportedLz4Levels,
    importance: "medium",
    state: "does-not-apply",
    dynamic: "cluster-wide",
    doc: "Compression level when the broker compresses a batch with lz4. Naru supports only the default level and rejects others.",
  },
  "compression.zstd.level": {
    type: "int",
    default: "3",
    valid: { kind: "range", min: -131_072, max: 22 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Compression level when the broker compresses a batch with zstd.",
  },
  "min.insync.replicas": {
    type: "int",
    default: "1",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc:
      "Minimum number of in-sync replicas required to accept a write with acks=all. The default " +
      "is 2 in a cluster whose default replication factor is 3 or more.",
  },
  "unclean.leader.election.enable": {
    type: "boolean",
    default: "false",
    importance: "high",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc:
      "Whether an out-of-sync replica can become leader when no in-sync replica is " +
      "available. Can also be enabled after the failure.",
  },
} as const satisfies Record<string, ConfigDefinition>;

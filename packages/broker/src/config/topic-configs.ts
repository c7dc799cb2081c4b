import type { ConfigDefinition } from "@naru/config";

import { topicCreationConfigs } from "./broker-configs/topics.ts";

/** The definition of a topic key, with the broker key that supplies its default. */
export interface TopicConfigDefinition extends ConfigDefinition {
  readonly brokerKey: string | null;
}

/** Every configuration key of a topic. */
export const topicConfigs = {
  "cleanup.policy": {
    type: "list",
    default: "delete",
    valid: { kind: "list-of", values: ["compact", "delete"] },
    importance: "medium",
    state: "has-effect",
    brokerKey: "log.cleanup.policy",
    doc:
      "Cleanup policy for old segments. `delete` removes segments that exceed the retention " +
      "limits. `compact` keeps the latest record for each key. The two can be combined.",
  },
  "compression.type": {
    type: "string",
    default: "producer",
    valid: {
      kind: "one-of",
      values: ["uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"],
    },
    importance: "medium",
    state: "has-effect",
    brokerKey: "compression.type",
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
    brokerKey: "compression.gzip.level",
    doc: "Compression level when the broker compresses a batch with gzip. -1 selects the gzip default, 6.",
  },
  "compression.lz4.level": {
    type: "int",
    default: "9",
    valid: { kind: "range", min: 1, max: 17 },
    notYetValues: topicCreationConfigs["compression.lz4.level"].notYetValues,
    importance: "medium",
    state: "does-not-apply",
    brokerKey: "compression.lz4.level",
    doc: "Compression level when the broker compresses a batch with lz4. Naru supports only the default level and rejects others.",
  },
  "compression.zstd.level": {
    type: "int",
    default: "3",
    valid: { kind: "range", min: -131_072, max: 22 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "compression.zstd.level",
    doc: "Compression level when the broker compresses a batch with zstd.",
  },
  "retention.ms": {
    type: "long",
    default: "604800000",
    valid: { kind: "range", min: -1 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "log.retention.ms",
    doc: "Retention time of a segment, measured from its newest record. Set to -1 for no limit.",
  },
  "retention.bytes": {
    type: "long",
    default: "-1",
    importance: "medium",
    state: "has-effect",
    brokerKey: "log.retention.bytes",
    doc:
      "Bytes retained per partition. Older segments are deleted. A negative value means no " +
      "limit.",
  },
  "max.decompressed.message.bytes": {
    type: "int",
    default: "2147483639",
    valid: { kind: "range", min: 1, max: 2_147_483_639 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "max.decompressed.message.bytes",
    doc:
      "Maximum size of one record in a compressed batch, after decompression. Below the " +
      "default, the broker decompresses every produced batch to check it. Records that are " +
      "already stored are not checked.",
  },
  "max.message.bytes": {
    type: "int",
    default: "1048588",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "message.max.bytes",
    doc: "Maximum size of a record batch in this topic, after compression.",
  },
  "min.insync.replicas": {
    type: "int",
    default: "1",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "min.insync.replicas",
    doc: "Minimum number of in-sync replicas required to accept a write with acks=all.",
  },
  "segment.bytes": {
    type: "int",
    default: "1073741824",
    valid: { kind: "range", min: 1_048_576 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "log.segment.bytes",
    doc: "Size at which the active segment is closed and a new segment is created.",
  },
  "segment.ms": {
    type: "long",
    default: "604800000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "log.roll.ms",
    doc: "Age at which a segment is rolled so that retention can delete it, measured from its first record.",
  },
  "segment.jitter.ms": {
    type: "long",
    default: "0",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "log.roll.jitter.ms",
    doc: "Maximum random time subtracted from segment.ms so that segments do not all roll at once.",
  },
  "segment.index.bytes": {
    type: "int",
    default: "10485760",
    valid: { kind: "range", min: 4 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "log.index.size.max.bytes",
    doc: "Maximum size of an offset index or time index. The segment rolls when an index is full.",
  },
  "index.interval.bytes": {
    type: "int",
    default: "4096",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "log.index.interval.bytes",
    doc: "Bytes of record batches between consecutive entries in the offset index.",
  },
  "flush.messages": {
    type: "long",
    default: "9223372036854775807",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "log.flush.interval.messages",
    doc: "Number of unsynced records at which produce responses wait for a sync to disk, regardless of acks.",
  },
  "flush.ms": {
    type: "long",
    default: "9223372036854775807",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "log.flush.interval.ms",
    doc: "Maximum time before a record is synced to disk.",
  },
  "file.delete.delay.ms": {
    type: "long",
    default: "60000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "log.segment.delete.delay.ms",
    doc:
      "Time a deleted segment is kept as a `.deleted` file before it is removed from disk. " +
      "Compaction does not wait if disk space is short.",
  },
  "message.timestamp.type": {
    type: "string",
    default: "CreateTime",
    valid: { kind: "one-of", values: ["CreateTime", "LogAppendTime"] },
    importance: "medium",
    state: "has-effect",
    brokerKey: "log.message.timestamp.type",
    doc: "Source of record timestamps: the producer's timestamp (CreateTime) or the broker's time at append (LogAppendTime).",
  },
  "message.timestamp.before.max.ms": {
    type: "long",
    default: "9223372036854775807",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "log.message.timestamp.before.max.ms",
    doc: "Maximum time by which a producer's timestamp can be in the past. Batches that exceed it are rejected.",
  },
  "message.timestamp.after.max.ms": {
    type: "long",
    default: "3600000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "log.message.timestamp.after.max.ms",
    doc: "Maximum time by which a producer's timestamp can be in the future. Batches that exceed it are rejected.",
  },
  preallocate: {
    type: "boolean",
    default: "false",
    importance: "medium",
    state: "does-not-apply",
    brokerKey: "log.preallocate",
    doc:
      "Whether segment files are preallocated at their full size. In Naru, segment files " +
      "grow as they are written.",
  },
  "unclean.leader.election.enable": {
    type: "boolean",
    default: "false",
    importance: "medium",
    state: "has-effect",
    brokerKey: "unclean.leader.election.enable",
    doc:
      "Whether an out-of-sync replica can become leader when no in-sync replica is " +
      "available. Can also be enabled after the failure.",
  },
  "delete.retention.ms": {
    type: "long",
    default: "86400000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "log.cleaner.delete.retention.ms",
    doc:
      "Retention time of tombstones and transaction markers in a compacted topic, measured " +
      "from the first cleaner pass over them.",
  },
  "min.compaction.lag.ms": {
    type: "long",
    default: "0",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "log.cleaner.min.compaction.lag.ms",
    doc: "Minimum time before a record can be compacted.",
  },
  "max.compaction.lag.ms": {
    type: "long",
    default: "9223372036854775807",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "log.cleaner.max.compaction.lag.ms",
    doc:
      "Maximum time a record in a closed segment remains uncompacted. A compacted topic also " +
      "rolls its segments within this time.",
  },
  "min.cleanable.dirty.ratio": {
    type: "double",
    default: "0.5",
    valid: { kind: "range", min: 0, max: 1 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "log.cleaner.min.cleanable.ratio",
    doc: "Fraction of uncompacted bytes above which the log is compacted. It is compacted earlier if disk space is short.",
  },
  "leader.replication.throttled.replicas": {
    type: "list",
    default: "",
    valid: { kind: "replica-list" },
    importance: "medium",
    state: "has-effect",
    brokerKey: null,
    doc: "Replicas that leader.replication.throttled.rate applies to, as partition:broker pairs or *.",
  },
  "follower.replication.throttled.replicas": {
    type: "list",
    default: "",
    valid: { kind: "replica-list" },
    importance: "medium",
    state: "has-effect",
    brokerKey: null,
    doc: "Replicas that follower.replication.throttled.rate applies to, as partition:broker pairs or *.",
  },
  "errors.deadletterqueue.group.enable": {
    type: "boolean",
    default: "false",
    importance: "medium",
    state: "has-effect",
    brokerKey: null,
    doc: "Whether share groups can use this topic as their dead-letter topic.",
  },
  "remote.storage.enable": {
    type: "boolean",
    default: "false",
    importance: "medium",
    state: "not-yet",
    brokerKey: null,
    doc: "Whether segments are also kept in remote storage. Remote storage is not supported.",
  },
  "remote.copy.lag.ms": {
    type: "long",
    default: "0",
    valid: { kind: "range", min: -1 },
    importance: "medium",
    state: "does-not-apply",
    brokerKey: "log.remote.copy.lag.ms",
    doc: "Age at which a segment is copied to remote storage. Remote storage is not supported.",
  },
  "remote.copy.lag.bytes": {
    type: "long",
    default: "-1",
    valid: { kind: "range", min: -1 },
    importance: "medium",
    state: "does-not-apply",
    brokerKey: "log.remote.copy.lag.bytes",
    doc:
      "Size of newer data at which a segment is copied to remote storage. Remote storage is " +
      "not supported.",
  },
  "remote.log.copy.disable": {
    type: "boolean",
    default: "false",
    importance: "medium",
    state: "does-not-apply",
    brokerKey: null,
    doc: "Whether copying to remote storage is stopped. Remote storage is not supported.",
  },
  "remote.log.delete.on.disable": {
    type: "boolean",
    default: "false",
    importance: "medium",
    state: "does-not-apply",
    brokerKey: null,
    doc:
      "Whether remote segments are deleted when remote storage is disabled. Remote storage " +
      "is not supported.",
  },
  "local.retention.ms": {
    type: "long",
    default: "-2",
    valid: { kind: "range", min: -2 },
    importance: "medium",
    state: "does-not-apply",
    brokerKey: "log.local.retention.ms",
    doc:
      "Time segments stay locally once they are in remote storage. Remote storage is not " +
      "supported.",
  },
  "local.retention.bytes": {
    type: "long",
    default: "-2",
    valid: { kind: "range", min: -2 },
    importance: "medium",
    state: "does-not-apply",
    brokerKey: "log.local.retention.bytes",
    doc: "Bytes kept locally once they are in remote storage. Remote storage is not supported.",
  },
} as const satisfies Record<string, TopicConfigDefinition>;

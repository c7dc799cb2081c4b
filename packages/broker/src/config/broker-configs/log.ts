import type { ConfigDefinition } from "@naru/config";

/** Configuration keys for the data directory, log segments, indexes and timestamps. */
export const logConfigs = {
  "log.dir": {
    type: "list",
    default: "/tmp/kafka-logs",
    valid: { kind: "non-empty" },
    importance: "high",
    state: "has-effect",
    doc:
      "Path of the data directory, used if log.dirs is not set. Only one directory is supported. " +
      "The default applies only to kafka-storage.sh. Without either key, naru start uses " +
      "./naru-data, and startBroker keeps its data in memory.",
  },
  "log.dirs": {
    type: "list",
    default: null,
    valid: { kind: "non-empty" },
    importance: "high",
    state: "has-effect",
    doc:
      "Path of the data directory. Overrides log.dir. Multiple directories are not yet " +
      "supported and are rejected.",
  },
  "cordoned.log.dirs": {
    type: "list",
    default: "",
    importance: "medium",
    state: "has-effect",
    dynamic: "per-broker",
    doc:
      "Set to * or the data directory to stop new replicas from being assigned to this " +
      "broker (KIP-1066). Requires metadata.version 30.",
  },
  "log.dir.failure.timeout.ms": {
    type: "long",
    default: "30000",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "does-not-apply",
    doc:
      "Time allowed for reporting a failed data directory. Naru stops the broker immediately " +
      "after a disk error.",
  },
  "log.segment.bytes": {
    type: "int",
    default: "1073741824",
    valid: { kind: "range", min: 1_048_576 },
    importance: "high",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Size at which the active segment is closed and a new segment is created.",
  },
  "log.roll.ms": {
    type: "long",
    default: null,
    importance: "high",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Age at which a segment is rolled, measured from its first record. Overrides log.roll.hours.",
  },
  "log.roll.hours": {
    type: "int",
    default: "168",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    doc: "Age in hours at which a segment is rolled, measured from its first record. Used if log.roll.ms is not set.",
  },
  "log.roll.jitter.ms": {
    type: "long",
    default: null,
    importance: "high",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc:
      "Maximum random time subtracted from log.roll.ms so that segments do not all roll at " +
      "once. Overrides log.roll.jitter.hours.",
  },
  "log.roll.jitter.hours": {
    type: "int",
    default: "0",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "has-effect",
    doc: "Maximum segment roll jitter in hours. Used if log.roll.jitter.ms is not set.",
  },
  "log.index.size.max.bytes": {
    type: "int",
    default: "10485760",
    valid: { kind: "range", min: 4 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Maximum size of an offset index or time index. The segment rolls when an index is full.",
  },
  "log.index.interval.bytes": {
    type: "int",
    default: "4096",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Bytes of record batches between consecutive entries in the offset index.",
  },
  "log.preallocate": {
    type: "boolean",
    default: "false",
    importance: "medium",
    state: "does-not-apply",
    dynamic: "cluster-wide",
    doc:
      "Whether segment files are preallocated at their full size. In Naru, segment files " +
      "grow as they are written.",
  },
  "log.segment.delete.delay.ms": {
    type: "long",
    default: "60000",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Time a deleted segment is kept as a `.deleted` file before it is removed from disk.",
  },
  "log.message.timestamp.type": {
    type: "string",
    default: "CreateTime",
    valid: { kind: "one-of", values: ["CreateTime", "LogAppendTime"] },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Source of record timestamps: the producer's timestamp (CreateTime) or the broker's time at append (LogAppendTime).",
  },
  "log.message.timestamp.before.max.ms": {
    type: "long",
    default: "9223372036854775807",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Maximum time by which a producer's timestamp can be in the past. Batches that exceed it are rejected.",
  },
  "log.message.timestamp.after.max.ms": {
    type: "long",
    default: "3600000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Maximum time by which a producer's timestamp can be in the future. Batches that exceed it are rejected.",
  },
  "producer.id.expiration.ms": {
    type: "int",
    default: "86400000",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Idle time after which a partition discards the state of an idempotent producer.",
  },
} as const satisfies Record<string, ConfigDefinition>;

import type { ConfigDefinition } from "@naru/config";

/** Configuration keys for log retention and for flushing to disk. */
export const retentionConfigs = {
  "log.cleanup.policy": {
    type: "list",
    default: "delete",
    valid: { kind: "list-of", values: ["compact", "delete"] },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc:
      "Cleanup policy for old segments. `delete` removes segments that exceed the retention " +
      "limits. `compact` keeps the latest record for each key. The two can be combined.",
  },
  "log.retention.bytes": {
    type: "long",
    default: "-1",
    importance: "high",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc:
      "Bytes retained per partition. Older segments are deleted. A negative value means no " +
      "limit.",
  },
  "log.retention.ms": {
    type: "long",
    default: null,
    importance: "high",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc:
      "Retention time of a segment, measured from its newest record. Set to -1 for no limit. " +
      "Overrides log.retention.minutes and log.retention.hours.",
  },
  "log.retention.minutes": {
    type: "int",
    default: null,
    importance: "high",
    state: "has-effect",
    doc: "Retention time in minutes, used if log.retention.ms is not set. Overrides log.retention.hours.",
  },
  "log.retention.hours": {
    type: "int",
    default: "168",
    importance: "high",
    state: "has-effect",
    doc: "Retention time in hours, used if neither log.retention.ms nor log.retention.minutes is set.",
  },
  "log.retention.check.interval.ms": {
    type: "long",
    default: "300000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    doc: "Interval between checks for segments that exceed the retention limits.",
  },
  "log.flush.interval.messages": {
    type: "long",
    default: "9223372036854775807",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Number of unsynced records at which produce responses wait for a sync to disk, regardless of acks.",
  },
  "log.flush.interval.ms": {
    type: "long",
    default: null,
    importance: "high",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc:
      "Maximum time before a record is synced to disk. Defaults to " +
      "log.flush.scheduler.interval.ms.",
  },
  "log.flush.scheduler.interval.ms": {
    type: "long",
    default: "9223372036854775807",
    importance: "high",
    state: "has-effect",
    doc: "Interval between checks for partitions whose log.flush.interval.ms has elapsed.",
  },
  "log.flush.offset.checkpoint.interval.ms": {
    type: "int",
    default: "60000",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "has-effect",
    doc: "Interval at which recovery points are checkpointed to the data directory.",
  },
  "log.flush.start.offset.checkpoint.interval.ms": {
    type: "int",
    default: "60000",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "has-effect",
    doc: "Interval at which log start offsets are checkpointed to the data directory.",
  },
} as const satisfies Record<string, ConfigDefinition>;

import type { ConfigDefinition } from "@naru/config";

/** Configuration keys for the log cleaner (compaction). */
export const cleanerConfigs = {
  "log.cleaner.enable": {
    type: "boolean",
    default: "true",
    importance: "medium",
    state: "has-effect",
    doc: "Enables compaction of logs whose cleanup.policy includes `compact`. If disabled, those logs grow without limit.",
  },
  "log.cleaner.threads": {
    type: "int",
    default: "1",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc:
      "Maximum number of logs compacted concurrently. Records are processed off the event " +
      "loop, on the shared worker threads.",
  },
  "log.cleaner.backoff.ms": {
    type: "long",
    default: "15000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Time the cleaner sleeps when no log needs compaction.",
  },
  "log.cleaner.dedupe.buffer.size": {
    type: "long",
    default: "134217728",
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc:
      "Maximum total memory for the key maps of all cleaner passes, at 24 bytes per key. " +
      "Each map grows on demand up to its share. Keys that do not fit are compacted in the " +
      "next pass.",
  },
  "log.cleaner.io.buffer.size": {
    type: "int",
    default: "524288",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Total memory for the read and write buffers of all cleaner passes.",
  },
  "log.cleaner.io.buffer.load.factor": {
    type: "double",
    default: "0.9",
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Maximum load factor of the cleaner's key map.",
  },
  "log.cleaner.io.max.bytes.per.second": {
    type: "double",
    default: "1.7976931348623157E308",
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Limit on the cleaner's combined read and write rate, in bytes per second.",
  },
  "log.cleaner.min.cleanable.ratio": {
    type: "double",
    default: "0.5",
    valid: { kind: "range", min: 0, max: 1 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Fraction of uncompacted bytes above which a log is compacted.",
  },
  "log.cleaner.min.compaction.lag.ms": {
    type: "long",
    default: "0",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Minimum time before a record can be compacted.",
  },
  "log.cleaner.max.compaction.lag.ms": {
    type: "long",
    default: "9223372036854775807",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc:
      "Maximum time a record in a closed segment remains uncompacted. Compacted topics also " +
      "roll their segments within this time.",
  },
  "log.cleaner.delete.retention.ms": {
    type: "long",
    default: "86400000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc:
      "Retention time of tombstones and transaction markers in compacted topics, measured " +
      "from the first cleaner pass over them.",
  },
} as const satisfies Record<string, ConfigDefinition>;

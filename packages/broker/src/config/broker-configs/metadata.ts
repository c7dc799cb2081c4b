import type { ConfigDefinition } from "@naru/config";

/** Configuration keys for the cluster metadata log. */
export const metadataConfigs = {
  "metadata.log.dir": {
    type: "string",
    default: null,
    importance: "high",
    state: "has-effect",
    doc: "Directory of the cluster metadata log. Defaults to the data directory (`log.dirs`). Only a combined node supports another one.",
  },
  "metadata.log.max.record.bytes.between.snapshots": {
    type: "long",
    default: "20971520",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    doc: "Bytes of metadata records after which a new snapshot is written.",
  },
  "metadata.log.max.snapshot.interval.ms": {
    type: "long",
    default: "3600000",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "has-effect",
    doc:
      "Maximum interval between snapshots while there are new metadata records. Set to 0 to " +
      "trigger snapshots by size only.",
  },
  "metadata.log.segment.bytes": {
    type: "int",
    default: "1073741824",
    valid: { kind: "range", min: 8_388_608 },
    importance: "high",
    state: "has-effect",
    doc: "Size at which a segment of the metadata log is rolled.",
  },
  "metadata.log.segment.ms": {
    type: "long",
    default: "604800000",
    importance: "high",
    state: "has-effect",
    doc: "Age at which a segment of the metadata log is rolled.",
  },
  "metadata.max.idle.interval.ms": {
    type: "int",
    default: "500",
    valid: { kind: "range", min: 0 },
    importance: "low",
    state: "does-not-apply",
    doc:
      "Interval at which an idle controller writes a no-op record for its followers. " +
      "Applies only to combined nodes.",
  },
  "metadata.max.retention.bytes": {
    type: "long",
    default: "104857600",
    importance: "high",
    state: "has-effect",
    doc:
      "Combined size of the metadata log and snapshots above which old files are deleted. " +
      "The latest snapshot is always kept. Set to -1 for no limit.",
  },
  "metadata.max.retention.ms": {
    type: "long",
    default: "604800000",
    importance: "high",
    state: "has-effect",
    doc:
      "Age at which a metadata snapshot is deleted, along with the segments before the next " +
      "snapshot. The latest snapshot is always kept. Set to -1 for no limit.",
  },
} as const satisfies Record<string, ConfigDefinition>;

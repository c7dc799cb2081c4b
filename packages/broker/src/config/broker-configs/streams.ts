import type { ConfigDefinition } from "@naru/config";

/** Streams groups. */
export const streamsConfigs = {
  "group.streams.assignment.interval.ms": {
    type: "int",
    default: "1000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "does-not-apply",
    dynamic: "cluster-wide",
    doc: "Minimum interval between assignments of a streams group. Streams groups are not supported.",
  },
  "group.streams.max.assignment.interval.ms": {
    type: "int",
    default: "15000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "does-not-apply",
    doc: "Maximum assignment interval allowed for a streams group. Streams groups are not supported.",
  },
  "group.streams.min.assignment.interval.ms": {
    type: "int",
    default: "0",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "does-not-apply",
    doc:
      "Minimum assignment interval allowed for a streams group. Streams groups are not " +
      "supported.",
  },
  "group.streams.heartbeat.interval.ms": {
    type: "int",
    default: "5000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "does-not-apply",
    doc: "Heartbeat interval for members of a streams group. Streams groups are not supported.",
  },
  "group.streams.max.heartbeat.interval.ms": {
    type: "int",
    default: "15000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "does-not-apply",
    doc: "Maximum heartbeat interval allowed for a streams group. Streams groups are not supported.",
  },
  "group.streams.min.heartbeat.interval.ms": {
    type: "int",
    default: "5000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "does-not-apply",
    doc: "Minimum heartbeat interval allowed for a streams group. Streams groups are not supported.",
  },
  "group.streams.session.timeout.ms": {
    type: "int",
    default: "45000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "does-not-apply",
    doc:
      "Time without a heartbeat after which a member is removed from a streams group. " +
      "Streams groups are not supported.",
  },
  "group.streams.max.session.timeout.ms": {
    type: "int",
    default: "60000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "does-not-apply",
    doc: "Maximum session timeout allowed for a streams group. Streams groups are not supported.",
  },
  "group.streams.min.session.timeout.ms": {
    type: "int",
    default: "45000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "does-not-apply",
    doc: "Minimum session timeout allowed for a streams group. Streams groups are not supported.",
  },
  "group.streams.initial.rebalance.delay.ms": {
    type: "int",
    default: "3000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "does-not-apply",
    doc: "Time a new streams group waits for more members. Streams groups are not supported.",
  },
  "group.streams.num.standby.replicas": {
    type: "int",
    default: "0",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "does-not-apply",
    doc: "Number of standby replicas of each task. Streams groups are not supported.",
  },
  "group.streams.max.standby.replicas": {
    type: "int",
    default: "2",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "does-not-apply",
    doc: "Maximum number of standby replicas allowed for a streams group. Streams groups are not supported.",
  },
  "group.streams.max.size": {
    type: "int",
    default: "2147483647",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "does-not-apply",
    doc: "Maximum number of members of a streams group. Streams groups are not supported.",
  },
} as const satisfies Record<string, ConfigDefinition>;

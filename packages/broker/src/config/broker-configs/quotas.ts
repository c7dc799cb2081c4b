import type { ConfigDefinition } from "@naru/config";

/** Quotas, throttles and their windows. */
export const quotaConfigs = {
  "quota.window.num": {
    type: "int",
    default: "11",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "has-effect",
    doc: "Samples that a client quota keeps.",
  },
  "quota.window.size.seconds": {
    type: "int",
    default: "1",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "has-effect",
    doc: "Length of one sample of a client quota.",
  },
  "controller.quota.window.num": {
    type: "int",
    default: "11",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "has-effect",
    doc: "Samples that the quota on topic changes keeps.",
  },
  "controller.quota.window.size.seconds": {
    type: "int",
    default: "1",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "has-effect",
    doc: "Length of one sample of the quota on topic changes.",
  },
  "replication.quota.window.num": {
    type: "int",
    default: "11",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "has-effect",
    doc: "Samples for which a replication throttle remembers the bytes of replicas in sync.",
  },
  "replication.quota.window.size.seconds": {
    type: "int",
    default: "1",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "has-effect",
    doc: "Length of one sample. A replication throttle lets the bytes of one sample pass at once.",
  },
  "alter.log.dirs.replication.quota.window.num": {
    type: "int",
    default: "11",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "does-not-apply",
    doc: "Samples of the throttle for moves between data folders. There is one folder.",
  },
  "alter.log.dirs.replication.quota.window.size.seconds": {
    type: "int",
    default: "1",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "does-not-apply",
    doc:
      "Length of one sample of the throttle for moves between data folders. " +
      "There is one folder.",
  },
  "client.quota.callback.class": {
    type: "class",
    default: null,
    importance: "low",
    state: "not-yet",
    doc: "A Java class that computes client quotas. Java classes cannot be loaded here.",
  },
} as const satisfies Record<string, ConfigDefinition>;

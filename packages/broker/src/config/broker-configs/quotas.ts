import type { ConfigDefinition } from "@naru/config";

/** Configuration keys for quotas, throttles and their sampling windows. */
export const quotaConfigs = {
  "quota.window.num": {
    type: "int",
    default: "11",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "has-effect",
    doc: "Number of samples kept for client quotas.",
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
    doc: "Number of samples kept for the controller mutation quota, which limits topic changes.",
  },
  "controller.quota.window.size.seconds": {
    type: "int",
    default: "1",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "has-effect",
    doc: "Length of one sample of the controller mutation quota, which limits topic changes.",
  },
  "replication.quota.window.num": {
    type: "int",
    default: "11",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "has-effect",
    doc: "Number of samples over which a replication throttle counts the traffic of in-sync replicas.",
  },
  "replication.quota.window.size.seconds": {
    type: "int",
    default: "1",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "has-effect",
    doc: "Length of one sample of a replication throttle. The throttle allows a burst of one sample's bytes.",
  },
  "alter.log.dirs.replication.quota.window.num": {
    type: "int",
    default: "11",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "does-not-apply",
    doc: "Number of samples kept for throttling moves between data directories. Naru uses one data directory.",
  },
  "alter.log.dirs.replication.quota.window.size.seconds": {
    type: "int",
    default: "1",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "does-not-apply",
    doc:
      "Length of one sample for throttling moves between data directories. Naru uses one " +
      "data directory.",
  },
  "client.quota.callback.class": {
    type: "class",
    default: null,
    importance: "low",
    state: "not-yet",
    doc: "Java class that computes client quotas. Naru cannot load Java classes.",
  },
} as const satisfies Record<string, ConfigDefinition>;

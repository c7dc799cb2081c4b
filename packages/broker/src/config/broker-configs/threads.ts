import type { ConfigDefinition } from "@naru/config";

/** The thread pools of Kafka, most of which do not exist here. */
export const threadConfigs = {
  "num.network.threads": {
    type: "int",
    default: "3",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "does-not-apply",
    dynamic: "cluster-wide",
    doc:
      "Threads that read and write sockets. " +
      "One event loop does it here; more cores are used by more brokers.",
  },
  "num.io.threads": {
    type: "int",
    default: "8",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "does-not-apply",
    dynamic: "cluster-wide",
    doc:
      "Threads that handle requests. " +
      "One event loop does it here; more cores are used by more brokers.",
  },
  "background.threads": {
    type: "int",
    default: "10",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "does-not-apply",
    dynamic: "cluster-wide",
    doc: "Threads for housekeeping. Timers of the one event loop do it here.",
  },
  "num.recovery.threads.per.data.dir": {
    type: "int",
    default: "2",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Threads that verify logs at the start after an unclean stop, a log each.",
  },
  "num.replica.alter.log.dirs.threads": {
    type: "int",
    default: null,
    importance: "high",
    state: "does-not-apply",
    doc: "Threads that move replicas between data folders. There is one data folder.",
  },
} as const satisfies Record<string, ConfigDefinition>;

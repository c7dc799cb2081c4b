import type { ConfigDefinition } from "@naru/config";

/** Configuration keys for Kafka's thread pools, most of which Naru does not have. */
export const threadConfigs = {
  "num.network.threads": {
    type: "int",
    default: "3",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "does-not-apply",
    dynamic: "cluster-wide",
    doc:
      "Number of threads for socket I/O. Naru uses one event loop. To use more cores, run " +
      "more brokers.",
  },
  "num.io.threads": {
    type: "int",
    default: "8",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "does-not-apply",
    dynamic: "cluster-wide",
    doc:
      "Number of threads that handle requests. Naru uses one event loop. To use more cores, " +
      "run more brokers.",
  },
  "background.threads": {
    type: "int",
    default: "10",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "does-not-apply",
    dynamic: "cluster-wide",
    doc: "Number of threads for background tasks. Naru runs these tasks on event-loop timers.",
  },
  "num.recovery.threads.per.data.dir": {
    type: "int",
    default: "2",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Number of threads that verify logs at startup after an unclean shutdown. Each thread verifies one log at a time.",
  },
  "num.replica.alter.log.dirs.threads": {
    type: "int",
    default: null,
    importance: "high",
    state: "does-not-apply",
    doc: "Number of threads that move replicas between data directories. Naru uses one data directory.",
  },
} as const satisfies Record<string, ConfigDefinition>;

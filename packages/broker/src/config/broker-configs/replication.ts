import type { ConfigDefinition } from "@naru/config";

/** Configuration keys for replication between brokers. */
export const replicationConfigs = {
  "num.replica.fetchers": {
    type: "int",
    default: "1",
    valid: { kind: "range", min: 1 },
    importance: "high",
    dynamic: "cluster-wide",
    state: "has-effect",
    doc:
      "Number of fetcher connections from a follower to each other broker. Partitions are " +
      "distributed across these connections.",
  },
  "replica.fetch.max.bytes": {
    type: "int",
    default: "1048576",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc: "Maximum bytes that a follower requests per partition.",
  },
  "replica.fetch.min.bytes": {
    type: "int",
    default: "1",
    importance: "high",
    state: "has-effect",
    doc: "Minimum bytes that a follower's fetch request waits for.",
  },
  "replica.fetch.response.max.bytes": {
    type: "int",
    default: "10485760",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc: "Maximum bytes in one fetch response to a follower.",
  },
  "replica.fetch.wait.max.ms": {
    type: "int",
    default: "500",
    importance: "high",
    state: "has-effect",
    doc: "Maximum time a follower's fetch request waits for new records.",
  },
  "replica.fetch.backoff.ms": {
    type: "int",
    default: "1000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc: "Backoff after a follower's fetch fails. The backoff starts lower while the follower is waiting for metadata.",
  },
  "replica.lag.time.max.ms": {
    type: "long",
    default: "30000",
    importance: "high",
    state: "has-effect",
    doc: "Maximum time a follower can lag before it is removed from the in-sync replicas (ISR).",
  },
  "replica.high.watermark.checkpoint.interval.ms": {
    type: "long",
    default: "5000",
    importance: "high",
    state: "has-effect",
    doc: "Interval at which high watermarks are checkpointed to the data directory.",
  },
  "replica.socket.timeout.ms": {
    type: "int",
    default: "30000",
    importance: "high",
    state: "has-effect",
    doc:
      "Time a follower waits for a response before it reconnects. " +
      "An in-sync follower first waits about half of `replica.lag.time.max.ms`.",
  },
  "replica.socket.receive.buffer.bytes": {
    type: "int",
    default: "65536",
    importance: "high",
    state: "does-not-apply",
    doc: "Size of the receive buffer of a follower's socket. Node.js uses the operating system default.",
  },
  "replica.selector.class": {
    type: "string",
    default: null,
    importance: "medium",
    valid: { kind: "one-of", values: ["org.apache.kafka.common.replica.RackAwareReplicaSelector"] },
    state: "has-effect",
    doc:
      "Directs consumers that set client.rack to an in-sync replica in their rack (KIP-392). " +
      "Naru recognizes the name of Kafka's rack-aware selector class. If not set, consumers " +
      "fetch from the leader.",
  },
  "auto.leader.rebalance.enable": {
    type: "boolean",
    default: "true",
    importance: "high",
    state: "has-effect",
    doc: "Whether leadership returns to a partition's preferred (first) replica once that replica is online and in sync.",
  },
  "leader.imbalance.check.interval.seconds": {
    type: "long",
    default: "300",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    doc: "Interval at which the controller moves leadership back to preferred replicas.",
  },
  "leader.replication.throttled.rate": {
    type: "long",
    default: "9223372036854775807",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    dynamicOnly: true,
    doc:
      "Maximum bytes per second that a broker sends for " +
      "leader.replication.throttled.replicas. Traffic to in-sync followers counts toward the " +
      "limit but is never throttled. Can only be set dynamically.",
  },
  "follower.replication.throttled.rate": {
    type: "long",
    default: "9223372036854775807",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    dynamicOnly: true,
    doc:
      "Maximum bytes per second that a broker fetches for " +
      "follower.replication.throttled.replicas. Traffic of in-sync replicas counts toward " +
      "the limit but is never throttled. Can only be set dynamically.",
  },
  "replica.alter.log.dirs.io.max.bytes.per.second": {
    type: "long",
    default: "9223372036854775807",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "does-not-apply",
    dynamic: "cluster-wide",
    dynamicOnly: true,
    doc:
      "Maximum bytes per second for moving replicas between data directories. Naru uses one " +
      "data directory. Can only be set dynamically.",
  },
} as const satisfies Record<string, ConfigDefinition>;

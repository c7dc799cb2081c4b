import type { ConfigDefinition } from "@naru/config";

/** Replication between brokers. */
export const replicationConfigs = {
  "num.replica.fetchers": {
    type: "int",
    default: "1",
    valid: { kind: "range", min: 1 },
    importance: "high",
    dynamic: "cluster-wide",
    state: "has-effect",
    doc:
      "Connections from each follower to each other broker; its partitions are divided among " +
      "them.",
  },
  "replica.fetch.max.bytes": {
    type: "int",
    default: "1048576",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc: "Bytes that a follower asks for in each partition.",
  },
  "replica.fetch.min.bytes": {
    type: "int",
    default: "1",
    importance: "high",
    state: "has-effect",
    doc: "Bytes that a follower waits for.",
  },
  "replica.fetch.response.max.bytes": {
    type: "int",
    default: "10485760",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc: "Bytes in one response to a follower.",
  },
  "replica.fetch.wait.max.ms": {
    type: "int",
    default: "500",
    importance: "high",
    state: "has-effect",
    doc: "How long a follower's fetch waits for new records.",
  },
  "replica.fetch.backoff.ms": {
    type: "int",
    default: "1000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc: "How long a follower rests after an error. While it waits for metadata it begins with less.",
  },
  "replica.lag.time.max.ms": {
    type: "long",
    default: "30000",
    importance: "high",
    state: "has-effect",
    doc: "How long a follower may lag before it leaves the in-sync replicas.",
  },
  "replica.high.watermark.checkpoint.interval.ms": {
    type: "long",
    default: "5000",
    importance: "high",
    state: "has-effect",
    doc: "How often the high watermarks are written to the data folder.",
  },
  "replica.socket.timeout.ms": {
    type: "int",
    default: "30000",
    importance: "high",
    state: "has-effect",
    doc: "How long a follower waits for an answer before it connects anew.",
  },
  "replica.socket.receive.buffer.bytes": {
    type: "int",
    default: "65536",
    importance: "high",
    state: "does-not-apply",
    doc: "Receive buffer of a follower's connection. Node leaves its size to the system.",
  },
  "replica.selector.class": {
    type: "string",
    default: null,
    importance: "medium",
    valid: { kind: "one-of", values: ["org.apache.kafka.common.replica.RackAwareReplicaSelector"] },
    state: "has-effect",
    doc:
      "Sends consumers with client.rack to a replica in sync in their rack (KIP-392). " +
      "Kafka's class is understood by its name; without it leaders serve all consumers.",
  },
  "auto.leader.rebalance.enable": {
    type: "boolean",
    default: "true",
    importance: "high",
    state: "has-effect",
    doc: "Whether the first replica of a partition leads again once it is back and in sync.",
  },
  "leader.imbalance.check.interval.seconds": {
    type: "long",
    default: "300",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    doc: "How often the controller brings leaders home.",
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
      "Bytes a second that a broker sends of its leader.replication.throttled.replicas. " +
      "Followers in sync count, and are never held back. Set dynamically only.",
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
      "Bytes a second that a broker fetches for its follower.replication.throttled.replicas. " +
      "Those in sync count, and are never held back. Set dynamically only.",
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
      "Bytes a second when replicas move between data folders. There is one folder. " +
      "Set dynamically only.",
  },
} as const satisfies Record<string, ConfigDefinition>;

import type { ConfigDefinition } from "@naru/config";

/** Configuration keys for the transaction coordinator and the transaction state topic. */
export const transactionConfigs = {
  "transaction.max.timeout.ms": {
    type: "int",
    default: "900000",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    doc: "Maximum transaction timeout that a producer can request.",
  },
  "transactional.id.expiration.ms": {
    type: "int",
    default: "604800000",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    doc:
      "Time after its last transaction at which a transactional ID expires. IDs with an open " +
      "transaction do not expire.",
  },
  "transaction.partition.verification.enable": {
    type: "boolean",
    default: "true",
    importance: "low",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc:
      "Whether the leader verifies with the coordinator that a partition is part of a " +
      "transaction before it accepts the first records. Applies to clients that add " +
      "partitions to transactions explicitly (KIP-890).",
  },
  "transaction.two.phase.commit.enable": {
    type: "boolean",
    default: "false",
    importance: "low",
    state: "does-not-apply",
    doc:
      "Whether an external coordinator can complete transactions (KIP-939). No stable " +
      "request version uses this yet, in Naru or in Kafka.",
  },
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": {
    type: "int",
    default: "10000",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "has-effect",
    doc: "Interval at which timed-out transactions are aborted.",
  },
  "transaction.remove.expired.transaction.cleanup.interval.ms": {
    type: "int",
    default: "3600000",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "has-effect",
    doc: "Interval at which expired transactional IDs are removed.",
  },
  "transaction.state.log.load.buffer.size": {
    type: "int",
    default: "5242880",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    doc: "Bytes per read when loading transaction state.",
  },
  "transaction.state.log.min.isr": {
    type: "int",
    default: "1",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    doc:
      "Minimum in-sync replicas of the transaction state topic, applied at creation. In a " +
      "cluster, the default is 2, as in Kafka.",
  },
  "transaction.state.log.num.partitions": {
    type: "int",
    default: "50",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    doc: "Number of partitions of the transaction state topic. Applied when the topic is created for the first transactional ID.",
  },
  "transaction.state.log.replication.factor": {
    type: "short",
    default: "1",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    doc:
      "Replication factor of the transaction state topic. In a " +
      "cluster, the default is 3, as in Kafka.",
  },
  "transaction.state.log.segment.bytes": {
    type: "int",
    default: "104857600",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    doc: "Segment size of the transaction state topic, applied at creation.",
  },
  "add.partitions.to.txn.retry.backoff.ms": {
    type: "int",
    default: "20",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    doc:
      "Backoff before the broker retries adding a partition to a transaction while the " +
      "previous transaction is still completing.",
  },
  "add.partitions.to.txn.retry.backoff.max.ms": {
    type: "int",
    default: "100",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "has-effect",
    doc:
      "Maximum time the broker retries adding a partition to a transaction before the " +
      "producer must retry.",
  },
} as const satisfies Record<string, ConfigDefinition>;

import type { ConfigDefinition } from "@naru/config";

/** The definition of a group key, with the broker key that supplies its default. */
export interface GroupConfigDefinition extends ConfigDefinition {
  readonly brokerKey: string | null;
}

/**
 * All group configuration keys. Keys of unsupported group types are included so that
 * DescribeConfigs matches Kafka. Setting one is rejected regardless of the value.
 */
export const groupConfigs = {
  "consumer.session.timeout.ms": {
    type: "int",
    default: "45000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "group.consumer.session.timeout.ms",
    doc: "Time without a heartbeat after which a member is removed from the consumer group.",
  },
  "consumer.heartbeat.interval.ms": {
    type: "int",
    default: "5000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "group.consumer.heartbeat.interval.ms",
    doc: "Heartbeat interval for members of the consumer group.",
  },
  "consumer.assignment.interval.ms": {
    type: "int",
    default: "1000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "group.consumer.assignment.interval.ms",
    doc: "Minimum interval between assignments of the consumer group.",
  },
  "share.session.timeout.ms": {
    type: "int",
    default: "45000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "group.share.session.timeout.ms",
    doc: "Time without a heartbeat after which a member is removed from a share group.",
  },
  "share.heartbeat.interval.ms": {
    type: "int",
    default: "5000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "group.share.heartbeat.interval.ms",
    doc: "Heartbeat interval for members of a share group.",
  },
  "share.record.lock.duration.ms": {
    type: "int",
    default: "30000",
    valid: { kind: "range", min: 1000 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "group.share.record.lock.duration.ms",
    doc: "Time a record stays locked for the member that fetched it.",
  },
  "share.delivery.count.limit": {
    type: "int",
    default: "5",
    valid: { kind: "range", min: 2 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "group.share.delivery.count.limit",
    doc: "Maximum delivery attempts per record.",
  },
  "share.partition.max.record.locks": {
    type: "int",
    default: "2000",
    valid: { kind: "range", min: 100 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "group.share.partition.max.record.locks",
    doc: "Maximum number of locked records per partition.",
  },
  "share.auto.offset.reset": {
    type: "string",
    default: "latest",
    importance: "medium",
    state: "has-effect",
    brokerKey: null,
    doc: "Position at which a share group starts reading. One of `latest`, `earliest` or `by_duration:<ISO 8601 duration>`.",
  },
  "share.isolation.level": {
    type: "string",
    default: "read_uncommitted",
    valid: { kind: "one-of", values: ["read_committed", "read_uncommitted"] },
    importance: "medium",
    state: "has-effect",
    brokerKey: null,
    doc: "Whether records of open and aborted transactions are delivered.",
  },
  "share.renew.acknowledge.enable": {
    type: "boolean",
    default: "true",
    importance: "medium",
    state: "has-effect",
    brokerKey: null,
    doc: "Whether a member can renew its lock on a record.",
  },
  "share.assignment.interval.ms": {
    type: "int",
    default: "1000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    brokerKey: "group.share.assignment.interval.ms",
    doc: "Minimum interval between assignments of a share group. A member without partitions does not wait for it.",
  },
  "errors.deadletterqueue.topic.name": {
    type: "string",
    default: "",
    importance: "medium",
    state: "has-effect",
    brokerKey: null,
    doc: "Topic that receives a dead letter for each record that is rejected or reaches the delivery limit. Requires `share.version` 2.",
  },
  "errors.deadletterqueue.copy.record.enable": {
    type: "boolean",
    default: "false",
    importance: "medium",
    state: "has-effect",
    brokerKey: null,
    doc: "Whether a dead letter contains the key and value of its record.",
  },
  "streams.session.timeout.ms": {
    type: "int",
    default: "45000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "not-yet",
    brokerKey: "group.streams.session.timeout.ms",
    doc: "Time without a heartbeat after which a member is removed from a streams group. Streams groups are not supported.",
  },
  "streams.heartbeat.interval.ms": {
    type: "int",
    default: "5000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "not-yet",
    brokerKey: "group.streams.heartbeat.interval.ms",
    doc: "Heartbeat interval for members of a streams group. Streams groups are not supported.",
  },
  "streams.num.standby.replicas": {
    type: "int",
    default: "0",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "not-yet",
    brokerKey: "group.streams.num.standby.replicas",
    doc: "Number of standby replicas of each task. Streams groups are not supported.",
  },
  "streams.initial.rebalance.delay.ms": {
    type: "int",
    default: "3000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "not-yet",
    brokerKey: "group.streams.initial.rebalance.delay.ms",
    doc: "Time the first rebalance of a streams group waits for more members. Streams groups are not supported.",
  },
  "streams.assignment.interval.ms": {
    type: "int",
    default: "1000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "not-yet",
    brokerKey: "group.streams.assignment.interval.ms",
    doc: "Minimum interval between assignments of a streams group. Streams groups are not supported.",
  },
  "streams.assignor.name": {
    type: "string",
    default: null,
    importance: "medium",
    state: "not-yet",
    brokerKey: null,
    doc: "Task assignor of a streams group. Streams groups are not supported.",
  },
  "streams.rack.aware.assignment.tags": {
    type: "list",
    default: "",
    importance: "low",
    state: "not-yet",
    brokerKey: "group.streams.rack.aware.assignment.tags",
    doc: "Client tags by which standby replicas are spread. Streams groups are not supported.",
  },
} as const satisfies Readonly<Record<string, GroupConfigDefinition>>;

/** A key of `groupConfigs`. */
export type GroupConfigKey = keyof typeof groupConfigs;

/** The group key definitions as a map, for looking up names that may be unknown. */
export const groupConfigTable: ReadonlyMap<string, GroupConfigDefinition> = new Map(
  Object.entries(groupConfigs),
);

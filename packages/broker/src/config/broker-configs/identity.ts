import type { ConfigDefinition } from "@naru/config";

/**
 * Configuration keys for the node's id and roles, the controller quorum and broker registration.
 */
export const identityConfigs = {
  "process.roles": {
    type: "list",
    default: "broker,controller",
    valid: { kind: "list-of", values: ["broker", "controller"], nonEmpty: true },
    importance: "high",
    state: "has-effect",
    doc:
      "Roles of this process: broker, controller or both. Required in Kafka, optional in " +
      "Naru.",
  },
  "node.id": {
    type: "int",
    default: "1",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "has-effect",
    doc:
      "ID of this node in the cluster, stored in the data directory. Required in Kafka. Naru " +
      "defaults to 1.",
  },
  "broker.id": {
    type: "int",
    default: "-1",
    importance: "high",
    state: "has-effect",
    doc:
      "Legacy name of node.id, used if node.id is not set. If both are set, they must be " +
      "equal.",
  },
  "broker.rack": {
    type: "string",
    default: null,
    importance: "medium",
    state: "has-effect",
    doc: "Rack of this broker, reported to clients in Metadata responses.",
  },
  "controller.listener.names": {
    type: "list",
    default: "CONTROLLER",
    valid: { kind: "non-empty" },
    importance: "high",
    state: "has-effect",
    doc:
      "Names of the listeners on which brokers connect to the controller. To expand a single " +
      "node into a cluster, add one of them to `listeners`.",
  },
  "controller.quorum.voters": {
    type: "list",
    default: "",
    importance: "high",
    state: "has-effect",
    doc:
      "Controllers of the cluster, as `id@host:port`. With both roles and several voters, `naru " +
      "start` runs an Apache Kafka controller beside the broker.",
  },
  "controller.quorum.bootstrap.servers": {
    type: "list",
    default: "",
    importance: "high",
    state: "has-effect",
    doc:
      "Addresses of the controllers, as an alternative to `controller.quorum.voters`. A " +
      "combined node must list all of them, including its own.",
  },
  "controller.quorum.auto.join.enable": {
    type: "boolean",
    default: "false",
    importance: "low",
    state: "does-not-apply",
    doc: "Whether a controller joins the quorum automatically. A combined node always does.",
  },
  "controller.quorum.election.timeout.ms": {
    type: "int",
    default: "1000",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "does-not-apply",
    doc: "Time without a leader before an election starts. Applies only to combined nodes.",
  },
  "controller.quorum.election.backoff.max.ms": {
    type: "int",
    default: "1000",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "does-not-apply",
    doc: "Maximum backoff between failed elections. Applies only to combined nodes.",
  },
  "controller.quorum.fetch.timeout.ms": {
    type: "int",
    default: "2000",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "does-not-apply",
    doc: "Time without a successful fetch before an election starts. Applies only to combined nodes.",
  },
  "controller.quorum.fetch.max.bytes": {
    type: "int",
    default: "1048576",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "does-not-apply",
    doc: "Maximum bytes per fetch between controllers. Applies only to combined nodes.",
  },
  "controller.quorum.fetch.snapshot.max.bytes": {
    type: "int",
    default: "1048576",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "does-not-apply",
    doc: "Maximum bytes per snapshot fetch between controllers. Applies only to combined nodes.",
  },
  "controller.quorum.append.linger.ms": {
    type: "int",
    default: "25",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "does-not-apply",
    doc: "Time the quorum leader waits to batch writes. Applies only to combined nodes.",
  },
  "controller.quorum.request.timeout.ms": {
    type: "int",
    default: "2000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc: "Time a broker waits for metadata from a controller before it reconnects or tries the next controller.",
  },
  "controller.quorum.retry.backoff.ms": {
    type: "int",
    default: "20",
    valid: { kind: "range", min: 0 },
    importance: "low",
    state: "does-not-apply",
    doc: "Backoff before a request to another controller is retried. Applies only to combined nodes.",
  },
  "controller.socket.timeout.ms": {
    type: "int",
    default: "30000",
    importance: "medium",
    state: "has-effect",
    doc: "Timeout of requests from a broker to a controller in another process.",
  },
  "controlled.shutdown.enable": {
    type: "boolean",
    default: "true",
    importance: "medium",
    state: "has-effect",
    doc: "Whether the broker transfers partition leadership to other brokers before it shuts down.",
  },
  "initial.broker.registration.timeout.ms": {
    type: "int",
    default: "60000",
    importance: "medium",
    state: "has-effect",
    doc: "Time allowed for registering with the controller before startup fails.",
  },
  "broker.heartbeat.interval.ms": {
    type: "int",
    default: "2000",
    importance: "medium",
    state: "has-effect",
    doc: "Interval between the broker's heartbeats to the controller. Also the timeout of a heartbeat, which is at least 500 ms.",
  },
  "broker.session.timeout.ms": {
    type: "int",
    default: "9000",
    importance: "medium",
    state: "has-effect",
    doc: "Time without a heartbeat after which the controller fences a broker.",
  },
} as const satisfies Record<string, ConfigDefinition>;

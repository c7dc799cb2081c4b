import type { ConfigDefinition } from "@naru/config";

/** Who this node is, and how broker and controller know each other. */
export const identityConfigs = {
  "process.roles": {
    type: "list",
    default: "broker,controller",
    valid: { kind: "list-of", values: ["broker", "controller"], nonEmpty: true },
    importance: "high",
    state: "has-effect",
    doc:
      "What this process is: a broker, a controller, or both in one. " +
      "Kafka has no default and asks for it.",
  },
  "node.id": {
    type: "int",
    default: "1",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "has-effect",
    doc:
      "The number of this node in the cluster, written into the data folder. " +
      "Kafka has no default and asks for it; here it is 1.",
  },
  "broker.id": {
    type: "int",
    default: "-1",
    importance: "high",
    state: "has-effect",
    doc:
      "The old name of node.id. " +
      "When both are set they must be equal; when only this one is set it counts.",
  },
  "broker.rack": {
    type: "string",
    default: null,
    importance: "medium",
    state: "has-effect",
    doc: "The rack name that clients see for this broker in Metadata responses.",
  },
  "controller.listener.names": {
    type: "list",
    default: "CONTROLLER",
    valid: { kind: "non-empty" },
    importance: "high",
    state: "has-effect",
    doc:
      "The listeners that belong to the controller. Brokers reach it there; " +
      "a single node grows into a cluster by naming one in `listeners`.",
  },
  "controller.quorum.voters": {
    type: "list",
    default: "",
    importance: "high",
    state: "has-effect",
    doc:
      "The static voters, as `id@host:port`: where a broker finds its controllers. " +
      "A node that is a controller itself must be the only one.",
  },
  "controller.quorum.bootstrap.servers": {
    type: "list",
    default: "",
    importance: "high",
    state: "has-effect",
    doc:
      "Where a broker finds its controllers. " +
      "With broker and controller in one process, that node's own address.",
  },
  "controller.quorum.auto.join.enable": {
    type: "boolean",
    default: "false",
    importance: "low",
    state: "not-yet",
    doc:
      "Whether a controller joins the voters by itself. " +
      "A quorum of several controllers is not served yet.",
  },
  "controller.quorum.election.timeout.ms": {
    type: "int",
    default: "1000",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "does-not-apply",
    doc: "Time without a leader before an election. The one embedded controller needs no election.",
  },
  "controller.quorum.election.backoff.max.ms": {
    type: "int",
    default: "1000",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "does-not-apply",
    doc: "Longest pause between failed elections. The one embedded controller needs no election.",
  },
  "controller.quorum.fetch.timeout.ms": {
    type: "int",
    default: "2000",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "does-not-apply",
    doc:
      "Time without a successful fetch before an election. " +
      "The one embedded controller needs no election.",
  },
  "controller.quorum.fetch.max.bytes": {
    type: "int",
    default: "1048576",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "does-not-apply",
    doc: "Most bytes in one fetch between controllers. There are no other controllers.",
  },
  "controller.quorum.fetch.snapshot.max.bytes": {
    type: "int",
    default: "1048576",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "does-not-apply",
    doc: "Most bytes in one snapshot fetch between controllers. There are no other controllers.",
  },
  "controller.quorum.append.linger.ms": {
    type: "int",
    default: "25",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "does-not-apply",
    doc:
      "How long the quorum leader gathers writes. " +
      "Metadata records are written at the end of the turn that made them.",
  },
  "controller.quorum.request.timeout.ms": {
    type: "int",
    default: "2000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc: "How long a broker waits for one of several controllers before it asks the next.",
  },
  "controller.quorum.retry.backoff.ms": {
    type: "int",
    default: "20",
    valid: { kind: "range", min: 0 },
    importance: "low",
    state: "does-not-apply",
    doc:
      "Pause before a request to another controller is repeated. " +
      "There are no other controllers.",
  },
  "controller.socket.timeout.ms": {
    type: "int",
    default: "30000",
    importance: "medium",
    state: "has-effect",
    doc: "Time for a request from a broker to a controller in another process.",
  },
  "controlled.shutdown.enable": {
    type: "boolean",
    default: "true",
    importance: "medium",
    state: "has-effect",
    doc: "Whether other brokers take over the leaderships of this one before it stops.",
  },
  "initial.broker.registration.timeout.ms": {
    type: "int",
    default: "60000",
    importance: "medium",
    state: "has-effect",
    doc: "How long a starting broker tries to register with the controller before the start fails.",
  },
  "broker.heartbeat.interval.ms": {
    type: "int",
    default: "2000",
    importance: "medium",
    state: "has-effect",
    doc: "How often the broker tells the controller that it is alive.",
  },
  "broker.session.timeout.ms": {
    type: "int",
    default: "9000",
    importance: "medium",
    state: "has-effect",
    doc: "How long the controller waits for a heartbeat before it fences the broker.",
  },
} as const satisfies Record<string, ConfigDefinition>;

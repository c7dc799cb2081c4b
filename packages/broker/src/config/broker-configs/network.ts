import type { ConfigDefinition } from "@naru/config";

/** Configuration keys for listeners, sockets and connection limits. */
export const networkConfigs = {
  listeners: {
    type: "list",
    default: "PLAINTEXT://127.0.0.1:9092",
    valid: { kind: "non-empty" },
    importance: "high",
    state: "has-effect",
    dynamic: "per-broker",
    doc:
      "Addresses to listen on, as `NAME://host:port`. An empty host binds all interfaces, and " +
      "`localhost` binds 127.0.0.1 and ::1. By default, Naru binds only those two addresses, " +
      "whereas Kafka binds all interfaces.",
  },
  "advertised.listeners": {
    type: "list",
    default: null,
    valid: { kind: "non-empty" },
    importance: "high",
    state: "has-effect",
    doc: "Addresses advertised to clients. Defaults to the addresses in `listeners`.",
  },
  "listener.security.protocol.map": {
    type: "string",
    default: "SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT",
    importance: "low",
    state: "has-effect",
    dynamic: "per-broker",
    doc: "The security protocol of each listener name.",
  },
  "inter.broker.listener.name": {
    type: "string",
    default: null,
    importance: "medium",
    state: "has-effect",
    doc: "Name of the listener for inter-broker traffic. It must be an advertised listener.",
  },
  "security.inter.broker.protocol": {
    type: "string",
    default: "PLAINTEXT",
    valid: { kind: "one-of", values: ["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"] },
    importance: "medium",
    state: "has-effect",
    doc: "Selects the inter-broker listener by security protocol if inter.broker.listener.name is not set.",
  },
  "early.start.listeners": {
    type: "list",
    default: null,
    importance: "high",
    state: "does-not-apply",
    doc:
      "Listeners that start before the authorizer is ready. Naru loads the ACLs before any " +
      "listener handles requests, so none needs to start early.",
  },
  "socket.request.max.bytes": {
    type: "int",
    default: "104857600",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    doc: "Maximum request size. The broker closes a connection that announces a larger request.",
  },
  "socket.send.buffer.bytes": {
    type: "int",
    default: "102400",
    importance: "high",
    state: "does-not-apply",
    doc:
      "Size of each socket's send buffer. Node.js cannot set it, so the operating system " +
      "default applies.",
  },
  "socket.receive.buffer.bytes": {
    type: "int",
    default: "102400",
    importance: "high",
    state: "does-not-apply",
    doc:
      "Size of each socket's receive buffer. Node.js cannot set it, so the operating system " +
      "default applies.",
  },
  "socket.listen.backlog.size": {
    type: "int",
    default: "50",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    doc: "Maximum number of connections waiting to be accepted.",
  },
  "socket.connection.setup.timeout.ms": {
    type: "long",
    default: "10000",
    importance: "medium",
    state: "has-effect",
    doc: "Time a broker waits for a connection to the controller, if there is only one.",
  },
  "socket.connection.setup.timeout.max.ms": {
    type: "long",
    default: "30000",
    importance: "medium",
    state: "does-not-apply",
    doc: "Maximum timeout for connecting to another node. Naru does not use this setting.",
  },
  "max.connections": {
    type: "int",
    default: "2147483647",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Maximum number of open connections across all listeners.",
  },
  "max.connections.per.ip": {
    type: "int",
    default: "2147483647",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Maximum number of open connections from one IP address.",
  },
  "max.connections.per.ip.overrides": {
    type: "string",
    default: "",
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc:
      "Connection limits for specific addresses, as `address:count,address:count`. Overrides " +
      "max.connections.per.ip.",
  },
  "max.connection.creation.rate": {
    type: "int",
    default: "2147483647",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    dynamic: "cluster-wide",
    doc: "Maximum new connections per second. Additional connections are delayed. Can also be set per listener.",
  },
  "connections.max.idle.ms": {
    type: "long",
    default: "600000",
    importance: "medium",
    state: "has-effect",
    doc:
      "Time without a request after which a connection is closed. A negative value disables " +
      "the timeout.",
  },
  "connections.max.reauth.ms": {
    type: "long",
    default: "0",
    importance: "medium",
    state: "has-effect",
    doc: "Lifetime of an authenticated session, after which the client must reauthenticate.",
  },
  "connection.failed.authentication.delay.ms": {
    type: "int",
    default: "100",
    valid: { kind: "range", min: 0 },
    importance: "low",
    state: "has-effect",
    doc: "Delay before a connection is closed after failed authentication.",
  },
  "queued.max.request.bytes": {
    type: "long",
    default: "-1",
    importance: "medium",
    state: "has-effect",
    doc:
      "Maximum bytes of requests held in memory across all connections. At the limit, the " +
      "broker stops reading from sockets until responses have been sent (backpressure). Set " +
      "to 0 or less for no limit.",
  },
  "queued.max.requests": {
    type: "int",
    default: "500",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "does-not-apply",
    doc:
      "Capacity of Kafka's queue between network and I/O threads. Naru has no such queue. " +
      "Use queued.max.request.bytes to limit memory.",
  },
  "request.timeout.ms": {
    type: "int",
    default: "30000",
    importance: "high",
    state: "has-effect",
    doc: "Time a forwarded client request waits for the controller quorum to have a leader.",
  },
} as const satisfies Record<string, ConfigDefinition>;

import { securityConfigs } from "@naru/connection";
import type { ConfigTable } from "@naru/config";
import { clientConfigs } from "./client-configs.ts";

/**
 * The connection keys, including those that a properties file may contain but that have no effect.
 */
export const connectionConfigs = {
  ...clientConfigs,
  "bootstrap.controllers": {
    type: "list",
    default: "",
    importance: "high",
    state: "not-yet",
    doc: "Clients bootstrap from brokers. List them in bootstrap.servers.",
  },
  "socket.connection.setup.timeout.max.ms": {
    type: "long",
    default: "30000",
    importance: "medium",
    state: "does-not-apply",
    doc: "The connection timeout does not increase after failed attempts.",
  },
  "metadata.recovery.strategy": {
    type: "string",
    default: "rebootstrap",
    valid: { kind: "one-of", values: ["REBOOTSTRAP", "NONE"], ignoreCase: true },
    importance: "low",
    state: "does-not-apply",
    doc: "The client always returns to the bootstrap servers when no known broker responds.",
  },
  "metadata.recovery.rebootstrap.trigger.ms": {
    type: "long",
    default: "300000",
    valid: { kind: "range", min: 0 },
    importance: "low",
    state: "does-not-apply",
    doc: "The client always returns to the bootstrap servers when no known broker responds.",
  },
  "client.dns.lookup": {
    type: "string",
    default: "use_all_dns_ips",
    valid: {
      kind: "one-of",
      values: ["use_all_dns_ips", "resolve_canonical_bootstrap_servers_only"],
    },
    importance: "medium",
    state: "does-not-apply",
    doc:
      "The client tries every IP address that a host name resolves to. It moves to the next " +
      "address if a connection fails, or if the broker does not respond during the setup.",
  },
  "send.buffer.bytes": {
    type: "int",
    default: "131072",
    valid: { kind: "range", min: -1 },
    importance: "medium",
    state: "does-not-apply",
    doc: "The operating system sets the socket buffer size.",
  },
  "receive.buffer.bytes": {
    type: "int",
    default: "65536",
    valid: { kind: "range", min: -1 },
    importance: "medium",
    state: "does-not-apply",
    doc: "The operating system sets the socket buffer size.",
  },
  "enable.metrics.push": {
    type: "boolean",
    default: "true",
    importance: "low",
    state: "does-not-apply",
    doc: "The client does not push metrics to brokers.",
  },
  "metric.reporters": {
    type: "list",
    default: "org.apache.kafka.common.metrics.JmxReporter",
    importance: "low",
    state: "does-not-apply",
    doc: "Specific to the Java client. Has no effect.",
  },
  "metrics.num.samples": {
    type: "int",
    default: "2",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "does-not-apply",
    doc: "Specific to the Java client. Has no effect.",
  },
  "metrics.recording.level": {
    type: "string",
    default: "INFO",
    valid: { kind: "one-of", values: ["INFO", "DEBUG", "TRACE"] },
    importance: "low",
    state: "does-not-apply",
    doc: "Specific to the Java client. Has no effect.",
  },
  "metrics.sample.window.ms": {
    type: "long",
    default: "30000",
    valid: { kind: "range", min: 0 },
    importance: "low",
    state: "does-not-apply",
    doc: "Specific to the Java client. Has no effect.",
  },
  "config.providers": {
    type: "list",
    default: "",
    importance: "low",
    state: "not-yet",
    doc: "Configuration providers are not supported.",
  },
} as const satisfies ConfigTable;

/** The keys that producers, consumers and admin clients have in common. */
export const commonConfigs = { ...connectionConfigs, ...securityConfigs } as const;

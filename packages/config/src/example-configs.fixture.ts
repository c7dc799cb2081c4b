import type { ConfigTable } from "./config-definition.ts";

/** Test fixture for this package: one producer configuration key of each kind. */
export const exampleConfigs = {
  "bootstrap.servers": {
    type: "list",
    default: "",
    importance: "high",
    state: "has-effect",
    doc: "Where the cluster is found.",
  },
  "linger.ms": {
    type: "long",
    default: "5",
    importance: "medium",
    state: "has-effect",
    doc: "How long a batch waits for company.",
    valid: { kind: "range", min: 0 },
  },
  "request.timeout.ms": {
    type: "int",
    default: "30000",
    importance: "medium",
    state: "has-effect",
    doc: "How long a request may take.",
    valid: { kind: "range", min: 0 },
  },
  acks: {
    type: "string",
    default: "all",
    importance: "low",
    state: "has-effect",
    doc: "How many replicas must have a batch before it is acknowledged.",
    valid: { kind: "one-of", values: ["all", "-1", "0", "1"] },
  },
  "client.rack": {
    type: "string",
    default: null,
    importance: "low",
    state: "has-effect",
    doc: "Where this client stands.",
  },
  "compression.type": {
    type: "string",
    default: "none",
    importance: "high",
    state: "has-effect",
    doc: "How batches are compressed.",
    valid: { kind: "one-of", values: ["none", "gzip", "brotli"] },
    notYetValues: ["brotli"],
  },
  "receive.buffer.bytes": {
    type: "int",
    default: "32768",
    importance: "medium",
    state: "does-not-apply",
    doc: "The operating system decides.",
  },
  "config.providers": {
    type: "list",
    default: "",
    importance: "low",
    state: "not-yet",
    doc: "Java classes that look up values.",
  },
} as const satisfies ConfigTable;

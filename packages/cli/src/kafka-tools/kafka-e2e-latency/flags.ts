// The flags of Kafka 4.3's kafka-e2e-latency.
import { commandConfig, helpAndVersion, type Flag } from "../framework/flag.ts";
import type { ParsedFlags } from "../framework/parsed-flags.ts";

export const flags = {
  "bootstrap-server": {
    value: "String: bootstrap-server",
    doc: "REQUIRED: the servers to connect to.",
  },
  topic: {
    value: "String: topic-name",
    doc: "REQUIRED: a topic without other producers. It is created if missing.",
  },
  "num-records": {
    value: "Integer: count",
    doc: "REQUIRED: how many records are sent, one at a time.",
  },
  "producer-acks": { value: "String: producer-acks", doc: "REQUIRED: 1 or all." },
  "record-size": { value: "Integer: bytes", doc: "REQUIRED: the size of a value." },
  "record-key-size": { value: "Integer: bytes", doc: "The size of a key (0)." },
  "num-headers": { value: "Integer: count", doc: "How many headers a record has (0)." },
  "record-header-key-size": { value: "Integer: bytes", doc: "The size of a header's key (0)." },
  "record-header-size": {
    value: "Integer: bytes",
    doc: "The size of a header's value (0); -1 for none.",
  },
  "command-config": commandConfig,
  ...helpAndVersion,
} as const satisfies Record<string, Flag>;

export type ToolOptions = ParsedFlags<keyof typeof flags>;

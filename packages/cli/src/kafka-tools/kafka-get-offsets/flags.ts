// The flags of Kafka 4.3's kafka-get-offsets.
import { helpAndVersion, type Flag } from "../framework/flag.ts";
import type { ParsedFlags } from "../framework/parsed-flags.ts";

export const flags = {
  "bootstrap-server": {
    value: "String: HOST1:PORT1,...,HOST3:PORT3",
    doc: "REQUIRED: the servers to connect to.",
  },
  "topic-partitions": {
    value: "String: topic1:1,topic2:0-3,topic3,topic4:5-,topic5:-3",
    doc: "Topic patterns, each with an optional partition or end-exclusive range.",
  },
  topic: { value: "String: topic", doc: "The topic; it may be a regular expression." },
  partitions: { value: "String: partition ids", doc: "Comma-separated partitions to include." },
  time: {
    value: "String: <timestamp> / -1 or latest / -2 or earliest / -3 or max-timestamp",
    doc: "Offsets of this time; the latest by default. Nothing is printed where there is no record.",
  },
  "command-config": {
    value: "String: config file",
    doc: "Client properties file.",
  },
  "exclude-internal-topics": { doc: "Exclude internal topics." },
  ...helpAndVersion,
} as const satisfies Record<string, Flag>;

export type ToolOptions = ParsedFlags<keyof typeof flags>;

// The flags of Kafka 4.3's kafka-leader-election.
import { commandConfig, helpAndVersion, type Flag } from "../framework/flag.ts";
import type { ParsedFlags } from "../framework/parsed-flags.ts";

export const flags = {
  "bootstrap-server": {
    value: "String: host:port",
    doc: "REQUIRED: comma-separated servers to connect to.",
  },
  "election-type": {
    value: "[PREFERRED,UNCLEAN]: election type",
    doc:
      "REQUIRED: `preferred` lets the first replica of a partition lead again. `unclean` takes, where no " +
      "leader is left, a replica that is not in sync: records that it does not have are lost.",
  },
  "all-topic-partitions": { doc: "Every partition that needs such an election." },
  topic: { value: "String: topic name", doc: "The topic of --partition." },
  partition: { value: "Integer: partition id", doc: "One partition of --topic." },
  "path-to-json-file": {
    value: "String: Path to JSON file",
    doc: 'The partitions in a file: {"partitions": [{"topic": "orders", "partition": 1}]}.',
  },
  "command-config": commandConfig,
  "admin.config": { value: "String: config file", doc: "The older name of --command-config." },
  ...helpAndVersion,
} as const satisfies Record<string, Flag>;

export type ToolOptions = ParsedFlags<keyof typeof flags>;

// The flags of Kafka 4.3's kafka-share-groups, a subset of those of kafka-consumer-groups.
import { helpAndVersion, type Flag } from "../framework/flag.ts";
import { flags as common } from "../kafka-consumer-groups/flags.ts";

export const flags = {
  "bootstrap-server": common["bootstrap-server"],
  "command-config": common["command-config"],
  list: { doc: "List the share groups." },
  describe: { doc: "Show the start offsets and lag of groups." },
  delete: common.delete,
  "delete-offsets": { doc: "Delete the offsets of one empty group in the given topics." },
  "reset-offsets": {
    doc:
      "Set the start offsets of one empty group. Takes --dry-run or --execute, " +
      "one of the --to-... flags, and --topic or --all-topics.",
  },
  group: { ...common.group, value: "String: share group" },
  "all-groups": { doc: "All share groups." },
  topic: common.topic,
  "all-topics": { doc: "With --reset-offsets: all topics in which the group has state." },
  "dry-run": common["dry-run"],
  execute: common.execute,
  "to-datetime": common["to-datetime"],
  "to-earliest": common["to-earliest"],
  "to-latest": common["to-latest"],
  timeout: common.timeout,
  members: common.members,
  offsets: common.offsets,
  verbose: common.verbose,
  state: common.state,
  ...helpAndVersion,
} as const satisfies Record<string, Flag>;

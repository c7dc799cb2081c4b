// The flags of Kafka 4.3's kafka-consumer-groups.
import { commandConfig, helpAndVersion, type Flag } from "../framework/flag.ts";
import type { ParsedFlags } from "../framework/parsed-flags.ts";

/** The flags that select a reset target, in the order in which Kafka lists them. */
export const resetTargetFlags = [
  "to-datetime",
  "from-file",
  "shift-by",
  "to-offset",
  "to-earliest",
  "to-current",
  "to-latest",
  "by-duration",
] as const;

export const flags = {
  "bootstrap-server": {
    value: "String: server to connect to",
    doc: "REQUIRED: the Kafka servers to connect to.",
  },
  "command-config": commandConfig,
  list: { doc: "List the consumer groups." },
  describe: { doc: "Show the offsets and lag of groups." },
  delete: { doc: "Delete groups with all their offsets." },
  "delete-offsets": { doc: "Delete the offsets of one group for topics that it does not read." },
  "reset-offsets": {
    doc:
      "Set the offsets of groups without members. Previews with --dry-run (the default), " +
      "and commits with --execute. Takes one of the selectors --to-... , --shift-by, " +
      "--by-duration and " +
      "--from-file, and --topic or --all-topics.",
  },
  group: { value: "String: consumer group", doc: "The group. May be repeated." },
  "all-groups": { doc: "All consumer groups." },
  topic: {
    value: "String: topic",
    doc: "A topic, or some of its partitions: orders:0,1. May be repeated.",
  },
  "all-topics": { doc: "With --reset-offsets: all topics with committed offsets." },
  "dry-run": { doc: "With --reset-offsets: show the new offsets without committing them." },
  execute: { doc: "With --reset-offsets: commit the new offsets." },
  export: { doc: "With --reset-offsets: print the plan as CSV." },
  "to-offset": {
    value: "Long: offset",
    doc: "Reset to this offset, or to the nearest available one.",
  },
  "from-file": {
    value: "String: path to CSV file",
    doc: "Reset to the offsets in an exported CSV file.",
  },
  "to-datetime": {
    value: "String: datetime",
    doc: "Reset to a time, as 'YYYY-MM-DDThh:mm:ss.sss' with an optional zone. Default zone: UTC.",
  },
  "by-duration": { value: "String: duration", doc: "Reset to this long ago, as 'PnDTnHnMnS'." },
  "to-earliest": { doc: "Reset to the earliest offset." },
  "to-latest": { doc: "Reset to the latest offset." },
  "to-current": { doc: "Reset to the committed offset, or to the end if there is none." },
  "shift-by": {
    value: "Long: number-of-offsets",
    doc: "Shift the offsets by this number, which may be negative.",
  },
  timeout: { value: "Long: timeout (ms)", doc: "Request timeout in milliseconds." },
  "validate-regex": {
    value: "String: regex",
    doc: "Check that a regular expression is valid for the consumer protocol.",
  },
  members: { onlyWith: ["describe"], doc: "Describe the members." },
  offsets: { onlyWith: ["describe"], doc: "Describe the offsets. This is the default." },
  verbose: { onlyWith: ["describe"], doc: "Describe with more columns." },
  state: {
    value: "String",
    isOptional: true,
    onlyWith: ["describe", "list"],
    doc: "Describe the state; with --list show it, or list only groups in these states.",
  },
  type: {
    value: "String",
    isOptional: true,
    onlyWith: ["list"],
    doc: "Show the type, or list only groups of these types: classic, consumer.",
  },
  ...helpAndVersion,
} as const satisfies Record<string, Flag>;

export type FlagName = keyof typeof flags;
export type ToolOptions = ParsedFlags<FlagName>;

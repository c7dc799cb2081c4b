// The flags of Kafka 4.3's kafka-streams-application-reset.
import { commandConfig, helpAndVersion, type Flag } from "../framework/flag.ts";
import type { ParsedFlags } from "../framework/parsed-flags.ts";

/** The mutually exclusive flags that select the reset target of input topics. */
export const targets = [
  "to-offset",
  "to-datetime",
  "by-duration",
  "to-earliest",
  "to-latest",
  "from-file",
  "shift-by",
] as const;

export const flags = {
  "application-id": { value: "String: id", doc: "REQUIRED: the application.id." },
  "bootstrap-server": {
    value: "String: server to connect to",
    doc: "The Kafka server to connect to. Default: localhost:9092.",
  },
  "command-config": commandConfig,
  "config-file": { value: "String: file name", doc: "The older name of --command-config." },
  "input-topics": { value: "String: list", doc: "Comma-separated topics whose offsets are reset." },
  "intermediate-topics": {
    value: "String: list",
    doc: "Comma-separated topics to skip to the end. Deprecated.",
  },
  "internal-topics": {
    value: "String: list",
    doc: "Delete only these internal topics. Default: all.",
  },
  "to-offset": { value: "Long", doc: "Reset to this offset." },
  "to-datetime": {
    value: "String",
    doc: "Reset to this time: YYYY-MM-DDThh:mm:ss.sss. Default zone: UTC.",
  },
  "by-duration": { value: "String", doc: "Reset to this long ago: PnDTnHnMnS." },
  "to-earliest": { doc: "Reset to the start. This is the default." },
  "to-latest": { doc: "Reset to the end." },
  "from-file": {
    value: "String",
    doc: "Reset to the offsets in a file with lines topic,partition,offset.",
  },
  "shift-by": {
    value: "Long: number-of-offsets",
    doc: "Shift the offsets by this number, which may be negative.",
  },
  force: { doc: "Remove remaining group members. Stop all instances first." },
  "dry-run": { doc: "Print the changes without applying them." },
  ...helpAndVersion,
} as const satisfies Record<string, Flag>;

export type ToolOptions = ParsedFlags<keyof typeof flags>;

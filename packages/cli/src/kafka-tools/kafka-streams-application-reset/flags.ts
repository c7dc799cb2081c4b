// The flags of Kafka 4.3's kafka-streams-application-reset, declared once.
import { commandConfig, helpAndVersion, type Flag } from "../kafka-tool/flag.ts";
import type { GivenFlags } from "../kafka-tool/given-flags.ts";

/** The ways to say where the offsets of input topics go: one at most. */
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
  "input-topics": { value: "String: list", doc: "Topics, by comma, whose offsets are reset." },
  "intermediate-topics": {
    value: "String: list",
    doc: "Topics, by comma, that are skipped to their ends. Deprecated.",
  },
  "internal-topics": {
    value: "String: list",
    doc: "Delete only these internal topics. Default: all.",
  },
  "to-offset": { value: "Long", doc: "Reset to this offset." },
  "to-datetime": { value: "String", doc: "Reset to this time: YYYY-MM-DDThh:mm:ss.sss." },
  "by-duration": { value: "String", doc: "Reset to so long ago: PnDTnHnMnS." },
  "to-earliest": { doc: "Reset to the start. This is the default." },
  "to-latest": { doc: "Reset to the end." },
  "from-file": {
    value: "String",
    doc: "Reset to the offsets in a file with lines topic,partition,offset.",
  },
  "shift-by": {
    value: "Long: number-of-offsets",
    doc: "Move the offsets by so much; it may be negative.",
  },
  force: { doc: "Remove the members of the group first. Stop all instances before." },
  "dry-run": { doc: "Only say what would be done." },
  ...helpAndVersion,
} as const satisfies Record<string, Flag>;

export type Given = GivenFlags<keyof typeof flags>;

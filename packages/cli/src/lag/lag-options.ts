import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";

export const lateAfter = {
  name: "late-after",
  kind: "text",
  value: "TIME",
  default: "1m",
  doc: "Records that have waited for longer are late.",
} as const;

export const lagDeclaration = {
  words: "lag",
  takesStrayWords: true,
  summary: "Show which groups are behind, by how much, and why.",
  details:
    "In a terminal it stays and keeps looking: arrows choose a group, Enter opens it, s sorts, / filters, q ends. " +
    "With --once, --json, --fail-above or no terminal it looks once; rates need two looks.",
  arguments: [
    {
      name: "group",
      isOptional: true,
      doc: "Show the partitions of this group. Default: all groups, worst first.",
    },
  ],
  options: [
    { name: "once", kind: "switch", doc: "Look once, and print." },
    json,
    {
      name: "fail-above",
      kind: "text",
      value: "LIMIT",
      doc: "A waiting time (30s) or records (1000). Exit code 2 when a group is above it, 1 when that cannot be told.",
    },
    {
      name: "interval",
      kind: "text",
      value: "TIME",
      default: "10s",
      doc: "From one look to the next.",
    },
    lateAfter,
    ...clusterOptions,
  ],
  examples: [
    { line: "naru lag", doc: "Every group, worst first, live." },
    { line: "naru lag email-send-group", doc: "Its partitions." },
    {
      line: "naru lag email-send-group --fail-above 30s",
      doc: "For a script that waits until the group has caught up.",
    },
  ],
} as const satisfies CommandDeclaration;

export type LagOptions = Omit<OptionsOf<typeof lagDeclaration>, "group"> & {
  readonly group: string | undefined;
};

import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";

export const lateAfter = {
  name: "late-after",
  kind: "text",
  value: "TIME",
  default: "1m",
  doc: "Time lag above which a group is reported as late.",
} as const;

export const groupOptions = [
  {
    name: "include-groups",
    kind: "list",
    value: "PATTERN",
    doc: "Monitor only groups that match a pattern, such as 'shop-*'. May be repeated.",
  },
  {
    name: "exclude-groups",
    kind: "list",
    value: "PATTERN",
    doc: "Do not monitor groups that match a pattern. May be repeated.",
  },
  {
    name: "max-groups",
    kind: "integer",
    value: "N",
    doc: "Maximum number of monitored groups. Default: as many as fit in the heap.",
  },
] as const;

export const lagDeclaration = {
  name: "lag",
  takesUnknownArguments: true,
  summary: "Show consumer lag and its likely cause.",
  details:
    "In a terminal, the view refreshes continuously. Use the arrow keys to select a group, " +
    "Enter to open it, s to sort, / to filter and q to quit. With --once, --json or " +
    "--fail-above, or without a terminal, the command polls once. It then exits with code 1 " +
    "if it could not list every group or read its offsets. Rates require two polls.",
  arguments: [
    {
      name: "group",
      isOptional: true,
      doc: "Show the partitions of this group. Default: all groups, least healthy first.",
    },
  ],
  options: [
    { name: "once", kind: "switch", doc: "Poll once, print the result and exit." },
    json,
    {
      name: "fail-above",
      kind: "text",
      value: "LIMIT",
      doc:
        "Lag threshold, as a duration (30s) or a record count (1000). Exits with code 2 if a " +
        "group exceeds it, or 1 if the lag cannot be determined.",
    },
    {
      name: "interval",
      kind: "text",
      value: "TIME",
      default: "10s",
      doc: "Polling interval.",
    },
    lateAfter,
    ...groupOptions,
    ...clusterOptions,
  ],
  examples: [
    { line: "naru lag", doc: "Watch all groups, least healthy first." },
    { line: "naru lag email-send-group", doc: "Watch the partitions of one group." },
    {
      line: "naru lag email-send-group --fail-above 30s",
      doc: "Check from a script whether a group has caught up.",
    },
  ],
} as const satisfies CommandDeclaration;

export type LagOptions = Omit<OptionsOf<typeof lagDeclaration>, "group"> & {
  readonly group: string | undefined;
};

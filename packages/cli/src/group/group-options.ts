import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";

const name = { name: "name", doc: "Consumer group or share group ID." } as const;
const names = { name: "names", isRest: true, doc: "Consumer group or share group IDs." } as const;

export const listDeclaration = {
  name: "group list",
  summary: "List consumer groups and share groups.",
  arguments: [],
  options: [json, ...clusterOptions],
  examples: [{ line: "naru group list", doc: "List all groups and their states." }],
} as const satisfies CommandDeclaration;

export const describeDeclaration = {
  name: "group describe",
  summary: "Show the offsets and lag of groups.",
  arguments: [names],
  options: [json, ...clusterOptions],
  examples: [{ line: "naru group describe billing", doc: "Show the lag of each partition." }],
} as const satisfies CommandDeclaration;

export const membersDeclaration = {
  name: "group members",
  summary: "List the members of a group and their assigned partitions.",
  arguments: [name],
  options: [json, ...clusterOptions],
  examples: [{ line: "naru group members billing", doc: "Show the partition assignment." }],
} as const satisfies CommandDeclaration;

export const resetDeclaration = {
  name: "group reset-offsets",
  summary: "Reset the committed offsets of a group that has no active members.",
  details:
    "The command prints the old offsets, with which a reset can be undone. An offset outside a " +
    "partition moves to its nearest end, but an offset beyond the end of every partition is " +
    "rejected.\n\n" +
    "A reset that only moves forward keeps the records that a listener has completed beyond the new offset. " +
    "A missing group is created as a consumer group. A share group receives all records from the new offset again.",
  arguments: [name],
  options: [
    {
      name: "to",
      kind: "text",
      value: "WHERE",
      doc:
        "Target: earliest, latest, current (the committed offset, or the end offset if " +
        "there is none), an offset, +N or -N relative to the committed offset, a timestamp " +
        "such as 2026-11-22T08:00:00, or a duration before now such as PT30M.",
    },
    {
      name: "topic",
      kind: "list",
      value: "TOPIC[:P,P]",
      doc: "Topic to reset, optionally with partitions. May be repeated. Default: all topics with committed offsets.",
    },
    { name: "dry-run", kind: "switch", doc: "Print the old and new offsets without committing." },
    json,
    ...clusterOptions,
  ],
  examples: [
    { line: "naru group reset-offsets billing --to earliest", doc: "Reprocess all records." },
    {
      line: "naru group reset-offsets billing --to -10 --topic orders:0 --dry-run",
      doc: "Preview rewinding one partition by ten records.",
    },
  ],
} as const satisfies CommandDeclaration;

export const deleteDeclaration = {
  name: "group delete",
  summary: "Delete empty groups and their offsets.",
  arguments: [names],
  options: clusterOptions,
  examples: [{ line: "naru group delete billing", doc: "Delete a group. This cannot be undone." }],
} as const satisfies CommandDeclaration;

export type ListOptions = OptionsOf<typeof listDeclaration>;
export type DescribeOptions = OptionsOf<typeof describeDeclaration>;
export type MembersOptions = OptionsOf<typeof membersDeclaration>;
export type ResetOptions = OptionsOf<typeof resetDeclaration>;
export type DeleteOptions = OptionsOf<typeof deleteDeclaration>;

import type { CommandDeclaration, OptionsOf } from "../command.ts";

export const freeSpaceDeclaration = {
  name: "free-space",
  summary: "Free disk space for a broker that cannot start.",
  details:
    "Removes the files of topics and segments that were already deleted, and lists the topics " +
    "and stray directories by size. With --topic, it also deletes the oldest segments of that topic, after a " +
    "confirmation. The broker must be stopped.",
  arguments: [],
  options: [
    {
      name: "data-dir",
      kind: "text",
      value: "DIR",
      default: "./naru-data",
      doc: "Data directory of the broker.",
    },
    {
      name: "topic",
      kind: "text",
      value: "NAME",
      doc: "Topic whose oldest records are permanently deleted.",
    },
    {
      name: "bytes",
      kind: "text",
      value: "SIZE",
      doc: "Minimum size to delete from --topic, in whole segments. Default: 100MB.",
    },
    { name: "yes", kind: "switch", doc: "Skip the confirmation prompt." },
  ],
  examples: [
    { line: "naru free-space", doc: "List the topics in ./naru-data by size." },
    {
      line: "naru free-space --topic clicks --bytes 2GB",
      doc: "Delete the oldest 2 GB of clicks.",
    },
  ],
} as const satisfies CommandDeclaration;

export type FreeSpaceOptions = OptionsOf<typeof freeSpaceDeclaration>;

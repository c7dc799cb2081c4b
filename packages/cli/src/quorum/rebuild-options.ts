import type { CommandDeclaration, OptionsOf } from "../command.ts";

export const rebuildDeclaration = {
  name: "quorum rebuild",
  summary: "Create a new quorum from the metadata that survives on a stopped node.",
  details:
    "Use it when most voters have lost their metadata, or to restore a backup. Stop all nodes first. " +
    "Run it on the node with the best metadata, and then with --join on each other node that has " +
    "data. It shows the data that may be lost, asks for confirmation, and keeps the old files. The " +
    "cluster gets a new ID. If the command is interrupted, run it again.",
  arguments: [],
  options: [
    {
      name: "voters",
      kind: "text",
      value: "HOSTS",
      doc: "Nodes of the new quorum, as for 'naru start'. Required.",
    },
    {
      name: "data-dir",
      kind: "text",
      value: "DIR",
      default: "./naru-data",
      doc: "Data directory of this node.",
    },
    {
      name: "metadata-dir",
      kind: "text",
      value: "DIR",
      doc: "The node's metadata.log.dir, if it sets one.",
    },
    {
      name: "from",
      kind: "list",
      value: "DIR",
      doc: "Also consider the metadata in another node's directory, which is only read. May be repeated.",
    },
    {
      name: "join",
      kind: "text",
      value: "CLUSTER-ID",
      doc: "Move this node and its replicas to a cluster that was rebuilt on another node.",
    },
    {
      name: "allow-no-authorizer",
      kind: "switch",
      doc: "Allow the new quorum to start without the authorizer that the old one had.",
    },
    {
      name: "dry-run",
      kind: "switch",
      doc: "Show the metadata and the possible loss, and change nothing.",
    },
    { name: "yes", kind: "switch", doc: "Skip the confirmation prompt." },
  ],
  examples: [
    {
      line: "naru quorum rebuild --voters a,b,c --dry-run",
      doc: "Show how recent this node's metadata is.",
    },
    {
      line: "naru quorum rebuild --voters a,b,c",
      doc: "Make this node the first voter of a new quorum.",
    },
  ],
} as const satisfies CommandDeclaration;

export type RebuildOptions = OptionsOf<typeof rebuildDeclaration>;

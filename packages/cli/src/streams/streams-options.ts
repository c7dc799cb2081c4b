import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";

export const describeDeclaration = {
  words: "streams describe",
  summary: "Print a topology, or compare what the optimizers make of it.",
  details:
    "The file is imported, so its code runs: keep the topology apart from the code that starts it. " +
    "--optimize runs the newest 1,000 records of each source topic through the test driver, without " +
    "foreach, peek, print and processors. It writes nothing to the cluster.",
  arguments: [{ name: "file", doc: "A module that exports a StreamsBuilder." }],
  options: [
    {
      name: "optimize",
      kind: "switch",
      doc: "Give the reason for each repartition topic, and their bytes with none, all and naru.",
    },
    {
      name: "topology-optimization",
      kind: "text",
      value: "VALUE",
      default: "none",
      doc: "The application's topologyOptimization.",
    },
    { name: "mermaid", kind: "switch", doc: "Print a Mermaid flowchart in place of Java's text." },
    {
      name: "export",
      kind: "text",
      value: "NAME",
      doc: "The builder to take, where the file exports several.",
    },
    json,
    ...clusterOptions,
  ],
  examples: [
    { line: "naru streams describe sales.ts", doc: "Its sub-topologies, nodes and stores." },
    {
      line: "naru streams describe sales.ts --optimize",
      doc: "The optimization that sends the fewest bytes.",
    },
  ],
} as const satisfies CommandDeclaration;

export const resetDeclaration = {
  words: "streams reset",
  summary: "Make a stopped application read its input again, with empty state.",
  details:
    "It sets the offsets of all topics that the application has read to their start, and deletes its " +
    "repartition topics and changelogs. Output topics stay. Instances empty their local " +
    "stores at the next start.",
  arguments: [{ name: "application", doc: "Its applicationId." }],
  options: [
    { name: "dry-run", kind: "switch", doc: "Only say what would be done." },
    {
      name: "force",
      kind: "switch",
      doc: "First remove the members that killed instances have left in the group.",
    },
    ...clusterOptions,
  ],
  examples: [
    { line: "naru streams reset sales --dry-run", doc: "The topics that would be deleted." },
  ],
} as const satisfies CommandDeclaration;

export type DescribeOptions = OptionsOf<typeof describeDeclaration>;
export type ResetOptions = OptionsOf<typeof resetDeclaration>;

import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";

export const describeDeclaration = {
  name: "streams describe",
  summary: "Print a topology or compare its optimization modes.",
  details:
    "The file is imported and its code runs, so define the topology separately from the " +
    "code that starts it. --optimize runs the latest 1,000 records of each source topic " +
    "through the test driver, skipping foreach, peek, print and processors. It does not " +
    "write to the cluster.",
  arguments: [{ name: "file", doc: "Module that exports a StreamsBuilder." }],
  options: [
    {
      name: "optimize",
      kind: "switch",
      doc: "Explain each repartition topic, and compare the bytes repartitioned in the modes none, all and naru.",
    },
    {
      name: "topology-optimization",
      kind: "text",
      value: "VALUE",
      default: "none",
      doc: "The application's topologyOptimization setting.",
    },
    {
      name: "mermaid",
      kind: "switch",
      doc: "Print a Mermaid flowchart instead of the Kafka Streams text format.",
    },
    {
      name: "export",
      kind: "text",
      value: "NAME",
      doc: "Name of the exported builder, if the file exports more than one.",
    },
    json,
    ...clusterOptions,
  ],
  examples: [
    { line: "naru streams describe sales.ts", doc: "Print the sub-topologies, nodes and stores." },
    {
      line: "naru streams describe sales.ts --optimize",
      doc: "Find the optimization mode that repartitions the fewest bytes.",
    },
  ],
} as const satisfies CommandDeclaration;

export const resetDeclaration = {
  name: "streams reset",
  summary: "Reset a stopped application so that it reprocesses its input with empty state.",
  details:
    "Resets the offsets of all topics that the application has consumed to the earliest " +
    "offset, and deletes its repartition and changelog topics. Output topics are " +
    "unchanged. Each instance clears its local stores when it next starts. If a topic could " +
    "belong to another application, the command lists it and changes nothing.",
  arguments: [{ name: "application", doc: "The applicationId of the application." }],
  options: [
    { name: "dry-run", kind: "switch", doc: "Print the planned changes without applying them." },
    {
      name: "force",
      kind: "switch",
      doc: "First remove group members left behind by killed instances.",
    },
    {
      name: "topology",
      kind: "text",
      value: "FILE",
      doc: "Module that exports the application's StreamsBuilder, which identifies its topics. The module's code runs.",
    },
    {
      name: "export",
      kind: "text",
      value: "NAME",
      doc: "Name of the exported builder, if --topology exports more than one.",
    },
    {
      name: "delete-topic",
      kind: "list",
      value: "TOPIC",
      doc: "Internal topic to delete although its name also fits another application ID. May be repeated.",
    },
    {
      name: "keep-topic",
      kind: "list",
      value: "TOPIC",
      doc: "Existing topic to keep although its name fits this application. May be repeated.",
    },
    {
      name: "delete-subjects",
      kind: "switch",
      doc: "Also soft-delete the schema registry subjects of the internal topics, so that their types can change.",
    },
    {
      name: "schema-registry",
      kind: "text",
      value: "URL",
      doc: "Registry URL for --delete-subjects. Default: schema.registry.url from --command-config, or localhost:8081.",
    },
    ...clusterOptions,
  ],
  examples: [
    {
      line: "naru streams reset sales --dry-run",
      doc: "List the topics that would be reset or deleted.",
    },
  ],
} as const satisfies CommandDeclaration;

export type DescribeOptions = OptionsOf<typeof describeDeclaration>;
export type ResetOptions = OptionsOf<typeof resetDeclaration>;

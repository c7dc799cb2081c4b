import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";
import { kafkaHomeOption } from "../kafka-home/kafka-home-option.ts";
import { secureOptions } from "../secure/secure-options.ts";

const [, commandConfig] = clusterOptions;
const byCertificate = [
  {
    ...secureOptions[0],
    doc: "Log in by the certificate of a node that was started with --secure.",
  },
  secureOptions[1],
] as const;
const controllers = {
  name: "controllers",
  kind: "text",
  value: "HOST:PORT",
  default: "localhost:9093",
  doc: "A controller of the quorum, or several by comma.",
} as const;

export const startDeclaration = {
  words: "quorum start",
  summary: "Start controllers of Apache Kafka, for a cluster in which any one machine may die.",
  details:
    "Writes their settings, formats their folders, makes them voters and runs them until Ctrl-C. " +
    "The same line starts them again. It takes Java 17 or newer and Apache Kafka 4.",
  arguments: [],
  options: [
    kafkaHomeOption,
    {
      name: "from",
      kind: "text",
      value: "DIR",
      doc: "The folder of a stopped node or controller, whose cluster goes on. Without it a new one begins.",
    },
    {
      name: "host",
      kind: "text",
      value: "HOST",
      doc: "Run one controller, which others reach by this name. Without it three run on localhost.",
    },
    {
      name: "join",
      kind: "text",
      value: "HOST:PORT",
      doc: "Run one controller, and add it to the quorum of this one.",
    },
    {
      name: "port",
      kind: "integer",
      value: "N",
      doc: "The first controller's port; the others follow 100 apart. Default: 9093, or that of the old controller.",
    },
    {
      name: "data-dir",
      kind: "text",
      value: "DIR",
      default: "./naru-quorum",
      doc: "Where the controllers keep their metadata, settings and logs.",
    },
    {
      name: "set",
      kind: "list",
      value: "KEY=VALUE",
      doc: "One of Kafka's keys, for the controllers. May be repeated.",
    },
    ...secureOptions,
    {
      name: "insecure-listen",
      kind: "switch",
      doc: "Allow a --host that other machines reach. Who reaches it may do everything.",
    },
  ],
  examples: [
    {
      line: "naru quorum start --from ./naru-data",
      doc: "A node's cluster goes on under three controllers.",
    },
    {
      line: "naru quorum start --host b --join a:9093 --secure",
      doc: "One more controller, on machine b.",
    },
  ],
} as const satisfies CommandDeclaration;

export const describeDeclaration = {
  words: "quorum describe",
  summary: "Show the leader, the voters, and how far behind each is.",
  arguments: [],
  options: [controllers, json, commandConfig, ...byCertificate],
  examples: [
    { line: "naru quorum describe --controllers a:9093", doc: "Brokers appear as observers." },
  ],
} as const satisfies CommandDeclaration;

export const removeDeclaration = {
  words: "quorum remove",
  summary: "Remove a controller that will not come back from the voters.",
  details: "Refused when the voters that are left and running would be no majority.",
  arguments: [{ name: "id", doc: "The controller's node id." }],
  options: [controllers, commandConfig, ...byCertificate],
  examples: [
    { line: "naru quorum remove 102 --controllers a:9093", doc: "A new one joins by --join." },
  ],
} as const satisfies CommandDeclaration;

export type StartOptions = OptionsOf<typeof startDeclaration>;
export type DescribeOptions = OptionsOf<typeof describeDeclaration>;
export type RemoveOptions = OptionsOf<typeof removeDeclaration>;

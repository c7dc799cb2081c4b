import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";
import { kafkaHomeOption } from "../local-cluster/kafka-home-option.ts";
import { secureOptions } from "../secure/secure-options.ts";

const [, commandConfig] = clusterOptions;
const certificateAuthOptions = [
  {
    ...secureOptions[0],
    doc: "Authenticate with the certificate of a node that was started with --secure.",
  },
  secureOptions[1],
] as const;
const controllers = {
  name: "controllers",
  kind: "text",
  value: "HOST:PORT",
  default: "localhost:9093",
  doc: "Comma-separated controller addresses.",
} as const;

export const startDeclaration = {
  name: "quorum start",
  summary: "Start a quorum of Apache Kafka controllers for controller failover.",
  details:
    "Configures and formats the controllers, adds them as voters, and runs them until " +
    "Ctrl-C. Run the same command to restart them. Requires Java 17 or later and Apache " +
    "Kafka 4.",
  arguments: [],
  options: [
    kafkaHomeOption,
    {
      name: "from",
      kind: "text",
      value: "DIR",
      doc: "Migrate the cluster from the data directory of a stopped node or controller. Default: create a new cluster.",
    },
    {
      name: "host",
      kind: "text",
      value: "HOST",
      doc: "Run one controller and advertise this host name. Default: three controllers on localhost.",
    },
    {
      name: "join",
      kind: "text",
      value: "HOST:PORT",
      doc: "Run one controller and add it to the quorum at this address.",
    },
    {
      name: "port",
      kind: "integer",
      value: "N",
      doc:
        "Port of the first controller. Each further controller adds 100. Default: 9093, or " +
        "the port of the migrated controller.",
    },
    {
      name: "data-dir",
      kind: "text",
      value: "DIR",
      default: "./naru-quorum",
      doc: "Directory for controller metadata, configuration and logs.",
    },
    {
      name: "set",
      kind: "list",
      value: "KEY=VALUE",
      doc: "Set a Kafka property on the controllers. May be repeated.",
    },
    {
      name: "allow-no-authorizer",
      kind: "switch",
      doc: "With --from or --join: continue although the cluster uses authorization and this controller will not.",
    },
    ...secureOptions,
    {
      name: "insecure-listen",
      kind: "switch",
      doc: "Allow a non-loopback --host without authentication. Anyone who can connect has full access.",
    },
  ],
  examples: [
    {
      line: "naru quorum start --from ./naru-data",
      doc: "Migrate a single-node cluster to three controllers.",
    },
    {
      line: "naru quorum start --host b --join a:9093 --secure",
      doc: "Add a controller on host b.",
    },
  ],
} as const satisfies CommandDeclaration;

export const describeDeclaration = {
  name: "quorum describe",
  summary: "Show the quorum leader, the voters and their replication lag.",
  arguments: [],
  options: [controllers, json, commandConfig, ...certificateAuthOptions],
  examples: [
    {
      line: "naru quorum describe --controllers a:9093",
      doc: "Describe the quorum. Brokers appear as observers.",
    },
  ],
} as const satisfies CommandDeclaration;

export const removeDeclaration = {
  name: "quorum remove",
  summary: "Permanently remove a controller from the voters.",
  details: "Fails unless a majority of the remaining voters is running.",
  arguments: [{ name: "id", doc: "Node ID of the controller." }],
  options: [controllers, commandConfig, ...certificateAuthOptions],
  examples: [
    {
      line: "naru quorum remove 102 --controllers a:9093",
      doc: "Remove controller 102. Add a replacement with 'quorum start --join'.",
    },
  ],
} as const satisfies CommandDeclaration;

export type StartOptions = OptionsOf<typeof startDeclaration>;
export type DescribeOptions = OptionsOf<typeof describeDeclaration>;
export type RemoveOptions = OptionsOf<typeof removeDeclaration>;

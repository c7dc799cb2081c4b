import type { CommandDeclaration, OptionsOf } from "../command.ts";
import { secureOptions } from "../secure/secure-options.ts";

export const startDeclaration = {
  words: "start",
  summary: "Start a broker, or a cluster of several.",
  details:
    "Keeps its data in Apache Kafka's own format, and stops cleanly on SIGINT and SIGTERM (twice: at once). " +
    "It listens on this machine only, unless --secure has a --host. What " +
    "--set says wins over the file of --config; --port, --data-dir and " +
    "--memory win over both.",
  arguments: [],
  options: [
    {
      name: "data-dir",
      kind: "text",
      value: "DIR",
      doc: "Where the data is kept; made when missing. Default: log.dirs of the configuration, or ./naru-data.",
    },
    {
      name: "port",
      kind: "integer",
      value: "N",
      doc: "Listen there on localhost; 0 takes a free port. Default: listeners of the configuration, or 9092.",
    },
    {
      name: "brokers",
      kind: "integer",
      value: "N",
      doc: "Start so many brokers and a controller, a process each, in folders below --data-dir.",
    },
    {
      name: "role",
      kind: "text",
      value: "ROLE",
      choices: ["controller"],
      doc: "Start a controller alone, for brokers elsewhere: on localhost:9093, as node 100.",
    },
    {
      name: "restore-from",
      kind: "list",
      value: "DIR",
      doc: "With --role controller, after its folder was lost: a broker's folder. Repeat it for every broker.",
    },
    {
      name: "controllers",
      kind: "text",
      value: "HOST:PORT",
      doc: "Start a broker whose controllers run elsewhere; one address is enough. With --brokers: those alone.",
    },
    {
      name: "node-id",
      kind: "integer",
      value: "N",
      doc: "The number of this node in its cluster. Default: node.id of the configuration, or 1.",
    },
    {
      name: "memory",
      kind: "switch",
      doc: "Keep everything in memory: nothing is left when it stops.",
    },
    {
      name: "console",
      kind: "switch",
      doc: "Serve the web console, too: on this machine only, on a thread of its own.",
    },
    {
      name: "console-port",
      kind: "integer",
      value: "N",
      doc: "Serve the console on this port; 0 takes a free one. Default with --console: 8092.",
    },
    {
      name: "config",
      kind: "text",
      value: "FILE",
      doc: "A properties file with Kafka's keys, such as Kafka's own config/server.properties.",
    },
    {
      name: "set",
      kind: "list",
      value: "KEY=VALUE",
      doc: "One of Kafka's keys. May be repeated.",
    },
    ...secureOptions,
    {
      name: "host",
      kind: "list",
      value: "NAME",
      doc: "With --secure: listen on every address. Clients are told the first name; the certificate has all. May be repeated.",
    },
    {
      name: "reset-password",
      kind: "switch",
      doc: "With --secure: make user admin anew, with the password in admin.properties.",
    },
    {
      name: "insecure-listen",
      kind: "switch",
      doc: "Allow listeners that other machines reach without TLS, or without saying who they are.",
    },
    {
      name: "log-level",
      kind: "text",
      value: "LEVEL",
      default: "warn",
      choices: ["error", "warn", "info", "debug"],
      doc: "How much is told on standard error.",
    },
  ],
  examples: [
    { line: "naru start", doc: "Listens on localhost:9092, keeps its data in ./naru-data." },
    { line: "naru start --secure", doc: "With TLS, logins and permissions." },
    { line: "naru start --memory --port 0", doc: "For a try: a free port, nothing kept." },
    {
      line: "naru start --config server.properties --set num.partitions=6",
      doc: "With a configuration of Apache Kafka's, and one key changed.",
    },
    {
      line: "naru start --brokers 3 --data-dir ./cluster",
      doc: "Three brokers on this machine: any one may die, and nothing acknowledged is lost.",
    },
  ],
} as const satisfies CommandDeclaration;

export type StartOptions = OptionsOf<typeof startDeclaration>;

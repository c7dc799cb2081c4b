import type { CommandDeclaration, OptionsOf } from "../command.ts";
import { kafkaHomeOption } from "../local-cluster/kafka-home-option.ts";
import { secureOptions } from "../secure/secure-options.ts";

export const startDeclaration = {
  name: "start",
  summary: "Start a broker, a cluster, or one of its nodes.",
  details:
    "Stores data in Apache Kafka's on-disk format. SIGINT or SIGTERM starts a graceful " +
    "shutdown, and a second signal exits immediately. By default the broker listens on " +
    "localhost only. Use --secure with --host to accept remote clients. --set overrides " +
    "--config-from-env, which overrides the --config file. Other flags override all three.",
  arguments: [],
  options: [
    {
      name: "data-dir",
      kind: "text",
      value: "DIR",
      doc: "Data directory, created if missing. Default: the log.dirs property, or ./naru-data.",
    },
    {
      name: "retention-total",
      kind: "text",
      value: "SIZE",
      doc:
        "Delete a broker's oldest records above this total size, such as 20GB. Counts only " +
        "partitions with one replica and cleanup.policy=delete. Internal topics, topics with " +
        "retention.ms=-1, and changelog, retry and dead-letter topics (naru.retention.total.exclude) " +
        "are neither counted nor deleted. Default: the naru.retention.total.bytes property, or no limit.",
    },
    {
      name: "port",
      kind: "integer",
      value: "N",
      doc: "Port to listen on at localhost. 0 selects a free port. Default: the listeners property, or 9092.",
    },
    {
      name: "brokers",
      kind: "integer",
      value: "N",
      doc: "Start N brokers and one controller as separate processes, in subdirectories of --data-dir.",
    },
    {
      name: "voters",
      kind: "text",
      value: "HOSTS",
      doc:
        "Start one of several combined nodes, each a broker with an Apache Kafka controller. List " +
        "all nodes as [ID@]HOST[:PORT], separated by commas. IDs count from 1, and the port of " +
        "the controller defaults to 9093. Requires Java 17 or later and Apache Kafka 4.",
    },
    kafkaHomeOption,
    {
      name: "role",
      kind: "text",
      value: "ROLE",
      choices: ["controller"],
      doc: "Start a dedicated controller. By default it is node 100 on localhost:9093.",
    },
    {
      name: "restore-from",
      kind: "list",
      value: "DIR",
      doc:
        "With --role controller: rebuild lost controller metadata from a broker's data " +
        "directory. Repeat for every broker.",
    },
    {
      name: "allow-no-authorizer",
      kind: "switch",
      doc: "With --restore-from: continue although the cluster has ACLs that this controller will not enforce.",
    },
    {
      name: "controllers",
      kind: "text",
      value: "HOST:PORT",
      doc:
        "Start a broker that uses these external controllers. One address is enough. With " +
        "--brokers, no local controller is started.",
    },
    {
      name: "node-id",
      kind: "integer",
      value: "N",
      doc: "Node ID. Default: the node.id property, the entry of --host in --voters, or 1.",
    },
    {
      name: "memory",
      kind: "switch",
      doc: "Store all data in memory. The data is lost when the broker stops.",
    },
    {
      name: "console",
      kind: "switch",
      doc: "Also serve the web console on localhost, in a separate thread.",
    },
    {
      name: "console-port",
      kind: "integer",
      value: "N",
      doc: "Port for the web console. 0 selects a free port. Default with --console: 8092.",
    },
    {
      name: "schema-registry",
      kind: "switch",
      doc: "Also run a schema registry, in a separate thread.",
    },
    {
      name: "schema-registry-port",
      kind: "integer",
      value: "N",
      doc: "Port for the schema registry. 0 selects a free port. Default with --schema-registry: 8081.",
    },
    {
      name: "subject-acls",
      kind: "switch",
      doc: "With --secure and --schema-registry, also allow changes to a subject based on the ACLs of the subject's topic.",
    },
    {
      name: "config",
      kind: "text",
      value: "FILE",
      doc: "Broker properties file, such as Apache Kafka's config/server.properties.",
    },
    {
      name: "config-from-env",
      kind: "switch",
      doc: "Read broker properties from KAFKA_*, KAFKA_CFG_* and CLUSTER_ID, as Kafka's container images do.",
    },
    {
      name: "set",
      kind: "list",
      value: "KEY=VALUE",
      doc: "Set a broker property. May be repeated.",
    },
    ...secureOptions,
    {
      name: "host",
      kind: "list",
      value: "NAME",
      doc:
        "Listen on all interfaces, and advertise this name. Requires --secure or --insecure-listen. " +
        "With --secure, repeat it to add names to the certificate.",
    },
    {
      name: "reset-password",
      kind: "switch",
      doc: "With --secure: recreate the admin user with the password in admin.properties.",
    },
    {
      name: "insecure-listen",
      kind: "switch",
      doc: "Allow non-loopback listeners without TLS or without authentication.",
    },
    {
      name: "metrics-port",
      kind: "integer",
      value: "N",
      doc:
        "Serve /metrics, /healthz and /readyz on this port. With --brokers, the brokers and then " +
        "the controller use consecutive ports. Default: the naru.metrics.port property, or disabled.",
    },
    {
      name: "metrics-host",
      kind: "text",
      value: "ADDRESS",
      doc: "Address that --metrics-port binds to. Default: the naru.metrics.host property, or localhost.",
    },
    {
      name: "log-format",
      kind: "text",
      value: "FORMAT",
      default: "text",
      choices: ["text", "json"],
      variable: "NARU_LOG_FORMAT",
      doc: "Format of all output. json writes one object per line. Also set by $NARU_LOG_FORMAT.",
    },
    {
      name: "log-level",
      kind: "text",
      value: "LEVEL",
      default: "warn",
      choices: ["error", "warn", "info", "debug"],
      variable: "NARU_LOG_LEVEL",
      doc: "Minimum level of messages logged to standard error. debug logs every request. Also set by $NARU_LOG_LEVEL.",
    },
  ],
  examples: [
    { line: "naru start", doc: "Listen on localhost:9092 and store data in ./naru-data." },
    { line: "naru start --secure", doc: "Enable TLS, authentication and ACLs." },
    { line: "naru start --memory --port 0", doc: "Start a temporary broker on a free port." },
    {
      line: "naru start --config server.properties --set num.partitions=6",
      doc: "Use an Apache Kafka configuration file and override one property.",
    },
    {
      line: "naru start --brokers 3 --data-dir ./cluster",
      doc: "Start three local brokers. Acknowledged writes survive the failure of any one.",
    },
    {
      line: "naru start --secure --voters a,b,c --host b",
      doc: "Start the second of three machines. The cluster survives the loss of any one.",
    },
  ],
} as const satisfies CommandDeclaration;

export type StartOptions = OptionsOf<typeof startDeclaration>;

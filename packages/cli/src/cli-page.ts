import type { Command, CommandDeclaration, OptionDeclaration } from "./command.ts";
import { commands } from "./commands.ts";
import { flags as consoleConsumerFlags } from "./kafka-tools/kafka-console-consumer/flags.ts";
import { flags as shareConsumerFlags } from "./kafka-tools/kafka-console-share-consumer/flags.ts";
import { flags as consoleProducerFlags } from "./kafka-tools/kafka-console-producer/flags.ts";
import { flags as aclsFlags } from "./kafka-tools/kafka-acls/flags.ts";
import { flags as storageFlags } from "./kafka-tools/kafka-storage/flags.ts";
import { flags as configsFlags } from "./kafka-tools/kafka-configs/flags.ts";
import { flags as consumerGroupsFlags } from "./kafka-tools/kafka-consumer-groups/flags.ts";
import { flags as producerPerfTestFlags } from "./kafka-tools/kafka-producer-perf-test/flags.ts";
import { flags as consumerPerfTestFlags } from "./kafka-tools/kafka-consumer-perf-test/flags.ts";
import { flags as e2eLatencyFlags } from "./kafka-tools/kafka-e2e-latency/flags.ts";
import { flags as getOffsetsFlags } from "./kafka-tools/kafka-get-offsets/flags.ts";
import { flags as apiVersionsFlags } from "./kafka-tools/kafka-broker-api-versions/flags.ts";
import { flags as leaderElectionFlags } from "./kafka-tools/kafka-leader-election/flags.ts";
import { flags as reassignFlags } from "./kafka-tools/kafka-reassign-partitions/flags.ts";
import { flags as groupsFlags } from "./kafka-tools/kafka-groups/flags.ts";
import { flags as shareGroupsFlags } from "./kafka-tools/kafka-share-groups/flags.ts";
import { flags as streamsResetFlags } from "./kafka-tools/kafka-streams-application-reset/flags.ts";
import type { Flag } from "./kafka-tools/framework/flag.ts";
import { globalFlags, subcommands } from "./kafka-tools/kafka-transactions/subcommands.ts";
import { flags, type TopicFlag } from "./kafka-tools/kafka-topics/flags.ts";
import { argumentText } from "./program.ts";

/** Generates the CLI reference page from the command declarations. */
export function cliPage(): string {
  const lines = [
    "# Command-line reference",
    "",
    "Generated from the source by `npm run gen`. In a checkout, run the command as `bin/naru`.",
    "",
    "Commands exit with code 0 if they have done the requested work. Otherwise they print an error to standard error and exit",
    "with code 1. A command that a signal interrupts may exit with 130 or 143 instead. `naru consume` exits with 0 after",
    "`--timeout` without `--exit-at-end`, after Ctrl-C on an endless read, and when the reader closes its output, as `| head` does.",
    "The `kafka-*.sh` tools exit with 1 after [some failures for which Kafka's exit with 0](../guides/command-line.md#exit-codes).",
    "",
    "Results go to standard output, as JSON if you pass `--json`. Progress and totals go to standard error,",
    "and only if it is a terminal.",
    "",
    ...commands.map(({ declaration }) => `- [naru ${declaration.name}](#${anchor(declaration)})`),
    "- [kafka-topics.sh](#kafka-topicssh)",
    ...kafkaToolPages.map(({ name }) => `- [${name}.sh](#${name}sh)`),
    "- [kafka-transactions.sh](#kafka-transactionssh)",
    "",
    ...commands.flatMap(commandLines),
    ...kafkaTopicsLines(),
    ...kafkaToolPages.flatMap(kafkaToolLines),
    ...kafkaTransactionsLines(),
  ];

  return `${lines.join("\n")}\n`;
}

function anchor({ name }: CommandDeclaration): string {
  return `naru-${name.replaceAll(" ", "-")}`;
}

function commandLines({ declaration }: Command): string[] {
  const { name, summary, details, options, examples } = declaration;
  const argumentTexts = declaration.arguments.map((argument) => ` ${argumentText(argument)}`);

  return [
    `## naru ${name}`,
    "",
    `\`naru ${name}${argumentTexts.join("")} [options]\``,
    "",
    summary,
    ...(details === undefined ? [] : ["", details]),
    "",
    "| Option | Description | Default |",
    "|---|---|---|",
    ...options.map(optionLine),
    "",
    "```sh",
    ...examples.flatMap(({ line, doc }) => [`# ${doc}`, line]),
    "```",
    "",
  ];
}

function optionLine({ name, value, choices, doc, ...option }: OptionDeclaration): string {
  const flag = value === undefined ? `--${name}` : `--${name} ${value}`;
  const choicesText = choices === undefined ? "" : ` One of ${choices.map(code).join(", ")}.`;
  const fallback = option.default === undefined ? "" : code(String(option.default));
  return `| ${code(flag)} | ${cell(doc + choicesText)} | ${fallback} |`;
}

function kafkaTopicsLines(): string[] {
  const sorted = Object.entries<TopicFlag>(flags).toSorted(([a], [b]) => (a < b ? -1 : 1));

  return [
    "## kafka-topics.sh",
    "",
    "`bin/kafka-topics.sh` has the same flags, output and exit codes as the Apache Kafka 4.3 tool.",
    "Failures go to standard output after `Error while executing topic command :`. Usage errors go to standard error.",
    "",
    "| Flag | Used with | Description |",
    "|---|---|---|",
    ...sorted.map(([name, { actions, doc }]) => {
      const actionFlags = (actions ?? ["any"]).map((action) =>
        code(action === "any" ? action : `--${action}`),
      );
      return `| ${code(`--${name}`)} | ${actions === undefined ? "any" : actionFlags.join(", ")} | ${cell(doc)} |`;
    }),
    "",
    "```sh",
    "bin/kafka-topics.sh --bootstrap-server localhost:9092 --create --topic test.topic --partitions 3",
    "bin/kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic test.topic",
    "bin/kafka-topics.sh --bootstrap-server localhost:9092 --alter --topic test.topic --partitions 5",
    "```",
  ];
}

interface KafkaToolPage {
  readonly name: string;
  /** Notes on error reporting and on differences from Kafka's tool. */
  readonly text: readonly string[];
  readonly flags: Readonly<Record<string, Flag>>;
  readonly examples: readonly string[];
}

const kafkaToolPages: readonly KafkaToolPage[] = [
  {
    name: "kafka-acls",
    text: [
      "Failures go to standard output, with exit code 1. The ACLs of each resource are sorted.",
    ],
    flags: aclsFlags,
    examples: [
      "--command-config admin.properties --add --allow-principal User:alice --producer --topic orders",
      "--command-config admin.properties --list",
    ],
  },
  {
    name: "kafka-storage",
    text: [
      "It supports `format`, `info` and `random-uuid` for a single log directory. `--initial-controllers` is not supported.",
      "It never prints the salt or keys of a credential. `naru start` formats an empty directory automatically.",
    ],
    flags: storageFlags,
    examples: [
      "random-uuid",
      "format --standalone -c server.properties -t ID --add-scram 'SCRAM-SHA-512=[name=admin,password=secret]'",
    ],
  },
  {
    name: "kafka-configs",
    text: [
      "Failures go to standard error, with exit code 1. For broker errors, only the first line of Kafka's exception is printed.",
      "Naru has a single logger, `root`, and does not support client metrics.",
      "Use `--bootstrap-controller` only with Apache Kafka controllers. Configure a Naru controller through a broker.",
    ],
    flags: configsFlags,
    examples: [
      "--describe --topic orders --all",
      "--alter --topic orders --add-config retention.ms=60000,cleanup.policy=[compact,delete]",
      "--alter --broker-defaults --delete-config log.retention.ms",
    ],
  },
  {
    name: "kafka-console-consumer",
    text: [
      "Records go to standard output. Errors and `Processed a total of N messages` go to standard error.",
      "The exit code is 0 after `--timeout-ms` or `--max-messages`, and 1 after a broker error or if the formatter",
      "cannot read a record. The tool joins groups with the classic protocol, and rejects `group.protocol=consumer`",
      "and other unsupported properties. Select Kafka's built-in formatters and deserializers by class name.",
      "`--include` accepts the regular expression syntax common to Java and JavaScript.",
    ],
    flags: consoleConsumerFlags,
    examples: [
      "--topic orders --from-beginning --group billing --formatter-property print.key=true",
      "--topic orders --partition 0 --offset 42 --max-messages 10",
      "--topic __consumer_offsets --from-beginning --formatter org.apache.kafka.tools.consumer.OffsetsMessageFormatter",
    ],
  },
  {
    name: "kafka-console-producer",
    text: [
      "Failed records are reported on standard error, and stop the tool only with `--sync`. The exit code is 1 if a record",
      "fails, or if a line does not match the reader properties. The producer is not idempotent, so a lost",
      "response can cause a duplicate record.",
    ],
    flags: consoleProducerFlags,
    examples: [
      "--topic orders --reader-property parse.key=true --reader-property key.separator=:",
      "--topic orders --sync --compression-codec zstd",
    ],
  },
  {
    name: "kafka-consumer-groups",
    text: [
      "As in Kafka, failures go to standard output after `Error:`, and usage errors to standard error.",
      "Both exit with code 1.",
    ],
    flags: consumerGroupsFlags,
    examples: [
      "--group email-send-group --describe",
      "--group email-send-group --reset-offsets --topic orders:0,1 --to-earliest --execute",
      "--list --state",
    ],
  },
  {
    name: "kafka-console-share-consumer",
    text: [
      "Output and exit codes are those of `kafka-console-consumer.sh`. A new group starts at the end of the topic, unless its",
      "`share.auto.offset.reset` is set. Unlike Kafka's tool, it acquires no more records than `--max-messages` by default.",
    ],
    flags: shareConsumerFlags,
    examples: ["--topic jobs --group workers --formatter-property print.delivery=true"],
  },
  {
    name: "kafka-share-groups",
    text: ["Failures go to standard output, with exit code 1."],
    flags: shareGroupsFlags,
    examples: [
      "--describe --group workers",
      "--reset-offsets --group workers --topic jobs --to-earliest --execute",
    ],
  },
  {
    name: "kafka-streams-application-reset",
    text: [
      "Unlike Kafka's tool, it changes nothing if a topic's name also fits another application ID. List the topics to delete",
      "with `--internal-topics` in that case. It fails if the application does not exist and no topic is named.",
      "`--force` with `--dry-run` does not remove members.",
    ],
    flags: streamsResetFlags,
    examples: ["--application-id sales --input-topics orders --dry-run"],
  },
  {
    name: "kafka-groups",
    text: ["Failures go to standard output, with exit code 1."],
    flags: groupsFlags,
    examples: ["--list", "--list --consumer"],
  },
  {
    name: "kafka-producer-perf-test",
    text: [
      "Failed records are reported on standard error, are not counted, and cause exit code 1.",
      "As in Kafka, latency is measured from the",
      "send call, which hides stalls. Use `naru lab` to measure them. `--print-metrics` prints the subset of Java",
      "client metrics that Naru's client records.",
    ],
    flags: producerPerfTestFlags,
    examples: [
      "--topic load --num-records 100000 --record-size 1024 --throughput -1 --command-property acks=1",
    ],
  },
  {
    name: "kafka-consumer-perf-test",
    text: ["A timeout prints a warning to standard output, and the exit code is 1."],
    flags: consumerPerfTestFlags,
    examples: ["--topic load --num-records 100000"],
  },
  {
    name: "kafka-e2e-latency",
    text: [
      "The five required values can also be passed as positional arguments, as before Kafka 4.2.",
    ],
    flags: e2eLatencyFlags,
    examples: ["--topic ping --num-records 1000 --producer-acks all --record-size 100"],
  },
  {
    name: "kafka-get-offsets",
    text: ["Failures go to standard error, with exit code 1."],
    flags: getOffsetsFlags,
    examples: ["--topic orders", "--topic-partitions orders:0-2 --time earliest"],
  },
  {
    name: "kafka-reassign-partitions",
    text: [
      "It moves replicas according to a plan file. `naru topic alter` and `naru broker drain` do not need a plan.",
      "Failures are reported as in Kafka, with exit code 1. Throttles are not set on offline brokers.",
    ],
    flags: reassignFlags,
    examples: [
      "--generate --topics-to-move-json-file topics.json --broker-list 1,2,4",
      "--execute --reassignment-json-file plan.json --throttle 50000000",
      "--verify --reassignment-json-file plan.json",
    ],
  },
  {
    name: "kafka-broker-api-versions",
    text: [
      "Exits with 1 at once if no bootstrap server responds. An unreachable broker is listed with its error.",
      "The exit code is then 0, so that a health check does not depend on other brokers.",
    ],
    flags: apiVersionsFlags,
    examples: ["--command-config client.properties"],
  },
  {
    name: "kafka-leader-election",
    text: [
      "Use a preferred election to return leadership to a broker that has restarted and rejoined the ISR.",
      "Failures are reported as in Kafka, with exit code 1, but without stack traces.",
    ],
    flags: leaderElectionFlags,
    examples: [
      "--election-type preferred --all-topic-partitions",
      "--election-type unclean --topic orders --partition 1",
    ],
  },
];

function kafkaTransactionsLines(): string[] {
  const all = { "": { doc: "", flags: globalFlags }, ...subcommands };

  return [
    "",
    "## kafka-transactions.sh",
    "",
    "`bin/kafka-transactions.sh` has the same subcommands, flags and output as the Apache Kafka 4.3 tool.",
    "Failures go to standard error, with exit code 1. Connection flags must precede the subcommand.",
    "",
    "| Subcommand | Flag | Description |",
    "|---|---|---|",
    ...Object.entries(all).flatMap(([name, { doc, flags: toolFlags }]) => [
      ...(name === "" ? [] : [`| ${code(name)} | | ${cell(doc)} |`]),
      ...Object.entries(toolFlags).map(([flag, { doc: meaning }]) => {
        return `| | ${code(`--${flag}`)} | ${cell(meaning)} |`;
      }),
    ]),
    "",
    "```sh",
    "bin/kafka-transactions.sh --bootstrap-server localhost:9092 list",
    "bin/kafka-transactions.sh --bootstrap-server localhost:9092 find-hanging --topic orders",
    "bin/kafka-transactions.sh --bootstrap-server localhost:9092 abort --topic orders --partition 1 --start-offset 14",
    "```",
  ];
}

function kafkaToolLines({ name, text, flags: toolFlags, examples }: KafkaToolPage): string[] {
  const sorted = Object.entries(toolFlags).toSorted(([a], [b]) => (a < b ? -1 : 1));

  return [
    "",
    `## ${name}.sh`,
    "",
    `\`bin/${name}.sh\` has the same flags and output as the Apache Kafka 4.3 tool.`,
    ...text,
    "",
    "| Flag | Description |",
    "|---|---|",
    ...sorted.map(([flag, { doc }]) => `| ${code(`--${flag}`)} | ${cell(doc)} |`),
    "",
    "```sh",
    ...examples.map(
      (line) =>
        `bin/${name}.sh ${"bootstrap-server" in toolFlags ? "--bootstrap-server localhost:9092 " : ""}${line}`,
    ),
    "```",
  ];
}

function code(text: string): string {
  return `\`${text}\``;
}

function cell(text: string): string {
  return text.replaceAll("|", "\\|");
}

import type { ToolName } from "@naru/harness/apache-kafka/tools";
import { transactionArgLines } from "../parity/transactions.ts";
import type { CommandOptions } from "./compare-output.ts";
import {
  sortLines,
  withDurationInHours,
  withoutEmptyFirstAssignment,
  withoutIds,
  withoutNumbers,
} from "./normalize-output.ts";
import { withoutNewerApis } from "../../newer-kafka/newer-apis.ts";

export type CommandCase = readonly [tool: ToolName, argLine: string, options?: CommandOptions];

const lines = { input: "one\ntwo\nthree\n" };
const maskIds = { normalize: withoutIds };
const maskNumbers = { normalize: (text: string): string => withoutNumbers(withoutIds(text)) };
const maskStatus = {
  normalize: (text: string): string =>
    maskNumbers.normalize(text.replace(/CONTROLLER:[^"]*/, "<endpoint>")),
};
const subsetOnly = { isSubset: true, isKafkaToolOnly: true } as const;

export const topicCommands: readonly CommandCase[] = [
  ["kafka-topics", "--create --topic %-first --partitions 3 --config retention.ms=90000"],
  ["kafka-topics", "--create --topic %-second --replica-assignment 1"],
  ["kafka-topics", "--create --topic %-under_score"],
  ["kafka-topics", "--create --if-not-exists --topic %-first"],
  ["kafka-topics", "--create --topic %-first"],
  ["kafka-topics", "--create --topic a/b"],
  ["kafka-topics", "--create --topic %-small --config segment.bytes=1000"],
  ["kafka-topics", "--create --topic %-odd --config no.such.key=1"],
  ["kafka-topics", "--create --topic %-wide --replication-factor 2"],
  ["kafka-topics", "--list --topic %-.*"],
  ["kafka-topics", "--list --exclude-internal --topic %-first|%-second"],
  ["kafka-topics", "--describe --topic %-first", maskIds],
  ["kafka-topics", "--describe --topic %-second", maskIds],
  ["kafka-topics", "--describe --topic %-first --topic-id-type nonsense"],
  ["kafka-topics", "--describe --topic %-(first|second) --exclude-internal", maskIds],
  ["kafka-topics", "--describe --topics-with-overrides --topic %-first", maskIds],
  ["kafka-topics", "--describe --unavailable-partitions --topic %-first"],
  ["kafka-topics", "--describe --under-min-isr-partitions --topic %-first"],
  ["kafka-topics", "--describe --at-min-isr-partitions --topic %-second", maskIds],
  ["kafka-topics", "--describe --topic %-nowhere"],
  ["kafka-topics", "--describe --if-exists --topic %-nowhere"],
  ["kafka-topics", "--alter --topic %-first --partitions 5"],
  ["kafka-topics", "--alter --topic %-first --partitions 2"],
  ["kafka-topics", "--alter --topic %-nowhere --partitions 2"],
  ["kafka-topics", "--delete --topic %-under_score"],
  ["kafka-topics", "--delete --topic %-nowhere"],
  ["kafka-topics", "--delete --if-exists --topic %-nowhere"],
];

export const recordCommands: readonly CommandCase[] = [
  ["kafka-console-producer", "--topic %-second --sync", lines],
  ["kafka-console-consumer", "--topic %-second --group %-reader --from-beginning --max-messages 3"],
  [
    "kafka-console-consumer",
    "--topic %-second --group %-new-reader --command-property group.protocol=consumer --from-beginning --max-messages 3",
    { isKafkaToolOnly: true },
  ],
  ...["classic", "consumer"].map((protocol): CommandCase => [
    "kafka-verifiable-consumer",
    `--topic %-second --group-id %-verified-${protocol} --group-protocol ${protocol} --reset-policy earliest --max-messages 3`,
    { isKafkaToolOnly: true, endsProcess: true, normalize: withoutEmptyFirstAssignment },
  ]),
  ["kafka-delete-records", "--offset-json-file FOLDER/delete.json"],
  ["kafka-console-consumer", "--topic %-second --partition 0 --offset 1 --max-messages 1"],
  ["kafka-get-offsets", "--topic %-first"],
  ["kafka-get-offsets", "--topic %-nosuch"],
  ["kafka-get-offsets", "--topic-partitions %-first:0-2,%-second:0"],
  ["kafka-get-offsets", "--topic-partitions %-first:-2,%-second:0-"],
  ["kafka-get-offsets", "--topic-partitions %-first:x"],
  ["kafka-get-offsets", "--topic k-simple.orders"],
  ...[
    "earliest",
    "latest",
    "max-timestamp",
    "earliest-local",
    "latest-tiered",
    "3",
    "99999999999999",
  ].map((time): CommandCase => ["kafka-get-offsets", `--topic k-simple.orders --time ${time}`]),
  ["kafka-get-offsets", "--topic %-first --time soon"],
  ["kafka-get-offsets", "--partitions 1 --topic k-simple.orders"],
  ["kafka-get-offsets", "--exclude-internal-topics --topic-partitions k-simple.orders"],
];

const firstTopic = "--entity-type topics --entity-name %-first";
const group = "--entity-type groups --entity-name %-new-live";

export const configCommands: readonly CommandCase[] = [
  `--alter ${firstTopic} --add-config retention.ms=1000000,cleanup.policy=[compact,delete]`,
  `--describe ${firstTopic}`,
  `--describe ${firstTopic} --all`,
  `--alter ${firstTopic} --add-config nonsense.key=1`,
  `--alter ${firstTopic} --add-config retention.ms=soon`,
  `--alter ${firstTopic} --delete-config cleanup.policy`,
  "--describe --topic %-second",
  "--describe --topic %-nowhere",
  "--describe --entity-type topics",
  "--alter --broker-defaults --add-config log.retention.ms=86400000",
  "--describe --entity-type brokers --entity-default",
  "--describe --entity-type brokers",
  "--alter --broker 1 --add-config message.max.bytes=2000000",
  "--describe --broker 1",
  "--describe --broker 7",
  "--alter --broker 1 --delete-config message.max.bytes",
  "--alter --broker 1 --add-config log.dirs=/elsewhere",
  `--alter ${group} --add-config consumer.session.timeout.ms=50000`,
  `--describe ${group}`,
  `--describe ${group} --all`,
  `--alter ${group} --add-config consumer.session.timeout.ms=1`,
  `--alter ${group} --add-config consumer.heartbeat.interval.ms=soon`,
  `--alter ${group} --add-config nonsense=1`,
  `--alter --group %-nobody --add-config consumer.heartbeat.interval.ms=6000`,
  "--describe --group %-nobody",
  "--describe --group %-simple",
  `--alter ${group} --delete-config consumer.session.timeout.ms`,
  `--describe ${group}`,
  "--describe --entity-type groups",
].map((argLine) => [
  "kafka-configs",
  argLine,
  argLine.includes("--all") ? subsetOnly : { normalize: sortLines },
]);

export const transactionCommands: readonly CommandCase[] = transactionArgLines.map((argLine) => [
  "kafka-transactions",
  argLine,
  { normalize: (text) => sortLines(withDurationInHours(text)), isKafkaToolOnly: true },
]);

export const clusterCommands: readonly CommandCase[] = [
  ["kafka-features", "describe", { normalize: commonFeatures }],
  ["kafka-features", "version-mapping --release-version 4.0"],
  ["kafka-features", "feature-dependencies --feature transaction.version=2"],
  ["kafka-metadata-quorum", "describe --status", maskStatus],
  ["kafka-metadata-quorum", "describe --replication", maskNumbers],
  ["kafka-metadata-quorum", "describe --replication --human-readable", maskNumbers],
  ["kafka-cluster", "cluster-id", maskIds],
  ["kafka-cluster", "list-endpoints", maskNumbers],
  ["kafka-broker-api-versions", "", { ...subsetOnly, normalize: supportedApis }],
  ["kafka-log-dirs", "--describe --topic-list k-second", { normalize: withoutDirectory }],
  [
    "kafka-log-dirs",
    "--describe --broker-list 7 --topic-list k-second",
    { normalize: withoutDirectory },
  ],
  // Without an authorizer, Kafka's tool prints a stack trace and Naru's prints only the error.
  ["kafka-acls", "--list", { isKafkaToolOnly: true }],
  [
    "kafka-acls",
    "--add --allow-principal User:a --operation Read --topic k-second",
    { isKafkaToolOnly: true },
  ],
  ["kafka-delegation-tokens", "--describe --command-config /dev/null"],
  ["kafka-leader-election", "--election-type preferred --all-topic-partitions"],
  ["kafka-leader-election", "--election-type unclean --topic k-second --partition 0"],
  ["kafka-leader-election", "--election-type preferred --topic k-nowhere --partition 0"],
  ["kafka-reassign-partitions", "--list"],
  ["kafka-cluster", "unregister --id 7"],
];

export const listGroupCommands: readonly CommandCase[] = [
  "--list",
  "--list --group-type classic",
  "--list --group-type consumer",
  "--list --group-type nonsense",
  "--list --protocol consumer",
  "--list --consumer",
  "--list --share",
  "--list --streams",
  "--list --consumer --share",
].map((argLine) => ["kafka-groups", argLine, { normalize: sortLines }]);

function withoutDirectory(text: string): string {
  return text.replaceAll(/"logDir":"[^"]*"/g, '"logDir":"<folder>"');
}

/** These run after the transaction commands, because their transaction count depends on timing. */
export const performanceCommands: readonly CommandCase[] = [
  ["kafka-topics", "--create --topic %-perf"],
  [
    "kafka-producer-perf-test",
    "--topic k-perf --num-records 2000 --record-size 100 --throughput -1",
    maskNumbers,
  ],
  [
    "kafka-producer-perf-test",
    "--topic k-perf --num-records 100 --record-size 10 --throughput 500 --transactional-id perf --transaction-duration-ms 50",
    maskNumbers,
  ],
  ["kafka-consumer-perf-test", "--topic k-perf --num-records 2000 --timeout 20000", maskNumbers],
];

/** Commands that terminate open transactions. A separate suite runs them with Naru's tool. */
export const abortCommands: readonly CommandCase[] = [
  "abort --topic hung --partition 0 --start-offset 1",
  "find-hanging --topic hung",
  "forceTerminateTransaction --transactionalId open",
  "describe --transactional-id open",
  "list",
].map((argLine) => [
  "kafka-transactions",
  argLine,
  {
    normalize: (text) => sortLines(text.replace(/^(.*\t0 *\t)[\d<>a-z]*( *\t\t)$/m, "$1$2")),
    isKafkaToolOnly: true,
  },
]);

/**
 * Masks known differences. Naru lacks streams groups and metadata versions before 4.0, and supports
 * the feature levels of Kafka 4.4.
 */
function commonFeatures(text: string): string {
  return text
    .split("\n")
    .filter((line) => !line.startsWith("Feature: streams.version"))
    .map((line) => line.replace(/(metadata\.version.*MinVersion: )\S+/, "$1<oldest>"))
    .map((line) =>
      line.replace(/((?:metadata|share)\.version.*MaxVersion: ).*(?=Final)/, "$1<newest> "),
    )
    .map((line) => line.replace(/Epoch: \d+/, "Epoch: <n>"))
    .join("\n");
}

function supportedApis(text: string): string {
  const lines = withoutNewerApis(text)
    .split("\n")
    .map((line) => line.replace(/,$/, ""));
  return lines.filter((line) => !line.endsWith("UNSUPPORTED")).join("\n");
}

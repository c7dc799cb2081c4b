import * as path from "node:path";
import { javaArgs } from "@naru/harness/apache-kafka/installation";
import { command } from "@naru/harness/prerequisites";
import type { Prerequisite } from "@naru/harness/prerequisites";
import type { Assignor } from "./assignment-checks.ts";
import {
  confluentKafka,
  franzGo,
  franzGoProgram,
  javaClasses,
  javaMember,
  pythonCommand,
  pythonProgram,
} from "../../runner/toolchains.ts";
import { type MemberOptions, argsOf } from "./member-program.ts";

/** A client library and protocol, with the command that starts it as a group member. */
export interface Client {
  readonly name: string;
  readonly protocol: "classic" | "consumer";
  readonly assignor: Assignor;
  readonly need: Prerequisite;
  /**
   * kcat runs one member per process and has its own output format. On shutdown it commits a record
   * that it has not printed, so it may leave only after all records are consumed.
   */
  readonly isKcat?: true;
  /**
   * After a rebalance, the client still delivers and commits buffered records, then fetches them
   * again. This also happens with Apache Kafka. Only at-least-once delivery is checked.
   */
  readonly redelivers?: true;
  /**
   * An expired member rejoins, and then commits its old position under its new member ID. Apache
   * Kafka also accepts that commit, so offsets may go back in a trial that resumes a member.
   */
  readonly commitsAfterExpiry?: true;
  readonly program: (options: MemberOptions) => readonly string[];
}

type Program = Pick<Client, "need" | "program" | "isKcat" | "redelivers">;

function nodeProgram(file: string): Program {
  const program = path.join(import.meta.dirname, file);
  return {
    need: { missing: async () => undefined },
    program: (options) => [process.execPath, program, ...argsOf(options)],
  };
}

const kafkaJs = nodeProgram("kafkajs-member.ts");
const platformatic: Program = { ...nodeProgram("platformatic-member.ts"), redelivers: true };

const naru: Program = {
  need: { missing: async () => undefined },
  program: (options) => [
    process.execPath,
    "--conditions=@naru/source",
    path.join(import.meta.dirname, "naru-member.ts"),
    ...argsOf(options),
  ],
};

const kcat: Program = {
  need: command("kcat"),
  isKcat: true,
  program: ({ bootstrap, group, topic, assignor, sessionMs, heartbeatMs }) => [
    // Merge records and rebalance messages into one stream to preserve their order.
    "sh",
    "-c",
    'exec kcat "$@" 2>&1',
    "kcat",
    ...`-b ${bootstrap} -G ${group} -u -f %p-%o\n`.split(" "),
    ...[
      "auto.offset.reset=earliest",
      "auto.commit.interval.ms=500",
      "fetch.wait.max.ms=200",
      `session.timeout.ms=${sessionMs}`,
      `heartbeat.interval.ms=${heartbeatMs}`,
      `partition.assignment.strategy=${assignor}`,
    ].flatMap((setting) => ["-X", setting]),
    topic,
  ],
};

const confluent: Program = {
  need: confluentKafka,
  program: (options) => [pythonCommand, pythonProgram, ...argsOf(options)],
};

const java: Program = {
  need: javaMember,
  program: (options) => [
    "java",
    ...javaArgs(["Member", ...argsOf(options)], { classes: javaClasses, logLevel: "ERROR" }),
  ],
};

const franz: Program = {
  need: franzGo,
  program: (options) => [franzGoProgram, ...argsOf(options)],
};

function client(
  name: string,
  protocol: Client["protocol"],
  assignor: Assignor,
  program: Program,
): Client {
  return { name: `${name} (${protocol}, ${assignor})`, protocol, assignor, ...program };
}

/** Clients that can share a classic group with the range assignor. */
export const rangeClients = {
  kcat: client("kcat", "classic", "range", kcat),
  confluent: client("confluent-kafka", "classic", "range", confluent),
  java: client("Java", "classic", "range", java),
  franz: client("franz-go", "classic", "range", franz),
} as const;

/** Clients that can migrate a live group between the classic and consumer (KIP-848) protocols. */
export const migrationClients = {
  classic: client("Java", "classic", "cooperative-sticky", java),
  consumer: client("Java", "consumer", "uniform", java),
  confluent: client("confluent-kafka", "consumer", "uniform", confluent),
} as const;

/** Naru's client, with each protocol and assignor. */
export const naruClients = {
  range: client("@naru/client", "classic", "range", naru),
  roundRobin: client("@naru/client", "classic", "roundrobin", naru),
  cooperative: client("@naru/client", "classic", "cooperative-sticky", naru),
  consumer: client("@naru/client", "consumer", "uniform", naru),
} as const;

export const kafkaJsClient = client("KafkaJS", "classic", "roundrobin", kafkaJs);

/** Every client, with each group protocol that it supports. */
export const clients: readonly Client[] = [
  naruClients.range,
  naruClients.cooperative,
  naruClients.consumer,
  kafkaJsClient,
  client("@platformatic/kafka", "classic", "roundrobin", platformatic),
  rangeClients.kcat,
  rangeClients.confluent,
  rangeClients.java,
  migrationClients.classic,
  { ...client("franz-go", "classic", "cooperative-sticky", franz), commitsAfterExpiry: true },
  client("@platformatic/kafka", "consumer", "uniform", platformatic),
  migrationClients.confluent,
  migrationClients.consumer,
  client("Java", "consumer", "range", java),
  client("franz-go", "consumer", "uniform", franz),
];

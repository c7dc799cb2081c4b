import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { javaArgs } from "@naru/harness/apache-kafka/installation";
import { KafkaTools } from "@naru/harness/apache-kafka/tools";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { apacheKafka } from "@naru/harness/prerequisites";
import { output } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";
import { WireConnection } from "@naru/harness/wire/connection";
import { createTopic, offsetAt } from "@naru/harness/wire/topic";
import { lastStableOffset } from "@naru/harness/wire/transactions";
import { DumpedLogs } from "./dumped-log.ts";
import { confluentKafka, pythonCommand } from "../runner/toolchains.ts";
import { bothTargets, type Suite } from "../runner/suite.ts";

const golden = path.join(import.meta.dirname, "../..", "golden", "transaction-records.txt");
const paidPartition = { topic: "paid", partition: 0 };
const LATEST = -1;
const ABORT_LIMIT_MS = 20_000;
const TIMEOUT_MS = { short: 2_000, long: 60_000 } as const;

const settings = {
  "offsets.topic.num.partitions": "1",
  "transaction.state.log.num.partitions": "1",
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": "200",
};

/** librdkafka uses transaction version 1, and Java uses version 2. */
const clients = {
  librdkafka: (args: readonly string[]) =>
    output(pythonCommand, [
      path.join(import.meta.dirname, "../../programs/transactions/session.py"),
      ...args,
    ]),
  java: (args: readonly string[]) =>
    output(
      "java",
      javaArgs([
        path.join(import.meta.dirname, "../../programs/transactions/Session.java"),
        ...args,
      ]),
    ),
} as const;

/**
 * Compares the batches and records that transactions write with a golden file from Apache Kafka. To
 * regenerate the file, set UPDATE_GOLDEN=1 and pass --target apache-kafka.
 */
export const transactionRecords: Suite = {
  name: "transaction-records",
  about: "a session with transactions writes the records that Apache Kafka writes, in its batches",
  targets: bothTargets,
  needs: [apacheKafka, confluentKafka],
  async run({ target, check, directory }) {
    using tools = new KafkaTools();
    const data = path.join(directory, "data");
    await using broker = await target.start({ directory: data, settings });
    using connection = await WireConnection.open(broker);
    await createTopic(connection, paidPartition.topic);
    for (const client of ["librdkafka", "java"] as const) {
      await runSession(new Session(broker, connection, client), tools, check);
    }
    await broker.stop();
    const logs = new DumpedLogs(tools, data);
    const expected = new Map<string, string[]>();
    for (const partition of ["__transaction_state-0", "__consumer_offsets-0", "paid-0"] as const) {
      const lines = await logs.lines(partition);
      expected.set(partition, lines);
      await check(`${partition} holds the records that Apache Kafka writes`, () => {
        if (process.env["UPDATE_GOLDEN"] === "1" && target.name === "apache-kafka") return;
        assert.deepEqual(lines.map(withoutTopicId), goldenLines(partition));
      });
    }
    if (process.env["UPDATE_GOLDEN"] === "1" && target.name === "apache-kafka") {
      const texts = [...expected.values()].map((lines) => `${lines.join("\n")}\n`);
      fs.writeFileSync(golden, texts.join("\n"));
    }
  },
};

/** Removes the 18-byte topic id that only Naru adds to transactional offset commits. */
function withoutTopicId(line: string): string {
  const stripped = line.replace(/,"topicId":"[\w-]+"/, "");
  if (stripped === line) return line;
  return stripped.replace(/(?<=valueSize: )\d+/, (size) => String(Number(size) - 18));
}

async function runSession(
  session: Session,
  tools: KafkaTools,
  check: (name: string, body: () => Promise<void>) => Promise<void>,
): Promise<void> {
  const { client } = session;
  await check(`${client}: commits, aborts, and commits with offsets`, async () => {
    await session.run("ends", ["commit:2", "abort:2", "offsets:2", "commit:1"]);
  });
  await check(`${client}: exits with an open transaction, and restarts`, async () => {
    await session.run("back", ["open:1"]);
    await session.run("back", ["commit:1"]);
  });
  await check(`${client}: restarts after its open transaction has timed out`, async () => {
    await session.run("late", ["open:1"], TIMEOUT_MS.short);
    await session.untilAborted();
    await session.run("late", ["commit:1"]);
  });
  await check(`${client}: leaves an open transaction, which is terminated by force`, async () => {
    await session.run("forced", ["open:1"]);
    const args = ["forceTerminateTransaction", "--transactionalId", session.idOf("forced")];
    const serverArgs = ["--bootstrap-server", session.broker.bootstrap];
    assert.equal(await tools.output("kafka-transactions", [...serverArgs, ...args]), "");
    await session.untilAborted();
  });
}

class Session {
  readonly broker: RunningBroker;
  readonly client: keyof typeof clients;
  readonly #connection: WireConnection;

  constructor(broker: RunningBroker, connection: WireConnection, client: keyof typeof clients) {
    this.broker = broker;
    this.client = client;
    this.#connection = connection;
  }

  idOf(name: string): string {
    return `${this.client}-${name}`;
  }

  /** Runs the client program once with the named transactional id. */
  async run(
    name: string,
    args: readonly string[],
    timeoutMs: number = TIMEOUT_MS.long,
  ): Promise<void> {
    const sessionArgs = [this.broker.bootstrap, paidPartition.topic, `billing-${this.client}`];
    await clients[this.client]([...sessionArgs, this.idOf(name), String(timeoutMs), ...args]);
  }

  async untilAborted(): Promise<void> {
    await until("the abort", ABORT_LIMIT_MS, async () => {
      const stable = await lastStableOffset(this.#connection, paidPartition);
      return stable === (await offsetAt(this.#connection, paidPartition, LATEST))
        ? true
        : undefined;
    });
  }
}

function goldenLines(partition: string): string[] {
  const texts = fs.readFileSync(golden, "utf8").trimEnd().split("\n\n");
  return texts.find((text) => text.startsWith(`${partition}\n`))?.split("\n") ?? [];
}

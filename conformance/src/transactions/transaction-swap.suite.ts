import assert from "node:assert/strict";
import * as path from "node:path";
import { startKafka } from "@naru/harness/apache-kafka/server";
import { startNaru } from "@naru/harness/brokers/naru";
import type { RunningBroker, StartOptions } from "@naru/harness/brokers/target";
import { apacheKafka, command } from "@naru/harness/prerequisites";
import { output } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";
import { WireConnection } from "@naru/harness/wire/connection";
import { createTopic, offsetAt, type PartitionName } from "@naru/harness/wire/topic";
import { lastStableOffset } from "@naru/harness/wire/transactions";
import type { Suite } from "../runner/suite.ts";
import {
  TransactionalWriter,
  findCoordinator,
  stableOffset,
  transactionState,
} from "./transactional-writer.ts";

type Start = (options: StartOptions) => Promise<RunningBroker>;

const LONG_MS = 600_000;
const SHORT_MS = 3_000;
const END_LIMIT_MS = 20_000;
const LATEST = -1;
const GROUP = "copier";
const settings = {
  "transaction.state.log.num.partitions": "1",
  "offsets.topic.num.partitions": "1",
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": "1000",
};

/** Alternates Naru and Apache Kafka on one directory. Each inherits unfinished transactions. */
export const transactionSwap: Suite = {
  name: "transaction-swap",
  about: "the next broker on a data directory keeps committed transactions and ends open ones",
  targets: ["naru"],
  needs: [apacheKafka, command("kcat")],
  limitMs: 400_000,
  checkLimitMs: 120_000,
  async run({ check, directory }) {
    const data = path.join(directory, "data");
    const starts: readonly (readonly [string, Start])[] = [
      ["Naru", startNaru],
      ["Apache Kafka on its directory", startKafka],
      ["Naru again", startNaru],
      ["Apache Kafka again", startKafka],
    ];
    for (const [index, [name, start]] of starts.entries()) {
      await check(`${name}: ends inherited transactions, and leaves new ones open`, async () => {
        await using broker = await start({ directory: data, settings });
        using connection = await WireConnection.open(broker);
        if (index > 0) await checkInheritedTransactions(broker, connection, index - 1);
        await leaveTransactions(connection, index);
        await broker.stop();
      });
    }
  },
};

/** Leaves an open transaction, one that will time out, and a committed one. */
async function leaveTransactions(connection: WireConnection, generation: number): Promise<void> {
  for (const kind of ["open", "timed", "decided"]) {
    await createTopic(connection, topicOf(kind, generation), { partitions: 2 });
    const writer = new TransactionalWriter(connection, topicOf(kind, generation));
    await writer.init(kind === "timed" ? SHORT_MS : LONG_MS);
    for (const partition of [0, 1]) {
      await writer.write({ topic: topicOf(kind, generation), partition }, `${kind} ${partition}`);
    }
    const topicPartition = { topic: topicOf(kind, generation), partition: 0 };
    await writer.commitOffset(GROUP, topicPartition, generation + 10);
    if (kind !== "decided") continue;
    await writer.commit();
    await untilState(connection, topicOf(kind, generation), /^CompleteCommit$/);
  }
}

async function checkInheritedTransactions(
  broker: RunningBroker,
  connection: WireConnection,
  generation: number,
): Promise<void> {
  await findCoordinator(connection, 0, GROUP);
  const [open, timed, decided] = ["open", "timed", "decided"].map((kind) =>
    topicOf(kind, generation),
  );
  await untilState(connection, decided!, /^CompleteCommit$/);
  await untilState(connection, timed!, /^CompleteAbort$/);
  assert.equal(await transactionState(connection, open!), "Ongoing");
  assert.equal(await lastStableOffset(connection, { topic: open!, partition: 0 }), 0);
  await new TransactionalWriter(connection, open!).init(LONG_MS);
  for (const topic of [open!, timed!, decided!]) {
    for (const partition of [0, 1]) await untilStable(connection, { topic, partition });
    const isCommitted = topic === decided;
    const expected = isCommitted ? ["decided 0", "decided 1"] : [];
    assert.deepEqual(await committedValues(broker, topic), expected);
    const offset = await until(`the offset in ${topic}`, END_LIMIT_MS, () =>
      stableOffset(connection, GROUP, { topic, partition: 0 }),
    );
    assert.equal(offset, isCommitted ? generation + 10 : -1, topic);
  }
}

async function untilState(connection: WireConnection, id: string, state: RegExp): Promise<void> {
  await until(`${id} is in ${state.source}`, END_LIMIT_MS, async () =>
    state.test(await transactionState(connection, id)) ? true : undefined,
  );
}

/** Waits until the partition has a record, at least one marker, and no open transaction. */
async function untilStable(connection: WireConnection, at: PartitionName): Promise<void> {
  await until(`${at.topic}-${at.partition} is stable`, END_LIMIT_MS, async () => {
    const end = await offsetAt(connection, at, LATEST);
    return end >= 2 && (await lastStableOffset(connection, at)) === end ? true : undefined;
  });
}

async function committedValues(broker: RunningBroker, topic: string): Promise<string[]> {
  const args = `-b ${broker.bootstrap} -C -t ${topic} -o beginning -e -q`.split(" ");
  const values = await output("kcat", [...args, "-X", "isolation.level=read_committed"]);
  return values
    .split("\n")
    .filter((line) => line !== "")
    .toSorted();
}

function topicOf(kind: string, generation: number): string {
  return `${kind}-${generation}`;
}

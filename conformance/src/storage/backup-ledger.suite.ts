import assert from "node:assert/strict";
import * as fs from "node:fs";
import { Kafka } from "@naru/client";
import { startKafka } from "@naru/harness/apache-kafka/server";
import { startNaru } from "@naru/harness/brokers/naru";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { cliOutput } from "@naru/harness/cli-process";
import { apacheKafka } from "@naru/harness/prerequisites";
import { until } from "@naru/harness/waiting";
import { silentLogger } from "@naru/runtime";
import type { Suite } from "../runner/suite.ts";

const PARTITIONS = [0, 1, 2];
const KEY_COUNT = 10;
const PADDING = " ".repeat(100_000);
const group = { groupId: "readers", generationId: -1, memberId: "", groupInstanceId: null };
const settings = {
  "log.cleaner.backoff.ms": "100",
  "log.retention.check.interval.ms": "200",
  "log.segment.delete.delay.ms": "0",
  "naru.background.write.min.bytes": "50000",
  "offsets.topic.num.partitions": "1",
  "offsets.topic.replication.factor": "1",
  "transaction.state.log.num.partitions": "1",
  "transaction.state.log.replication.factor": "1",
  "transaction.state.log.min.isr": "1",
};
/** Postpones retention, which would otherwise delete segments of `events` while they are read. */
const restoredSettings = {
  ...settings,
  "log.initial.task.delay.ms": "86400000",
  "log.retention.check.interval.ms": "86400000",
};
const topics = {
  ledger: { "segment.ms": "2000" },
  state: { "cleanup.policy": "compact", "segment.ms": "100", "min.cleanable.dirty.ratio": "0" },
  events: { "segment.bytes": "1048576", "retention.bytes": "4194304" },
};

/** The last number that each writer has had acknowledged. */
interface Progress {
  transaction: number;
  event: number;
  topic: number;
}

/**
 * Backs up a broker under load, and compares each restore with the acknowledged writes. With
 * `--all`, it takes fifty backups, and opens another with Apache Kafka.
 */
export const backupLedger: Suite = {
  name: "backup-ledger",
  about: "backups under transactions, compaction, retention and topic deletion restore exactly",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 1_800_000,
  async run({ check, directory, isLong }) {
    await using source = await startNaru({ directory: `${directory}/source`, settings });
    await using load = await Load.start(source);
    const archive = `${directory}/naru.tar`;
    const restored = `${directory}/restored`;

    const backUpAndRestore = async (start: typeof startNaru): Promise<void> => {
      const before = { ...load.progress };
      await cliOutput(["backup", archive, "--data-dir", source.directory]);
      const after = { ...load.progress };

      fs.rmSync(restored, { recursive: true, force: true });
      await cliOutput(["restore", archive, "--check"]);
      await cliOutput(["restore", archive, "--data-dir", restored]);
      await using broker = await start({ directory: restored, settings: restoredSettings });
      await verify(broker, before, after);
      if (start === startNaru) assert.doesNotMatch(broker.output(), /ERROR/);
    };

    for (let round = 1; round <= (isLong ? 50 : 3); round += 1)
      await check(`backup ${round} restores one instant`, () => backUpAndRestore(startNaru));
    if (isLong)
      await check("Apache Kafka opens a restored directory", () => backUpAndRestore(startKafka));

    await check("the broker compacted, deleted segments and logged no failure", () => {
      assert.match(source.output(), /Retention removed/);
      assert.match(source.output(), /state-0: (compacted|cleaned)/i);
      assert.doesNotMatch(source.output(), /(ERROR|WARN.*backup).*/);
    });
  },
};

/**
 * Transaction N writes N to each partition of `ledger`, to a key of `state`, and as a group's
 * offset. Every fifth one aborts. Two other writers fill `events`, and replace a scratch topic.
 */
class Load implements AsyncDisposable {
  readonly progress: Progress = { transaction: 0, event: 0, topic: 0 };
  readonly #kafka: Kafka;
  readonly #loops: Promise<void>[] = [];
  #isStopped = false;

  private constructor(kafka: Kafka) {
    this.#kafka = kafka;
  }

  static async start(broker: RunningBroker): Promise<Load> {
    const load = new Load(connect(broker));
    for (const [name, configs] of Object.entries(topics)) {
      const numPartitions = name === "ledger" ? PARTITIONS.length : 1;
      await load.#kafka.admin().createTopic({ name, numPartitions, configs });
    }

    load.#startWriters();
    await until("load", 60_000, () => Math.min(...Object.values(load.progress)) > 10 || undefined);
    return load;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isStopped = true;
    await Promise.allSettled(this.#loops);
    await this.#kafka.close();
    await Promise.all(this.#loops);
  }

  #startWriters(): void {
    const admin = this.#kafka.admin();
    const producer = this.#kafka.producer({ compressionType: "none" });
    const transactional = this.#kafka.producer({ transactionalId: "ledger" });

    this.#repeat("transaction", async (number) => {
      const value = String(number);
      const transaction = await transactional.beginTransaction();
      await Promise.all([
        ...PARTITIONS.map((partition) => transaction.send({ topic: "ledger", partition, value })),
        transaction.send({ topic: "state", key: String(number % KEY_COUNT), value }),
      ]);
      await transaction.sendOffsets([{ topic: "ledger", partition: 0, offset: number }], group);
      await (isCommitted(number) ? transaction.commit() : transaction.abort());
    });
    this.#repeat("event", (number) => producer.send({ topic: "events", value: number + PADDING }));
    this.#repeat("topic", async (number) => {
      await admin.createTopic({ name: `scratch${number}` });
      await producer.send({ topic: `scratch${number}`, value: String(number) });
      if (number > 1) await admin.deleteTopic(`scratch${number - 1}`);
    });
  }

  #repeat(writer: keyof Progress, write: (number: number) => Promise<unknown>): void {
    const loop = async (): Promise<void> => {
      while (!this.#isStopped) {
        await write(this.progress[writer] + 1);
        this.progress[writer] += 1;
      }
    };
    const running = loop();
    // The disposal reports a failure.
    running.catch(() => {});
    this.#loops.push(running);
  }
}

async function verify(broker: RunningBroker, before: Progress, after: Progress): Promise<void> {
  await using kafka = connect(broker);
  const admin = kafka.admin();
  const assertBetween = (writer: keyof Progress, last: number): void =>
    assert.ok(before[writer] <= last && last <= after[writer] + 1, `${writer} ${last}`);

  // A new producer ends the transaction that was open at the instant of the backup.
  await (await kafka.producer({ transactionalId: "ledger" }).beginTransaction()).abort();
  const [offset] = await admin.listConsumerGroupOffsets("readers", { requireStable: true });
  const last = offset!.offset;
  const lastCommit = before.transaction - (isCommitted(before.transaction) ? 0 : 1);
  assert.ok(lastCommit <= last && last <= after.transaction + 1, `transaction ${last}`);

  const committed = range(1, last).filter(isCommitted);
  assert.deepEqual(
    await numbersOf(kafka, "ledger"),
    PARTITIONS.map(() => committed),
  );
  const [state] = await numbersOf(kafka, "state");
  assert.deepEqual(latestByKey(state!), latestByKey(committed));

  const [events] = await numbersOf(kafka, "events");
  assertBetween("event", events!.at(-1)!);
  assert.deepEqual(events, range(events![0]!, events!.at(-1)!));

  const names = (await admin.listTopics()).map(({ name }) => name);
  const scratch = names.flatMap((name) => /^scratch(\d+)$/.exec(name)?.[1] ?? []).map(Number);
  const oldest = Math.min(...scratch);
  assertBetween("topic", oldest);
  assert.ok(Math.max(...scratch) <= oldest + 1, names.join());
  assert.deepEqual(await numbersOf(kafka, `scratch${oldest}`), [[oldest]]);
}

/** Returns the committed values of each partition. */
async function numbersOf(kafka: Kafka, topic: string): Promise<number[][]> {
  await using consumer = kafka.consumer({
    topics: [topic],
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
  });
  const numbers: number[][] = [];
  for await (const { partition, value } of consumer.records({ until: "end" }))
    (numbers[partition] ??= []).push(Number(String(value)));
  return numbers;
}

function connect({ bootstrap }: RunningBroker): Kafka {
  return new Kafka({ bootstrapServers: bootstrap, logger: silentLogger });
}

function isCommitted(transaction: number): boolean {
  return transaction % 5 !== 0;
}

function latestByKey(numbers: readonly number[]): Map<number, number> {
  return new Map(numbers.map((number) => [number % KEY_COUNT, number]));
}

function range(first: number, last: number): number[] {
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}

import assert from "node:assert/strict";
import { Kafka, type Producer, type TransactionError } from "@naru/client";
import type { ClientScenario } from "./scenario.ts";

/**
 * Returns scenarios that check the visibility of transactional records and offsets at a feature
 * level.
 */
export function transactionScenarios(level: 0 | 1 | 2): ClientScenario[] {
  const levelLabel = `transaction.version ${level}`;
  // Brokers without the `transaction.version` feature behave as level 0.
  const since = level === 0 ? {} : ({ since: "4.0" } as const);
  return [
    {
      ...since,
      name: `${levelLabel} can be set`,
      run: (bootstrapServers) => setLevel(bootstrapServers, level),
    },
    ...scenarios.map(({ name, run }, index) => ({
      ...since,
      name: `${name}, with ${levelLabel}`,
      run: async (bootstrapServers: string) => {
        await using kafka = new Kafka({ bootstrapServers });
        await run(kafka, `transaction-${level}-${index}`);
      },
    })),
  ];
}

interface TransactionScenario {
  readonly name: string;
  /** `name` is the scenario's topic name, transactional id and group id. */
  readonly run: (kafka: Kafka, name: string) => Promise<void>;
}

const scenarios: readonly TransactionScenario[] = [
  {
    name: "a committed transaction is visible, and an aborted one never is",
    async run(kafka, name) {
      const producer = kafka.producer({ transactionalId: name });
      const write = async (value: string): Promise<void> => {
        await using tx = await producer.beginTransaction();
        await tx.send({ topic: name, value });
        if (value !== "left") await (value === "taken back" ? tx.abort() : tx.commit());
      };
      for (const value of ["first", "taken back", "left", "second"]) await write(value);
      assert.deepEqual(await committedValues(kafka, name), ["first", "second"]);
    },
  },
  {
    name: "transaction returns its callback's result, and rethrows its error",
    async run(kafka, name) {
      const producer = kafka.producer({ transactionalId: name });
      const returned = await producer.transaction((tx) => {
        void tx.send([1, 2, 3].map((value) => ({ topic: name, value: `${value}` })));
        return "done";
      });
      assert.equal(returned, "done");
      const failing = producer.transaction(async (tx) => {
        await tx.send({ topic: name, value: "4" });
        throw new RangeError("no such invoice");
      });
      await assert.rejects(failing, { name: "RangeError", message: "no such invoice" });
      assert.deepEqual((await committedValues(kafka, name)).toSorted(), ["1", "2", "3"]);
    },
  },
  {
    name: "a failed send that is not awaited fails the commit, and the next transaction works",
    async run(kafka, name) {
      const topic = { name, numPartitions: 1, configs: { "max.message.bytes": "1000" } };
      await kafka.admin().createTopic(topic);
      const producer = kafka.producer({ transactionalId: name });
      const failing = producer.transaction((tx) => {
        void tx.send({ topic: name, value: "fits" });
        void tx.send({ topic: name, value: "x".repeat(2_000) });
      });
      await assert.rejects(failing, (error: TransactionError) => {
        assert.deepEqual([error.code, error.abortable], ["MESSAGE_TOO_LARGE", true]);
        return true;
      });
      for (const value of ["a", "b"]) await writeOne(producer, name, value);
      assert.deepEqual(await committedValues(kafka, name), ["a", "b"]);
    },
  },
  {
    name: "a newer producer with the same transactional id fences the older one",
    async run(kafka, name) {
      const older = kafka.producer({ transactionalId: name });
      const tx = await older.beginTransaction();
      await tx.send({ topic: name, value: "older" });
      await writeOne(kafka.producer({ transactionalId: name }), name, "newer");
      await assert.rejects(tx.commit(), { code: "PRODUCER_FENCED", fatal: true });
      await assert.rejects(older.beginTransaction(), { code: "PRODUCER_FENCED", fatal: true });
      assert.deepEqual(await committedValues(kafka, name), ["newer"]);
    },
  },
  {
    name: "offsets are committed with the transaction, and rejected from a non-member",
    async run(kafka, name) {
      await kafka.admin().createTopic({ name, numPartitions: 1 });
      const producer = kafka.producer({ transactionalId: name });
      const group = { groupId: name, memberId: "", generationId: -1, groupInstanceId: null };
      const offsets = [{ topic: name, partition: 0, offset: 7, metadata: "m" }];
      await producer.transaction((tx) => tx.sendOffsets(offsets, group));
      const aborted = await producer.beginTransaction();
      await aborted.sendOffsets([{ ...offsets[0]!, offset: 9 }], group);
      await aborted.abort();
      const unknownMember = { ...group, memberId: "stranger", generationId: 4 };
      const rejectedCommit = producer.transaction((tx) => tx.sendOffsets(offsets, unknownMember));
      await assert.rejects(rejectedCommit, { abortable: true });
      const [found] = await kafka.admin().listConsumerGroupOffsets(name);
      assert.equal(found?.offset, 7);
    },
  },
];

async function setLevel(bootstrapServers: string, level: number): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers });
  const name = "transaction.version";
  const { features } = await kafka.admin().describeFeatures();
  const found = features.find((feature) => feature.name === name)?.finalizedLevel ?? 0;
  if (found === level) return;
  const type = level > found ? "upgrade" : "safe-downgrade";
  await kafka.admin().updateFeatures([{ name, level, type }]);
}

function writeOne(producer: Producer, topic: string, value: string): Promise<unknown> {
  return producer.transaction((tx) => tx.send({ topic, value }));
}

/** Returns the committed values of a single-partition topic, by reading up to a sentinel record. */
async function committedValues(kafka: Kafka, topic: string): Promise<string[]> {
  await kafka.producer().send({ topic, value: SENTINEL });
  await using consumer = kafka.consumer({
    topics: [topic],
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
  });
  const values: string[] = [];
  for await (const record of consumer) {
    if (String(record.value) === SENTINEL) break;
    values.push(String(record.value));
  }
  return values;
}

const SENTINEL = "the end";

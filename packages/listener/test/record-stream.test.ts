import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { sample } from "@naru/harness/test-size";
import { RecordStream, type OpenRecord } from "@naru/listener";

const options = { groupId: "g", consumer: { autoOffsetReset: "earliest" } } as const;
const broker = { config: { "offsets.topic.num.partitions": 1 } };
/** Fits 200 of the records below, at 400 bytes above their size. */
const maxBufferedBytes = 200 * 1_405;

const recordsOn = (partitionCount: number, length: number) =>
  Array.from({ length }, (_, at) => ({
    topic: "t",
    partition: at % partitionCount,
    value: Buffer.alloc(1_000),
  }));

for (const end of ["close", Symbol.asyncDispose] as const) {
  test(`an unacknowledged record is not committed before or by ${String(end)}`, () =>
    withSimulatedBroker(
      1,
      async (sim, kafka) => {
        const committed = async () =>
          (await kafka.admin().listConsumerGroupOffsets("g"))[0]!.offset;
        await kafka.producer().send(recordsOn(1, 6));
        const stream = new RecordStream(kafka, "t", options);
        stream.on("data", ({ record, done }: OpenRecord) => {
          if (record.offset !== 1) done();
          if (record.offset === 2) stream.pause();
        });
        await sim.clock.after(10_000);
        assert.equal(await committed(), 1);

        await stream[end]();
        const redelivered: number[] = [];
        new RecordStream(kafka, "t", options).on("data", ({ record }: OpenRecord) =>
          redelivered.push(record.offset),
        );
        await sim.clock.after(10_000);
        assert.deepEqual(redelivered, [1, 3, 4, 5]);
      },
      broker,
    ));
}

for (const partitionCount of sample([3, 1, 30])) {
  for (const writtenCount of [200, 10]) {
    test(`a sink that waits for all records that fit, and writes ${writtenCount}, reads ${partitionCount} partitions`, () =>
      withSimulatedBroker(
        partitionCount,
        async (sim, kafka) => {
          await kafka.producer().send(recordsOn(partitionCount, 800));
          const open: OpenRecord[] = [];
          let readCount = 0;

          const stream = new RecordStream(kafka, "t", {
            ...options,
            maxBufferedBytes,
            maxOpenRecords: 200,
          });
          stream.on("data", (each: OpenRecord) => {
            readCount += 1;
            if (open.push(each) === 200)
              for (const { done } of open.splice(0, writtenCount)) done();
          });
          await sim.clock.after(20_000);

          assert.equal(readCount, 800);
        },
        broker,
      ));
  }
}

test("a stream stops at maxBufferedBytes, and its warning names that option", (context) =>
  withSimulatedBroker(
    1,
    async (sim, kafka) => {
      const warn = context.mock.method(kafka.logger, "warn");
      await kafka.producer().send(recordsOn(1, 300));
      let readCount = 0;

      const stream = new RecordStream(kafka, "t", {
        ...options,
        maxBufferedBytes,
        maxOpenRecords: 300,
        stuckAfterMs: 5_000,
      });
      stream.on("data", () => (readCount += 1));
      await sim.clock.after(10_000);

      assert.equal(readCount, 201);
      assert.match(warn.mock.calls[0]!.arguments[0], /fill maxBufferedBytes/);
    },
    broker,
  ));

test("a partition whose open records fill maxBufferedBytes does not stop another", () =>
  withSimulatedBroker(
    2,
    async (sim, kafka) => {
      const producer = kafka.producer({ batchSize: 16_384 });
      await producer.send(recordsOn(1, 600));
      const readCounts = [0, 0];
      const batch: OpenRecord[] = [];

      const stream = new RecordStream(kafka, "t", {
        ...options,
        maxBufferedBytes,
        maxOpenRecords: 500,
      });
      stream.on("data", (open: OpenRecord) => {
        readCounts[open.record.partition]! += 1;
        if (open.record.partition === 1 && batch.push(open) === 25)
          for (const { done } of batch.splice(0)) done();
      });
      await sim.clock.after(5_000);
      await producer.send(recordsOn(1, 100).map((record) => ({ ...record, partition: 1 })));
      await sim.clock.after(3_000);

      assert.deepEqual(readCounts, [201, 100]);
    },
    broker,
  ));

test("a stream keeps the unread records of its remaining partition in a rebalance", () =>
  withSimulatedBroker(
    2,
    async (sim, kafka) => {
      await kafka.producer().send(recordsOn(2, 60));
      const consumer = { ...options.consumer, partitionAssignmentStrategy: "cooperative-sticky" };
      const delivered: string[] = [];
      const open = () => new RecordStream(kafka, "t", { ...options, consumer });
      const write = ({ record, done }: OpenRecord): void => {
        if (!record.signal.aborted) delivered.push(`${record.partition}-${record.offset}`);
        done();
      };

      const first = open();
      first.read(0);
      await sim.clock.after(5_000);
      open().on("data", write);
      await sim.clock.after(20_000);
      first.on("data", write);
      await sim.clock.after(1_000);

      assert.deepEqual([delivered.length, new Set(delivered).size], [60, 60]);
    },
    broker,
  ));

test("the open records of a lost partition cause no stuck warning", (context) =>
  withSimulatedBroker(
    1,
    async (sim, kafka) => {
      const warn = context.mock.method(kafka.logger, "warn");
      await kafka.producer().send(recordsOn(1, 1));
      const opened: OpenRecord[] = [];
      new RecordStream(kafka, "t", options).on("data", (open: OpenRecord) => opened.push(open));
      await sim.clock.after(5_000);
      await kafka.admin().deleteTopic("t");
      await kafka.admin().createTopic({ name: "t" });
      await sim.clock.after(70_000);

      assert.equal(opened[0]!.record.signal.aborted, true);
      assert.doesNotMatch(
        warn.mock.calls.map((call) => call.arguments[0]).join("\n"),
        /RecordStream/,
      );
    },
    broker,
  ));

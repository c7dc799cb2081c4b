// Goal: a consumer works with adapters that read ahead of the application, such as Node's streams.
import assert from "node:assert/strict";
import { Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { test } from "node:test";
import type { ConsumerRecord } from "@naru/client";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";

const options = { groupId: "g", topics: ["t"], enableAutoCommit: true } as const;

test("return() ends a pending read of an idle topic", () =>
  withSimulatedBroker(1, async ({ clock }, kafka) => {
    const records = kafka.consumer(options).records();
    const pending = records.next();
    await clock.after(10_000);

    await records.return!();
    assert.equal((await Promise.race([pending, clock.after(1)]))?.done, true);
  }));

test("with manual commits, the records in the buffer of a failed sink are redelivered", () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    await kafka.producer().send(Array.from({ length: 50 }, () => ({ topic: "t", value: "v" })));
    const consumer = kafka.consumer({ ...options, enableAutoCommit: false });
    const save = async (record: ConsumerRecord<"t">) => {
      if (record.offset === 5) throw new Error("the database is down");
      await consumer.commit(record);
    };
    const sink = new Writable({
      objectMode: true,
      write: (record, _encoding, done) => void save(record).then(() => done(), done),
    });

    await assert.rejects(pipeline(consumer, sink), /database is down/);
    await consumer.close();

    assert.equal((await kafka.consumer(options).records().next()).value.offset, 5);
  }));

for (const kind of ["records", "batches"] as const) {
  test(`a commit of earlier ${kind} excludes later ones, and moves back only after a seek`, () =>
    withSimulatedBroker(1, async (_sim, kafka) => {
      await kafka.producer().send(Array.from({ length: 9 }, () => ({ topic: "t", value: "v" })));
      const consumer = kafka.consumer({ ...options, enableAutoCommit: false, maxPollRecords: 1 });
      const readAll = async () => {
        const items = [];
        for await (const item of consumer[kind]({ until: "end" })) items.push(item);
        return items;
      };
      const committed = async () => (await kafka.admin().listConsumerGroupOffsets("g"))[0]?.offset;

      const items = await readAll();
      await Promise.all([consumer.commit(items[4]), consumer.commit(items[2])]);
      assert.equal(await committed(), 5);

      consumer.seek(items[0]!);
      await consumer.commit((await readAll())[1]);
      assert.equal(await committed(), 2);

      await consumer.commit();
      await consumer.commit(items[3]);
      assert.equal(await committed(), 9);
    }));
}

test("a commit of the last delivered record includes the transaction marker after it", () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    const transaction = await kafka.producer({ transactionalId: "tx" }).beginTransaction();
    await transaction.send({ topic: "t", value: "v" });
    await transaction.commit();
    const consumer = kafka.consumer({ ...options, enableAutoCommit: false });

    const queue = [];
    for await (const record of consumer.records({ until: "end" })) queue.push(record);
    await consumer.commit(queue[0]);

    assert.equal((await kafka.admin().listConsumerGroupOffsets("g"))[0]?.offset, 2);
  }));

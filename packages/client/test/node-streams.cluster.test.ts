// Goal: a consumer works with adapters that read ahead of the application, such as Node's streams.
import assert from "node:assert/strict";
import { Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { test } from "node:test";
import { besideBroker } from "@naru/harness/simulation/simulated-broker";

const options = { groupId: "g", topics: ["t"], autoOffsetReset: "earliest" } as const;

test("return() ends a pending read of an idle topic", () =>
  besideBroker(1, async ({ clock }, kafka) => {
    const records = kafka.consumer(options).records();
    const pending = records.next();
    await clock.after(10_000);

    await records.return!();
    assert.equal((await Promise.race([pending, clock.after(1)]))?.done, true);
  }));

test("with manual commits, the records in the buffer of a failed sink are redelivered", () =>
  besideBroker(1, async (_sim, kafka) => {
    await kafka.producer().send(Array.from({ length: 50 }, () => ({ topic: "t", value: "v" })));
    const consumer = kafka.consumer({ ...options, enableAutoCommit: false });
    const sink = new Writable({
      objectMode: true,
      write(record, _encoding, done) {
        if (record.offset === 5) done(new Error("the database is down"));
        else consumer.commit(record).then(() => done(), done);
      },
    });

    await assert.rejects(pipeline(consumer, sink), /database is down/);
    await consumer.close();

    assert.equal((await kafka.consumer(options).records().next()).value.offset, 5);
  }));

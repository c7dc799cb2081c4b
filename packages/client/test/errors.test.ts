import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker, BROKER } from "@naru/harness/simulation/simulated-broker";

const where = { topic: "t", partition: 0, broker: `${BROKER}:9092` };

test("the error for a rejected record names its topic, partition and broker", async () => {
  await withSimulatedBroker(1, async (_, kafka) => {
    const record = { topic: "t", value: Buffer.alloc(1_100_000) };
    const options = { maxRequestSize: 2_000_000 };
    const expected = { code: "MESSAGE_TOO_LARGE", fatal: false, ...where };
    await assert.rejects(kafka.producer(options).send(record), expected);
    const producer = kafka.producer({ ...options, transactionalId: "x" });
    await assert.rejects(
      producer.transaction((tx) => tx.send(record)),
      expected,
    );
  });
});

test("the error of a record that timed out names its topic, partition and broker", async () => {
  await withSimulatedBroker(1, async (sim, kafka) => {
    const producer = kafka.producer();
    await producer.send({ topic: "t", value: "a" });
    sim.links.partition(["client"], [BROKER]);
    const expected = { code: "TIMED_OUT", retriable: true, abortable: false, fatal: false };
    await assert.rejects(producer.send({ topic: "t", value: "b" }), { ...expected, ...where });
  });
});

test("invalid calls fail with an error that says what to do instead", async () => {
  await withSimulatedBroker(1, async (_, kafka) => {
    assert.throws(() => kafka.consumer({ topics: "t" as never }), /expected a list/);
    const consumer = kafka.consumer({ topics: ["t"], autoOffsetReset: "none" });
    assert.deepEqual(consumer.subscription(), ["t"]);
    await assert.rejects(consumer.poll(), { topic: "t", partition: 0 });
    for (const offset of [-1, 0.5, "7" as never]) {
      assert.throws(() => consumer.seek({ ...where, offset }), /expected a non-negative integer/);
    }
    await consumer.unsubscribe();
    assert.deepEqual(consumer.subscription(), []);
    const producer = kafka.producer({ transactionalId: "x" });
    await assert.rejects(
      producer.sendAll([{ topic: "t", value: "a" }]),
      /Begin a transaction and call its `send`/,
    );
  });
});

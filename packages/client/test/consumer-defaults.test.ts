import assert from "node:assert/strict";
import { test } from "node:test";
import type { ConsumerOptions, Kafka } from "@naru/client";
import { clientOn, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { silentLogger } from "@naru/runtime";

const group = { groupId: "g", topics: ["t"] };
const first = { topic: "t", partition: 0 };

async function valuesOf(kafka: Kafka, options: ConsumerOptions): Promise<string> {
  await using consumer = kafka.consumer(options);
  let values = "";
  await consumer.forEach(({ value }) => (values += String(value)), { until: "end" });
  return values;
}

test("a new group reads existing records, but no aborted or open transaction", () =>
  withSimulatedBroker(1, async (_, kafka) => {
    const producer = kafka.producer({ transactionalId: "p" });
    const aborted = await producer.beginTransaction();
    await aborted.send({ ...first, value: "x" });
    await aborted.abort();
    await kafka.producer().send({ ...first, value: "a" });
    await (await producer.beginTransaction()).send({ ...first, value: "y" });
    assert.equal(await valuesOf(kafka, group), "a");

    const consumer = kafka.consumer({ topics: ["t"] });
    for (let poll = 0; poll < 2; poll += 1) await consumer.poll();
    assert.equal(consumer.metrics()["records-lag-max"], 0);
  }));

for (const [end, expected] of [
  ["commit", "axb"],
  ["abort", "ab"],
] as const) {
  test(`reading to the end waits for the ${end} of a transaction that hides a record`, () =>
    withSimulatedBroker(1, async (sim, kafka) => {
      await kafka.producer().send({ ...first, value: "a" });
      const open = await kafka.producer({ transactionalId: "p" }).beginTransaction();
      await open.send({ ...first, value: "x" });
      await kafka.producer().send({ ...first, value: "b" });
      const stable = kafka.consumer({ topics: ["t"] }).records({ until: "stable" });
      assert.deepEqual(await Array.fromAsync(stable, ({ value }) => String(value)), ["a"]);

      const warnings: string[] = [];
      const logger = { ...silentLogger, warn: (line: string) => void warnings.push(line) };
      const isolation = end === "commit" ? {} : { isolationLevel: "read_committed" as const };
      const values = valuesOf(clientOn(sim.node("app"), logger), { topics: ["t"], ...isolation });
      await sim.clock.after(15_000);
      await kafka.producer().send({ ...first, value: "c" });
      await open[end]();

      assert.equal(await values, expected);
      assert.deepEqual(warnings, ["consumer: waiting for an open transaction to end in t-0."]);
    }));
}

test("a buffer can be reused after send, also while the record waits for metadata", () =>
  withSimulatedBroker(1, async (_, kafka) => {
    const producer = kafka.producer();
    const bytes = Buffer.alloc(1);
    const sends = ["a", "b", "b", "c"].map((letter) => {
      bytes.write(letter);
      return producer.send({ ...first, key: bytes, value: bytes, headers: { id: bytes } });
    });
    await Promise.all(sends);

    const records = await Array.fromAsync(
      kafka.consumer({ topics: ["t"] }).records({ until: "end" }),
    );
    assert.deepEqual(
      records.map(({ key, value, headers }) => [key, value, headers.get("id")].join("")),
      ["aaa", "bbb", "bbb", "ccc"],
    );
  }));

test("the default logs once that it starts on existing records, and otherwise nothing", () =>
  withSimulatedBroker(2, async (sim, kafka) => {
    await kafka.admin().createTopic({ name: "empty" });
    await kafka.producer().send([0, 1].map((partition) => ({ topic: "t", partition, value: "" })));
    const linesOf = async (options: ConsumerOptions, { seeks = false } = {}): Promise<string[]> => {
      const lines: string[] = [];
      const log = (line: string): void => void lines.push(line);
      await using app = clientOn(sim.node("app"), { ...silentLogger, info: log, warn: log });
      const consumer = app.consumer({
        ...options,
        onPartitionsAssigned(partitions): void {
          if (seeks) for (const each of partitions) consumer.seek({ ...each, offset: 0 });
        },
      });
      sim.clock.schedule(8_000, () => consumer.stop());
      await consumer.forEach(() => {});
      return lines.filter((line) => line.includes("existing records"));
    };

    const [line, ...others] = await linesOf(group);
    assert.match(line!, /t-0 and 1 more, because group g has no committed offset.*"latest"/);
    assert.deepEqual(others, []);
    assert.match((await linesOf({ topics: ["t"] })).join(), /has no group/);

    assert.deepEqual(await linesOf(group), [], "the group has committed offsets");
    assert.deepEqual(await linesOf({ topics: ["t"], autoOffsetReset: "earliest" }), []);
    assert.deepEqual(await linesOf({ topics: ["empty"] }), []);
    assert.deepEqual(await linesOf({ topics: ["t"] }, { seeks: true }), []);
  }));

test("a spread copy of a batch's record is sent with its key and headers", () =>
  withSimulatedBroker(1, async (_, kafka) => {
    const producer = kafka.producer();
    await producer.send({ topic: "t", key: "k", value: "a", headers: { trace: "1" } });
    await kafka.consumer({ topics: ["t"] }).forEachBatch(
      ({ records: [record] }) =>
        producer.send([
          { ...record!, topic: "out", value: "b" },
          { ...record!, topic: "out", key: null, headers: {} },
        ]),
      { until: "end" },
    );

    const copies = await Array.fromAsync(
      kafka.consumer({ topics: ["out"] }).records({ until: "end" }),
    );
    assert.deepEqual(
      copies.map(({ key, value, headers }) => [key, value, headers.get("trace")].join()),
      ["k,b,1", ",a,"],
    );
  }));

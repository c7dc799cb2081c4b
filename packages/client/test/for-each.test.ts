// Goal: forEach commits or accepts exactly the records whose handler has finished, and an iterator
// never commits unless the application has chosen that.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Kafka } from "@naru/client";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";

const group = { groupId: "g", topics: ["t"] };

async function seed(kafka: Kafka): Promise<void> {
  await kafka
    .producer()
    .send(["a", "b", "c", "d"].map((value) => ({ topic: "t", partition: 0, value })));
}

async function committed(kafka: Kafka): Promise<number> {
  const offsets = await kafka.admin().listConsumerGroupOffsets("g");
  return offsets.find(({ partition }) => partition === 0)?.offset ?? 0;
}

test("a running or failed handler's record is not committed, and is redelivered", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    await seed(kafka);
    const consumer = kafka.consumer(group);

    const failed = consumer.forEach(async ({ offset }) => {
      if (offset < 2) return;
      await sim.clock.after(12_000);
      assert.equal(await committed(kafka), 2);
      throw new Error("the database is down");
    });
    await assert.rejects(failed, /the database is down/);

    const values: string[] = [];
    await consumer.forEach(({ value }) => values.push(String(value)), { until: "end" });
    await consumer.close();
    assert.deepEqual([values, await committed(kafka)], [["c", "d"], 4]);
  }));

test("forEachBatch commits a batch only as a whole, and nothing without auto-commit", () =>
  withSimulatedBroker(1, async (_, kafka) => {
    await seed(kafka);
    for (const enableAutoCommit of [false, undefined]) {
      const consumer = kafka.consumer({ ...group, maxPollRecords: 3, enableAutoCommit });
      const failed = consumer.forEachBatch(({ records }) => assert.equal(records.length, 3));
      await assert.rejects(failed, { name: "AssertionError" });
      await consumer.close();
      assert.equal(await committed(kafka), enableAutoCommit === false ? 0 : 3);
    }
  }));

for (const ending of ["close", "stop", "abort", "rebalance"] as const) {
  test(`${ending} waits for the handler, whose record is committed`, () =>
    withSimulatedBroker(1, async (sim, kafka) => {
      await seed(kafka);
      const consumer = kafka.consumer(group);
      const [controller, started] = [new AbortController(), Promise.withResolvers<void>()];
      const values: string[] = [];
      const running = consumer.forEach(async ({ value }) => {
        started.resolve();
        await sim.clock.after(10_000);
        values.push(String(value));
      }, controller);

      await started.promise;
      if (ending === "stop") consumer.stop();
      else if (ending === "abort") controller.abort();
      else if (ending === "close") await consumer.close();
      else {
        consumer.enforceRebalance();
        await sim.clock.after(11_000);
        assert.equal(await committed(kafka), 1);
        consumer.stop();
      }

      await running;
      await consumer.close();
      assert.equal(await committed(kafka), values.length);
      if (ending !== "rebalance") assert.deepEqual(values, ["a"]);
    }));
}

test("a record that its handler seeks to is not committed", () =>
  withSimulatedBroker(1, async (_, kafka) => {
    await seed(kafka);
    const consumer = kafka.consumer(group);
    await consumer.forEach((record) => {
      if (record.offset < 1) return;
      consumer.seek(record);
      consumer.pause(record);
      consumer.stop();
    });
    await consumer.close();
    assert.equal(await committed(kafka), 1);
  }));

test("iteration needs a choice of how to commit or accept, unless there is no group", () =>
  withSimulatedBroker(1, async (_, kafka) => {
    for (const [consumer, option] of [
      [kafka.consumer(group), /forEach.*RecordStream.*enableAutoCommit: true/],
      [kafka.shareConsumer(group), /forEach.*shareAcknowledgementMode: "implicit"/],
    ] as const) {
      assert.throws(() => consumer.records(), option);
      assert.throws(() => consumer.batches(), option);
      assert.throws(() => consumer[Symbol.asyncIterator](), option);
      await assert.rejects(consumer.forEach(undefined as never), /expected a function/);
    }

    kafka.consumer({ topics: ["t"] }).records();
    for (const enableAutoCommit of [true, false])
      kafka.consumer({ ...group, enableAutoCommit }).records();
    await kafka.shareConsumer({ ...group, shareAcknowledgementMode: "implicit" }).records()
      .return!();
  }));

test("a share consumer accepts finished records, and releases the one whose handler throws", () =>
  withSimulatedBroker(1, async (_, kafka) => {
    await seed(kafka);
    const set = { "share.auto.offset.reset": "earliest" };
    await kafka.admin().incrementalAlterConfigs([{ type: "group", name: "g", set }]);

    const first = kafka.shareConsumer(group);
    await assert.rejects(first.forEach(({ offset }) => assert.ok(offset < 2)));
    await first.close();

    const second = kafka.shareConsumer(group);
    const values: string[] = [];
    await second.forEachBatch(({ records }) => {
      if (values.push(...records.map(({ value }) => String(value))) >= 2) second.stop();
    });
    await second.close();
    assert.deepEqual(values.toSorted(), ["c", "d"]);
  }));

// A record listener whose memory cannot hold one producer batch of every partition.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Consumer, Kafka } from "@naru/client";
import { besideBroker } from "@naru/harness/simulation/simulated-broker";
import { slow } from "@naru/harness/test-size";
import { KafkaListeners } from "@naru/listener";

const [PARTITIONS, RECORDS, VALUE_BYTES] = [30, 20, 4_000];
const QUIET = PARTITIONS;

async function catchUp(kafka: Kafka, { concurrency = 1, handlerMs = 0, fetchMaxBytes = 375_000 }) {
  const value = "x".repeat(VALUE_BYTES);
  const record = (_: unknown, at: number) => ({ topic: "t", partition: at % PARTITIONS, value });
  await kafka
    .producer({ batchSize: 100_000 })
    .send(Array.from({ length: PARTITIONS * RECORDS }, record));

  const created = test.mock.method(kafka, "consumer");
  const started: number[] = [];
  const consumer = { autoOffsetReset: "earliest", fetchMaxBytes } as const;
  const options = { groupId: "g", concurrency, maxBufferedBytes: 1_000_000, consumer };
  await new KafkaListeners(kafka)
    .listen("t", options, (_, { partition }) => {
      started.push(partition);
      return kafka.runtime.clock.after(handlerMs);
    })
    .start();

  const metrics = () => (created.mock.calls.at(-1)!.result as Consumer).metrics();
  const downloadRatio = () =>
    metrics()["bytes-consumed-total"] / (PARTITIONS * RECORDS * VALUE_BYTES);
  return { started, downloadRatio };
}

test("a backlog is downloaded once while the handlers are busy", slow, () =>
  besideBroker(PARTITIONS, async (sim, kafka) => {
    const { started, downloadRatio } = await catchUp(kafka, { concurrency: 4, handlerMs: 300 });
    await sim.clock.after(50_000);

    assert.equal(started.length, PARTITIONS * RECORDS);
    assert.ok(downloadRatio() > 1 && downloadRatio() < 1.2, `${downloadRatio()}`);
  }),
);

test("no handler is idle while a partition waits for memory", () =>
  besideBroker(PARTITIONS, async (sim, kafka) => {
    const { started } = await catchUp(kafka, { concurrency: PARTITIONS, handlerMs: 5_000 });
    await sim.clock.after(2_000);

    assert.equal(started.length, PARTITIONS);
  }));

test(
  "a caught-up partition does not wait for memory, and others wait for at most a minute",
  slow,
  () =>
    besideBroker(PARTITIONS + 1, async (sim, kafka) => {
      const { started } = await catchUp(kafka, { handlerMs: 500 });
      await sim.clock.after(20_000);
      await kafka.producer().send({ topic: "t", partition: QUIET, value: "urgent" });

      await sim.clock.after(16_000);
      assert.ok(started.includes(QUIET));

      await sim.clock.after(42_000);
      assert.equal(new Set(started).size, PARTITIONS + 1);
    }),
);

test("a larger fetchMaxBytes raises a listener's budget", () =>
  besideBroker(PARTITIONS, async (sim, kafka) => {
    const options = { concurrency: PARTITIONS, handlerMs: 100, fetchMaxBytes: 10_000_000 };
    const { started, downloadRatio } = await catchUp(kafka, options);
    await sim.clock.after(3_000);

    assert.equal(started.length, PARTITIONS * RECORDS);
    assert.ok(downloadRatio() > 1 && downloadRatio() < 1.1, `${downloadRatio()}`);
  }));

// A record listener whose memory cannot hold one producer batch of every partition.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, type Consumer } from "@naru/client";
import { BROKER, withSimulatedBroker, clientOn } from "@naru/harness/simulation/simulated-broker";
import { slow } from "@naru/harness/test-size";
import { KafkaListeners } from "@naru/listener";
import { silentLogger } from "@naru/runtime";

const [PARTITIONS, RECORDS, VALUE_BYTES] = [30, 20, 4_000];
const QUIET = PARTITIONS;

async function catchUp(
  kafka: Kafka,
  { concurrency = 1, handlerMs = 0, fetchMaxBytes = 375_000, maxBufferedBytes = 1_000_000 },
) {
  const value = "x".repeat(VALUE_BYTES);
  const record = (_: unknown, at: number) => ({ topic: "t", partition: at % PARTITIONS, value });
  await kafka
    .producer({ batchSize: 100_000 })
    .send(Array.from({ length: PARTITIONS * RECORDS }, record));

  const created = test.mock.method(kafka, "consumer");
  const started: number[] = [];
  const consumer = { autoOffsetReset: "earliest", fetchMaxBytes } as const;
  const options = { groupId: "g", concurrency, maxBufferedBytes, consumer };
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
  withSimulatedBroker(PARTITIONS, async (sim, kafka) => {
    const { started, downloadRatio } = await catchUp(kafka, { concurrency: 4, handlerMs: 300 });
    await sim.clock.after(50_000);

    assert.equal(started.length, PARTITIONS * RECORDS);
    assert.ok(downloadRatio() > 1 && downloadRatio() < 1.2, `${downloadRatio()}`);
  }),
);

test("no handler is idle while a partition waits for memory", () =>
  withSimulatedBroker(PARTITIONS, async (sim, kafka) => {
    const { started } = await catchUp(kafka, { concurrency: PARTITIONS, handlerMs: 5_000 });
    await sim.clock.after(2_000);

    assert.equal(started.length, PARTITIONS);
  }));

test(
  "a caught-up partition does not wait for memory, and others wait for at most a minute",
  slow,
  () =>
    withSimulatedBroker(PARTITIONS + 1, async (sim, kafka) => {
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
  withSimulatedBroker(PARTITIONS, async (sim, kafka) => {
    const options = { concurrency: PARTITIONS, handlerMs: 100, fetchMaxBytes: 10_000_000 };
    const { started, downloadRatio } = await catchUp(kafka, options);
    await sim.clock.after(3_000);

    assert.equal(started.length, PARTITIONS * RECORDS);
    assert.ok(downloadRatio() > 1 && downloadRatio() < 1.1, `${downloadRatio()}`);
  }));

test("live partitions do not wait behind the backlogs", slow, () =>
  withSimulatedBroker(PARTITIONS + 3, async (sim, kafka) => {
    const { started } = await catchUp(kafka, { concurrency: 4, handlerMs: 600 });
    const value = "x".repeat(40_000);
    const records = [0, 0, 0, 1, 1, 1, 2, 2, 2].map((at) => ({
      topic: "t",
      partition: QUIET + at,
      value,
    }));
    await sim.clock.after(3_000);

    for (const round of [1, 2, 3]) {
      await kafka.producer().send(records);
      await sim.clock.after(16_000);
      assert.equal(started.filter((partition) => partition >= QUIET).length, round * 9);
    }
  }),
);

test(
  "a listener that fetches records repeatedly names a maxBufferedBytes that ends it",
  slow,
  async () => {
    const warnings: string[] = [];
    const logger = { ...silentLogger, warn: (line: string) => void warnings.push(line) };
    const ratios: number[] = [];
    const run = (maxBufferedBytes: number) =>
      withSimulatedBroker(PARTITIONS, async (sim) => {
        const options = { concurrency: PARTITIONS, handlerMs: 100, maxBufferedBytes };
        const { downloadRatio } = await catchUp(clientOn(sim.node("app"), logger), options);
        await sim.clock.after(10_000);
        ratios.push(downloadRatio());
      });

    await run(1_000_000);
    await run(Number(/^listener g: .*maxBufferedBytes to (\d+)/.exec(warnings.join())![1]));

    assert.equal(warnings.length, 1);
    assert.ok(ratios[0]! > 1.5 && ratios[1]! < 1.1, ratios.join());
  },
);

test(
  "a partition with few pending records at startup does not wait behind the backlogs",
  slow,
  () =>
    withSimulatedBroker(PARTITIONS + 1, async (sim, kafka) => {
      await kafka.producer().send({ topic: "t", partition: QUIET, value: "x".repeat(70_000) });
      const { started } = await catchUp(kafka, { concurrency: 4, handlerMs: 400 });

      await sim.clock.after(6_000);
      assert.ok(started.includes(QUIET));
    }),
);

test("large records that are fetched once cause no warning", () =>
  withSimulatedBroker(40, async (sim) => {
    const warnings: string[] = [];
    const logger = { ...silentLogger, warn: (line: string) => void warnings.push(line) };
    const kafka = new Kafka({
      bootstrapServers: `${BROKER}:9092`,
      runtime: sim.node("app"),
      logger,
    });
    const value = "x".repeat(45_000);
    const records = Array.from({ length: 120 }, (_, id) => ({
      topic: "t",
      partition: id % 40,
      key: `${id}`,
      value,
    }));
    const producer = kafka.producer();
    while (records.length > 0) await producer.send(records.splice(0, 10));

    let count = 0;
    const consumer = {
      autoOffsetReset: "earliest",
      maxPartitionFetchBytes: 50_000,
      fetchMaxBytes: 800_000,
    } as const;
    const options = {
      groupId: "g",
      ordering: "key",
      concurrency: 10,
      maxBufferedBytes: 800_000,
      consumer,
    } as const;
    await new KafkaListeners(kafka)
      .listen("t", options, () => sim.clock.after(1_000).then(() => (count += 1)))
      .start();
    await sim.clock.after(20_000);

    assert.deepEqual([count, warnings], [120, []]);
  }));

import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";
import { startBroker } from "../src/index.ts";

const MIB = 1_048_576;
const MINUTE_MS = 60_000;
const limit = { "naru.retention.total.bytes": 32 * MIB };

class Rig {
  readonly sim: SimulatedRuntime;
  readonly warnings: string[] = [];

  constructor(diskCapacityBytes = 1_024 * MIB) {
    this.sim = simulatedRuntime({ seed: 1, diskCapacityBytes });
  }

  /** Runs a broker on the same data directory until `use` returns. */
  run(
    config: Record<string, string | number>,
    use?: (kafka: Kafka) => Promise<void>,
  ): Promise<void> {
    const { sim: runtime, warnings } = this;
    const log = (line: string): void => void warnings.push(line);
    const logger = { ...silentLogger, warn: log, error: log };

    return runtime.run(
      (async () => {
        await using broker = await startBroker({ runtime, dataDir: "/data", config, logger });
        const { bootstrapServers } = broker;
        await using kafka = new Kafka({ runtime, bootstrapServers, logger: silentLogger });
        await use?.(kafka);
      })(),
    );
  }

  /** Sends records of 1 MB, ten a second. */
  async send(kafka: Kafka, topic: string, count: number): Promise<void> {
    await using producer = kafka.producer({ compressionType: "none" });
    for (let index = 0; index < count; index += 1) {
      await producer.send({ topic, value: new Uint8Array(1_000_000) });
      await this.sim.clock.after(100);
    }
    await this.sim.clock.after(2_000);
  }
}

async function startOffsetOf(kafka: Kafka, topic: string): Promise<number> {
  const [start] = await kafka.admin().listOffsets([{ topic, partition: 0, spec: "earliest" }]);
  return start!.offset;
}

test("a new size limit keeps a large segment for an hour, and still limits other topics", async () => {
  const rig = new Rig();
  await rig.run({}, (kafka) => rig.send(kafka, "orders", 35));

  await rig.run({ ...limit, "message.max.bytes": 40 * MIB }, async (kafka) => {
    await rig.send(kafka, "clicks", 30);
    assert.equal(await startOffsetOf(kafka, "clicks"), 0);
    await rig.send(kafka, "clicks", 6);
    assert.ok((await startOffsetOf(kafka, "clicks")) > 0);

    await rig.sim.clock.after(59 * MINUTE_MS);
    assert.equal(await startOffsetOf(kafka, "orders"), 0);
    await rig.sim.clock.after(MINUTE_MS);
    assert.equal(await startOffsetOf(kafka, "orders"), 35);
  });
  assert.equal(rig.warnings.filter((line) => /orders-0 \(35\d{6} bytes\)/.test(line)).length, 1);
});

test("a large segment is deleted before a producer is rejected", async () => {
  const rig = new Rig(80 * MIB);
  await rig.run({}, (kafka) => rig.send(kafka, "orders", 35));

  await rig.run({ ...limit, "naru.disk.reserve.bytes": MIB }, async (kafka) => {
    await rig.send(kafka, "orders", 5);
    assert.equal(await startOffsetOf(kafka, "orders"), 0);
    await rig.send(kafka, "orders", 50);
    assert.ok((await startOffsetOf(kafka, "orders")) >= 35);
  });
  assert.doesNotMatch(rig.warnings.join("\n"), /KAFKA_STORAGE_ERROR/);
});

test("a large segment is not kept without space for a burst", async () => {
  const rig = new Rig(60 * MIB);
  await rig.run({}, (kafka) => rig.send(kafka, "orders", 35));

  await rig.run({ ...limit, "naru.disk.reserve.bytes": MIB }, async (kafka) => {
    await rig.sim.clock.after(2_000);
    assert.equal(await startOffsetOf(kafka, "orders"), 35);
  });
});

test("a large segment below the limit causes no warning", async () => {
  const rig = new Rig();
  await rig.run({}, (kafka) => rig.send(kafka, "orders", 6));
  await rig.run(limit, (kafka) => rig.send(kafka, "orders", 1));

  assert.deepEqual(rig.warnings, []);
});

test("a large batch does not suspend the limit, even after a restart", async () => {
  const rig = new Rig();

  for (const startOffset of [1, 3])
    await rig.run({ ...limit, "message.max.bytes": 40 * MIB }, async (kafka) => {
      const producer = kafka.producer({ compressionType: "none", maxRequestSize: 40 * MIB });
      for (let index = 0; index < 2; index += 1)
        await producer.send({ topic: "files", value: new Uint8Array(17 * MIB) });
      await rig.sim.clock.after(2_000);
      assert.equal(await startOffsetOf(kafka, "files"), startOffset);
    });
});

for (const [key, value] of [
  ["log.retention.ms", -1],
  ["log.cleanup.policy", "compact"],
  ["default.replication.factor", 3],
] as const) {
  test(`the startup warns that ${key}=${value} exempts topics from the size limit`, async () => {
    const rig = new Rig();
    await rig.run({ ...limit, [key]: value });

    assert.ok(rig.warnings.some((line) => line.includes(`default settings, because ${key}`)));
  });
}

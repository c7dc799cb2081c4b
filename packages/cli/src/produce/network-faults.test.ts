// Goal: despite connection resets and network partitions, every record is delivered, in order
// within its partition. A batch whose response was lost may be duplicated. Method: run the broker
// and client on two simulated machines, with fault timing set by the seed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { bySize } from "@naru/harness/test-size";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";

const RECORD_COUNT = 400;
const PARTITION_COUNT = 3;

/** Schedules connection resets and temporary network partitions at random times. */
function injectNetworkFaults(sim: SimulatedRuntime): void {
  const random = sim.random.fork("faults");
  for (let atMs = 5; atMs < 4_000; atMs += 20 + random.integer(400)) {
    sim.clock.schedule(atMs, () => {
      if (random.integer(2) === 0) sim.links.cut("client", "broker");
      else sim.links.partition(["client"], ["broker"]);
      sim.clock.schedule(random.integer(800), () => sim.links.heal());
    });
  }
}

async function produceUnderFaults(sim: SimulatedRuntime): Promise<Map<number, number[]>> {
  const server = sim.node("broker");
  const broker = await startBroker({
    runtime: server,
    host: "broker",
    port: 9092,
    insecureListen: true,
    config: { "num.partitions": PARTITION_COUNT },
  });
  const client = sim.node("client");
  const kafka = new Kafka({
    runtime: client,
    logger: silentLogger,
    bootstrapServers: "broker:9092",
    requestTimeoutMs: 1_000,
    socketConnectionSetupTimeoutMs: 500,
  });
  injectNetworkFaults(sim);
  const producer = kafka.producer({ batchSize: 300, requestTimeoutMs: 1_000 });
  const sends: Promise<unknown>[] = [];
  for (let count = 0; count < RECORD_COUNT; count += 1) {
    const partition = count % PARTITION_COUNT;
    sends.push(producer.send({ topic: "t", partition, value: String(count) }));
    await client.clock.after(sim.random.integer(12));
  }
  await Promise.all(sends);
  await producer.close();
  sim.links.heal();
  const seen = await readAll(kafka);
  await kafka.close();
  await broker.close();
  return seen;
}

async function readAll(kafka: Kafka): Promise<Map<number, number[]>> {
  const seen = new Map(
    Array.from({ length: PARTITION_COUNT }, (_, index) => [index, [] as number[]]),
  );
  const consumer = kafka.consumer({ topics: ["t"], autoOffsetReset: "earliest" });
  for await (const { partition, value } of consumer.records({ until: "end" })) {
    seen.get(partition)?.push(Number(value));
  }
  return seen;
}

for (let seed = 1; seed <= bySize({ small: 1, medium: 4, large: 12 }); seed += 1) {
  test(`all records arrive in order despite network faults, seed ${seed}`, async () => {
    const sim = simulatedRuntime({ seed, networkLatencyMsMax: 5 });
    const seen = await sim.run(produceUnderFaults(sim));
    for (const [partition, values] of seen) {
      const expected = Array.from({ length: RECORD_COUNT }, (_, count) => count).filter(
        (count) => count % PARTITION_COUNT === partition,
      );
      // If a batch was duplicated, only its first occurrence is checked.
      assert.deepEqual([...new Set(values)], expected);
    }
  });
}

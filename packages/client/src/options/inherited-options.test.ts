import assert from "node:assert/strict";
import { test } from "node:test";
import { apis } from "@naru/protocol";
import { silentLogger } from "@naru/runtime";
import { Kafka } from "../kafka.ts";
import type { KafkaOptions } from "../kafka-options.ts";
import { producerSettings, type ProducerOptions } from "../producer/producer-options.ts";
import { startLeaders, type Fault } from "../producer/scripted-leaders.fixture.ts";
import { intervalsOf, withFixedJitter } from "../scripted-broker.fixture.ts";

async function connect(options: KafkaOptions) {
  const [brokers, leaders] = await startLeaders([1], { networkLatencyMsMax: 0 });
  const runtime = { ...brokers.sim, random: withFixedJitter(brokers.sim.random, 0.5) };
  const kafka = new Kafka({
    runtime,
    bootstrapServers: "broker1:9092",
    logger: silentLogger,
    ...options,
  });
  return { brokers, leaders, kafka };
}

async function retryIntervals(faults: Fault[], shared: KafkaOptions, own?: ProducerOptions) {
  const { brokers, leaders, kafka } = await connect(shared);
  leaders.errors.push(...faults);
  await brokers.run(kafka.producer(own).send({ topic: "t", value: "v" }));
  return intervalsOf(leaders.arrivalsMs);
}

test("a producer inherits requestTimeoutMs, unless it or the producer defaults have one", async () => {
  const shared = { requestTimeoutMs: 1_500 };
  const producer = { requestTimeoutMs: 4_000 };
  assert.deepEqual(await retryIntervals(["silent"], shared), [1_600]);
  assert.deepEqual(await retryIntervals(["silent"], shared, producer), [4_100]);
  assert.deepEqual(await retryIntervals(["silent"], { ...shared, producer }), [4_100]);
});

test("an inherited requestTimeoutMs does not invalidate or extend deliveryTimeoutMs", () => {
  assert.partialDeepStrictEqual(
    producerSettings({ deliveryTimeoutMs: 40_000, lingerMs: 10 }, 60_000),
    {
      deliveryTimeoutMs: 40_000,
      requestTimeoutMs: 39_990,
    },
  );
  assert.equal(producerSettings({ deliveryTimeoutMs: 5_000 }, 1_500).requestTimeoutMs, 1_500);
  assert.equal(producerSettings({}, 60_000).requestTimeoutMs, 60_000);
});

test("a producer inherits the retry backoff", async () => {
  const faults: Fault[] = ["NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS"];
  const shared = { retryBackoffMs: 2_000, retryBackoffMaxMs: 3_000 };
  assert.deepEqual(await retryIntervals(faults, shared), [2_000, 3_000]);
});

test("a consumer inherits defaultApiTimeoutMs", async () => {
  const { brokers, kafka } = await connect({ defaultApiTimeoutMs: 4_000 });
  brokers.on(apis.ListOffsets, async () => "hang-up");
  const offsets = kafka.consumer({ topics: ["t"] }).endOffsets([{ topic: "t", partition: 0 }]);
  await assert.rejects(brokers.run(offsets), { code: "TIMED_OUT", message: /4000 ms/ });
});

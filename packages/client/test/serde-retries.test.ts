import assert from "node:assert/strict";
import { test } from "node:test";
import { topic } from "@naru/client";
import { failFirstCalls, flakySerde } from "@naru/harness/simulation/flaky-serde";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";

const unavailable = { message: "the registry returned 503", retriable: true };

test("producers and consumers retry a serde that fails temporarily, and keep the order", () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    const written = topic("t", { value: flakySerde(failFirstCalls("b", 5)) });
    await kafka.producer().send(["a", "b", "c"].map((value) => ({ topic: written, value })));
    const topics = [topic("t", { value: flakySerde(failFirstCalls("b", 5)) })];
    const values: unknown[] = [];
    await using consumer = kafka.consumer({ topics, autoOffsetReset: "earliest" });
    for await (const { value } of consumer.records({ until: "end" })) values.push(value);
    assert.deepEqual(values, ["a", "b", "c"]);
  }));

test("a lasting serde outage fails with the serde's error, within the client's timeouts", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const down = topic("t", { value: flakySerde(() => true) });
    await assert.rejects(
      kafka.producer({ maxBlockMs: 5_000 }).send({ topic: down, value: "a" }),
      unavailable,
    );
    await kafka.producer().send(["a", "b", "c"].map((value) => ({ topic: "t", value })));
    await using consumer = kafka.consumer({
      topics: [down],
      autoOffsetReset: "earliest",
      maxPollIntervalMs: 20_000,
    });
    const beganMs = sim.clock.monotonicMs();
    const records = await consumer.poll();
    assert.ok(sim.clock.monotonicMs() - beganMs < 11_000);
    assert.throws(() => records[2]!.value, unavailable);
  }));

test("batches() awaits asynchronous serdes, and a key that cannot be decoded throws when read", () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    await kafka.producer().send(["a", "b"].map((text) => ({ topic: "t", key: text, value: text })));
    const key = flakySerde((text) => text === "b");
    const topics = [topic("t", { key, value: flakySerde(failFirstCalls("a", 2)) })];
    const consumer = kafka.consumer({
      topics,
      autoOffsetReset: "earliest",
      maxPollIntervalMs: 20_000,
    });

    const { value: batch } = await consumer.batches().next();
    const [first, second] = batch.records;
    assert.deepEqual([first.key, first.value, second.value], ["a", "a", "b"]);
    assert.throws(() => second.key, unavailable);
  }));

for (const end of ["stop()", "an abort"]) {
  test(`${end} ends the retries of a serde`, () =>
    withSimulatedBroker(1, async (sim, kafka) => {
      await kafka.producer().send({ topic: "t", value: "a" });
      const topics = [topic("t", { value: flakySerde(() => true) })];
      const consumer = kafka.consumer({ topics, autoOffsetReset: "earliest" });
      const controller = new AbortController();
      const ended = Promise.allSettled([consumer.records({ signal: controller.signal }).next()]);
      await sim.clock.after(5_000);

      const beganMs = sim.clock.monotonicMs();
      if (end === "stop()") consumer.stop();
      else controller.abort();
      await ended;
      assert.ok(sim.clock.monotonicMs() - beganMs < 10_000);
    }));
}

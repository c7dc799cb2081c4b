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

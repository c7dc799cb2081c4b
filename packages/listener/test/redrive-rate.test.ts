import assert from "node:assert/strict";
import { test } from "node:test";
import type { ConsumerRecord, Kafka } from "@naru/client";
import { deadLetters } from "@naru/listener";
import { collect } from "@naru/harness/share-queue";
import { clientOn, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { dead, DLT, send, sendDead, waiting } from "./dead-letter-records.ts";

async function recordsIn(kafka: Kafka, topic: string): Promise<ConsumerRecord[]> {
  await using consumer = kafka.consumer({ topics: [topic], autoOffsetReset: "earliest" });
  return await collect(consumer.records({ until: "end" }));
}

for (const rate of [0.5, 10]) {
  test(`a redrive at a rate of ${rate} spaces the records of all partitions and their due times`, () =>
    withSimulatedBroker(1, async (_sim, kafka) => {
      await kafka.admin().createTopics([
        { name: "t-retry", numPartitions: 1 },
        { name: DLT, numPartitions: 3 },
      ]);
      await send(
        kafka,
        Array.from({ length: 30 }, (_, index) => ({ ...dead("k", "v"), partition: index % 3 })),
      );
      const progress: number[] = [];
      const onProgress = (sent: number): void => void progress.push(sent);
      await deadLetters(kafka, DLT).redrive({ to: "t-retry", rate, onProgress });

      const records = await recordsIn(kafka, "t-retry");
      assert.equal(records.length, 30);
      assert.equal(progress.length, 30 / Math.ceil(rate));
      for (const [index, { timestamp, headers }] of records.entries()) {
        const due = headers.get("retry_topic-backoff-timestamp")!;
        assert.equal(due.readUIntBE(0, due.length), timestamp);
        if (index === 0) continue;
        const intervals = ((timestamp - records[index - 1]!.timestamp) * rate) / 1_000;
        assert.ok(intervals >= 1 && intervals < 1.05, `record ${index}: ${intervals} intervals`);
      }
    }));
}

test("a redrive at 5,000 records a second keeps their order, and loses little time to commits", () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    await sendDead(kafka, 2_500);
    await deadLetters(kafka, DLT).redrive({ to: "t", rate: 5_000 });

    const records = await recordsIn(kafka, "t");
    assert.ok(records.every(({ value }, index) => String(value) === String(index)));
    const durationMs = records.at(-1)!.timestamp - records[0]!.timestamp;
    assert.ok(durationMs >= 500 && durationMs < 575, `${durationMs} ms`);
  }));

test("a slow redrive keeps its claim between records, and an abort repeats none", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    await sendDead(kafka, 3);
    const letters = deadLetters(kafka, DLT);
    const stop = new AbortController();
    const redriven = letters.redrive({ to: "t", rate: 1 / 400, signal: stop.signal });
    await sim.clock.after(500_000);
    await assert.rejects(letters.discard(), { code: "IN_USE" });

    const abortedMs = sim.clock.monotonicMs();
    stop.abort(new Error("enough"));
    await assert.rejects(redriven, {
      code: "INTERRUPTED",
      message: /2 of 3 were redriven\. The rest are still pending\. enough/,
    });
    assert.ok(sim.clock.monotonicMs() - abortedMs < 1_000);
    assert.deepEqual(await waiting(kafka), ["2"]);
  }));

test("an abort commits a part of a batch, and a crash repeats at most one second of records", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    await sendDead(kafka, 60);
    const counts = async (): Promise<{ sent: number; handled: number }> => ({
      sent: (await recordsIn(kafka, "t")).length,
      handled: 60 - (await waiting(kafka)).length,
    });
    const afterFirstBatch = (delayMs: number, action: () => void) => (sent: number) => {
      if (sent === 10) sim.clock.schedule(delayMs, action);
    };

    const stop = new AbortController();
    const onProgress = afterFirstBatch(450, () => stop.abort());
    await assert.rejects(
      deadLetters(kafka, DLT).redrive({ to: "t", rate: 10, signal: stop.signal, onProgress }),
      { code: "INTERRUPTED" },
    );
    assert.deepEqual(await counts(), { sent: 14, handled: 14 });

    const machine = sim.node("operator");
    const crash = afterFirstBatch(2_000, () => machine.crash());
    void deadLetters(clientOn(machine), DLT).redrive({ to: "t", rate: 10, onProgress: crash });
    await sim.clock.after(30_000);
    assert.deepEqual(await counts(), { sent: 43, handled: 34 });
  }));

test("a record that cannot be sent stops a redrive with a rate, and stays pending", () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    await kafka.admin().createTopic({ name: "keyed", configs: { "cleanup.policy": "compact" } });
    await send(kafka, [dead("k", "0"), { topic: DLT, value: "1" }, dead("k", "2"), dead("k", "3")]);

    await assert.rejects(deadLetters(kafka, DLT).redrive({ to: "keyed", rate: 3 }), {
      message: /1 of 4 were redriven.* up to 3 a second time.* offset 1 was not sent/,
    });
    assert.deepEqual(await waiting(kafka), ["1", "2", "3"]);
  }));

test("a rate must be a finite number above 0", () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    for (const rate of [0, -1, Number.NaN, Infinity]) {
      await assert.rejects(deadLetters(kafka, DLT).redrive({ rate }), /TypeError: rate: found/);
    }
  }));

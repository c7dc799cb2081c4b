// Goal: with `deadLetterTopic`, retries stay in place, and only a record that the listener would
// skip or stop at leaves its partition.
import assert from "node:assert/strict";
import { test } from "node:test";
import { topic, type Kafka } from "@naru/client";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import {
  DeadLetter,
  deadLetters,
  DltHandler,
  KafkaListener,
  KafkaListeners,
  Reject,
  type ListenerOptions,
  type TopicBatchListenerOptions,
} from "@naru/listener";
import { writtenRecords } from "./written-records.ts";

const base = {
  groupId: "g",
  deadLetterTopic: true,
  consumer: { autoOffsetReset: "earliest" },
} as const;

async function send(kafka: Kafka, values: readonly string[]): Promise<void> {
  await kafka.producer().send(values.map((value) => ({ topic: "t", key: "k", value })));
}

async function messagesOf(kafka: Kafka, name: string): Promise<string[]> {
  return (await writtenRecords(kafka, name)).map(({ message }) => message);
}

const kinds: Record<string, ListenerOptions | TopicBatchListenerOptions> = {
  "partition order": {},
  "key order": { ordering: "key", concurrency: 4 },
  transactions: { transactional: true },
  batches: { batch: true },
  "key-ordered batches": { batch: true, ordering: "key", concurrency: 4 },
  "transactional batches": { batch: true, transactional: true },
  "batches that fill": { batch: { maxRecords: 10, maxWaitMs: 100 } },
};

for (const [kind, options] of Object.entries(kinds)) {
  test(`with ${kind}, an outage waits, and a rejected record leaves before the next starts`, () =>
    withSimulatedBroker(1, async (sim, kafka) => {
      const steps: string[] = [];
      const upAtMs = sim.clock.monotonicMs() + 60_000;
      const all = { ...base, ...options } as { groupId: string };
      const listener = new KafkaListeners(kafka).listen("t", all, (input) => {
        const messages = [input].flat();
        if (sim.clock.monotonicMs() < upAtMs) throw new Error("the database is down");
        if (messages.includes("bad")) throw new Reject("no such account");
        steps.push(...messages);
      });
      listener.on("dead", ({ topic: name }) => steps.push(`to ${name}`));

      await send(kafka, ["a", "b", "bad", "c", "d"]);
      await listener.start();
      await sim.clock.after(100_000);

      assert.deepEqual(steps, ["a", "b", "to t-dlt", "c", "d"]);
      assert.deepEqual(await messagesOf(kafka, "t-dlt"), ["bad"]);
    }));
}

test("an exhausted record and a poison pill reach dltHandler with their errors", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const deserialize = (bytes: Uint8Array) => JSON.parse(String(bytes)) as number;
    const typed = topic("t", { value: { serialize: () => Buffer.alloc(0), deserialize } });
    const letters: unknown[] = [];
    const dltHandler: ListenerOptions["dltHandler"] = (message, record) => {
      const { origin, tries } = new DeadLetter(record);
      letters.push([message, record.failure?.name, tries, origin?.offset, origin?.groupId]);
    };

    await send(kafka, ["1", "{"]);
    await new KafkaListeners(kafka)
      .listen(typed, { ...base, retry: { attempts: 3 }, dltHandler }, () => {
        throw new RangeError("too small");
      })
      .start();
    await sim.clock.after(10_000);

    assert.deepEqual(letters, [
      ["1", "RangeError", 3, 0, "g"],
      ["{", "Reject", 1, 1, "g"],
    ]);
  }));

test("a failed write is retried, and blocks the key meanwhile", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const saved: string[] = [];
    const deadLetterTopic = { suffix: ".dead", configs: { "max.message.bytes": "70" } };
    const listener = new KafkaListeners(kafka).listen(
      "t",
      { ...base, deadLetterTopic },
      (message) => {
        if (message === "bad") throw new Reject("no such account");
        saved.push(message);
      },
    );

    await send(kafka, ["bad", "a"]);
    await listener.start();
    await sim.clock.after(20_000);
    assert.deepEqual(saved, []);

    const configs = { "max.message.bytes": "100000" };
    await kafka.admin().incrementalAlterConfigs([{ type: "topic", name: "t.dead", set: configs }]);
    await sim.clock.after(60_000);
    assert.deepEqual([saved, await messagesOf(kafka, "t.dead")], [["a"], ["bad"]]);
  }));

test("the topic's settings do not apply to a missing source topic", () =>
  withSimulatedBroker(1, async (_, kafka) => {
    const options = { ...base, deadLetterTopic: { numPartitions: 3 } };
    await new KafkaListeners(kafka).listen("u", options, () => {}).start();

    const topics = await kafka.admin().describeTopics(["u", "u-dlt"]);
    assert.deepEqual(
      topics.map(({ partitions }) => partitions.length),
      [1, 3],
    );
  }));

test("without autoCreateTopics, a missing topic fails the start", () =>
  withSimulatedBroker(1, async (_, kafka) => {
    const options = { ...base, deadLetterTopic: { autoCreateTopics: false } };

    await assert.rejects(
      new KafkaListeners(kafka).listen("t", options, () => {}).start(),
      /autoCreateTopics is false[^]*--create --topic t-dlt/,
    );
  }));

test("a redrive needs a destination", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const seen: string[] = [];
    await send(kafka, ["old", "new"]);
    await new KafkaListeners(kafka)
      .listen("t", base, (message) => {
        if (seen.push(message) === 1) throw new Reject("not yet");
      })
      .start();
    await sim.clock.after(1_000);

    await assert.rejects(deadLetters(kafka, "t-dlt").redrive(), { code: "NO_RETRY_TOPIC" });
    await deadLetters(kafka, "t-dlt").redrive({ to: "t" });
    await sim.clock.after(1_000);
    assert.deepEqual(seen, ["old", "new", "old"]);
  }));

test("@DltHandler serves the methods that have deadLetterTopic", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const dead: string[] = [];
    class Sink {
      save(): void {
        throw new Reject("no such account");
      }
      count(): void {}
      report(message: string): void {
        dead.push(message);
      }
    }
    for (const [name, decorate] of [
      ["save", KafkaListener({ ...base, topics: "t" })],
      ["count", KafkaListener({ topics: "t", groupId: "other" })],
      ["report", DltHandler()],
    ] as const)
      (decorate as MethodDecorator)(Sink.prototype, name, { value: Sink.prototype[name] });

    const listeners = new KafkaListeners(kafka);
    listeners.register(new Sink());
    await send(kafka, ["bad"]);
    await listeners.start();
    await sim.clock.after(5_000);

    assert.deepEqual(dead, ["bad"]);
  }));

import assert from "node:assert/strict";
import { test } from "node:test";
import { topic, type Kafka } from "@naru/client";
import { clientOn, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import {
  KafkaListeners,
  Reject,
  type ListenerOptions,
  type TopicBatchHandler,
} from "@naru/listener";
import { silentLogger } from "@naru/runtime";

/** Sends messages such as "a1", whose key is the part before the last digits. */
async function send(kafka: Kafka, messages: readonly string[]): Promise<void> {
  const records = messages.map((value) => ({ topic: "t", key: value.replace(/\d+$/, ""), value }));
  await kafka.producer().send(records);
}

function listen(kafka: Kafka, options: ListenerOptions, handler: TopicBatchHandler) {
  const consumer = { autoOffsetReset: "earliest", ...options.consumer } as const;
  const all = { groupId: "g", ordering: "key", ...options, consumer, batch: true } as const;
  return new KafkaListeners(kafka).listen("t", all, handler);
}

/** Returns the calls for a1 b1 a2 a3 b2, with each message's attempt after the first. */
async function callsOf(options: ListenerOptions, handler: TopicBatchHandler): Promise<string[]> {
  const calls: string[] = [];
  await withSimulatedBroker(1, async (sim, kafka) => {
    await send(kafka, ["a1", "b1", "a2", "a3", "b2"]);
    await listen(kafka, options, (messages, batch) => {
      const suffixes = batch.records.map(({ attempt }) => (attempt > 1 ? `#${attempt}` : ""));
      calls.push(messages.map((each, index) => each + suffixes[index]).join(" "));
      return handler(messages, batch);
    }).start();
    await sim.clock.after(10_000);
  });
  return calls;
}

const failA1Once: TopicBatchHandler = (messages, batch) => {
  if (messages[0] === "a1" && batch.records[0]!.attempt === 1) batch.fail(0, new Error("deadlock"));
};

for (const [outcome, options, calls] of [
  ["retried", {}, ["a1#2", "a2 a3"]],
  ["skipped", { retry: { attempts: 1 } }, ["a2 a3"]],
  ["forwarded", { retryableTopic: {} }, ["a2 a3", "a1#2"]],
] as const) {
  test(`when a record is ${outcome}, its key's later records are delivered again`, async () => {
    assert.deepEqual(await callsOf(options, failA1Once), ["a1 b1 a2 a3 b2", ...calls]);
  });
}

test("only the first failed record of a key uses an attempt", async () => {
  const calls = await callsOf({ retry: { attempts: 1 } }, (messages, batch) => {
    if (messages.length === 5) for (const index of [3, 2]) batch.fail(index, new Error("deadlock"));
  });

  assert.deepEqual(calls, ["a1 b1 a2 a3 b2", "a3"]);
});

test("after a handler throws, only the bad record is skipped", async () => {
  const calls = await callsOf({ retry: { attempts: 2 } }, (messages) => {
    if (messages.includes("a2")) throw new Reject("no such account");
  });

  assert.deepEqual(calls, ["a1 b1 a2 a3 b2", "a1", "b1 a2", "b1", "a2", "a3 b2"]);
});

test("a timeout aborts the batch's signal, also if the handler reads it late", async () => {
  const aborted: boolean[] = [];
  await withSimulatedBroker(1, async (sim, kafka) => {
    await send(kafka, ["a1", "b1"]);
    await listen(kafka, { handlerTimeoutMs: 1_000 }, async (messages, batch) => {
      if (messages.length === 2) await sim.clock.after(3_000);
      aborted.push(batch.signal.aborted);
    }).start();
    await sim.clock.after(10_000);
  });

  assert.deepEqual(aborted, [true, false, false]);
});

test("no record overtakes one of its key that cannot be deserialized", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const deserialize = (bytes: Uint8Array) =>
      String(bytes) === "a2" ? assert.fail("not JSON") : String(bytes);
    const typed = topic("t", {
      value: { serialize: (text: string) => Buffer.from(text), deserialize },
    });
    const consumer = { autoOffsetReset: "earliest" } as const;
    const calls: string[] = [];
    const listener = new KafkaListeners(kafka).listen(
      typed,
      { groupId: "g", ordering: "key", batch: true, consumer },
      (messages) => void calls.push(messages.join(" ")),
    );

    await send(kafka, ["a1", "a2", "b1", "a3"]);
    await listener.start();
    await sim.clock.after(5_000);

    assert.deepEqual(calls, ["a1 b1"]);
    assert.partialDeepStrictEqual(listener.state().stoppedPartitions, [{ offset: 1 }]);
  }));

for (const keyCount of [8, 50, 1_000]) {
  test(`a backlog of ${keyCount} keys keeps eight full batches running`, () =>
    withSimulatedBroker(1, async (sim, kafka) => {
      const [recordCount, handlerMs] = [16_000, 1_000];
      let processedCount = 0;
      const options = { concurrency: 8, consumer: { maxPollRecords: 100 } };
      const listener = listen(kafka, options, async (messages) => {
        await sim.clock.after(handlerMs);
        processedCount += messages.length;
      });

      const keyOf = () => `${sim.random.integer(keyCount)}-`;
      await send(
        kafka,
        Array.from({ length: recordCount }, (_, index) => keyOf() + index),
      );
      await listener.start();
      await sim.clock.after(2.5 * handlerMs);
      processedCount = 0;
      await sim.clock.after(10 * handlerMs);

      assert.ok(processedCount >= 7_000, `${processedCount} of 8,000 records`);
    }));
}

for (const [name, { failsAfterMs = 20, recordsPerKey = 1, pauses = false }] of Object.entries({
  "with slow failures": {},
  "with immediate failures": { failsAfterMs: 0 },
  "with adjacent records of a key": { recordsPerKey: 5 },
  "with a pause": { pauses: true },
} as Record<string, { failsAfterMs?: number; recordsPerKey?: number; pauses?: boolean }>)) {
  test(`after an outage ${name}, records share batches again`, () =>
    withSimulatedBroker(1, async (sim, kafka) => {
      const sizes: number[] = [];
      const errors = new Map<number, string>();
      let [isDown, callCount, wrongFailureCount] = [true, 0, 0];
      const options = { concurrency: 8, consumer: { maxPollRecords: 100 } };
      const listener = listen(kafka, options, async (messages, { records }) => {
        wrongFailureCount += records.filter(
          ({ offset, failure }) => failure?.message !== errors.get(offset),
        ).length;
        await sim.clock.after(isDown ? failsAfterMs : 20);
        if (isDown) throw new Error(`request ${(callCount += 1)} failed`);
        sizes.push(messages.length);
      });
      listener.on("failed", ({ record, error }) => errors.set(record.offset, error.message));

      const keyOf = (index: number) => `${Math.floor(index / recordsPerKey)}-`;
      await send(
        kafka,
        Array.from({ length: 2_000 }, (_, index) => keyOf(index) + index),
      );
      await listener.start();
      await sim.clock.after(1_000);
      if (pauses) listener.pause();
      await sim.clock.after(1_000);
      isDown = false;
      listener.resume();
      await sim.clock.after(30_000);

      assert.deepEqual([sizes.reduce((sum, size) => sum + size), wrongFailureCount], [2_000, 0]);
      assert.ok(sizes.length < 200, `${sizes.length} calls`);
    }));
}

test("records that arrived throughout an outage share batches after it", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const sizes: number[] = [];
    let isDown = true;
    await listen(kafka, { concurrency: 4 }, async (messages) => {
      await sim.clock.after(20);
      if (isDown) throw new Error("the database is down");
      sizes.push(messages.length);
    }).start();

    const producer = kafka.producer();
    for (let round = 0; round < 100; round += 1) {
      const keys = Array.from({ length: 10 }, (_, index) => `${round}-${index}`);
      await producer.send(keys.map((key) => ({ topic: "t", key, value: "" })));
      await sim.clock.after(50);
    }
    isDown = false;
    await sim.clock.after(40_000);

    assert.equal(
      sizes.reduce((sum, size) => sum + size),
      1_000,
    );
    assert.ok(sizes.length < 150, `${sizes.length} calls`);
  }));

test("a batch that throws is halved, and uses no attempts", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const callsWithBadRecord: string[] = [];
    const skipped: string[] = [];
    const listener = listen(kafka, { retry: { attempts: 2 } }, async (messages, { records }) => {
      await sim.clock.after(20);
      if (!messages.includes("7-1")) return;

      callsWithBadRecord.push(`${messages.length} records, attempt ${records.at(-1)!.attempt}`);
      throw new Error("no such account");
    });
    listener.on("dead", ({ record }) => skipped.push(String(record.value)));

    await send(
      kafka,
      Array.from({ length: 20 }, (_, index) => `${index}-1`),
    );
    await listener.start();
    await sim.clock.after(5_000);

    assert.deepEqual(skipped, ["7-1"]);
    assert.deepEqual(callsWithBadRecord, [
      "20 records, attempt 1",
      "10 records, attempt 1",
      "5 records, attempt 1",
      "1 records, attempt 1",
      "1 records, attempt 2",
    ]);
  }));

test("a batch of retries that throws uses no attempts", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const attempts: number[] = [];
    const listener = listen(kafka, { retry: { attempts: 2 } }, async (messages, batch) => {
      await sim.clock.after(20);
      if (batch.records[0]!.attempt === 1)
        for (const index of messages.keys()) batch.fail(index, new Error("deadlock"));
      else if (messages.includes("7-1")) throw new Error("no such account");
    });
    listener.on("failed", ({ record, attempt }) => attempt > 1 && attempts.push(record.offset));

    await send(
      kafka,
      Array.from({ length: 20 }, (_, index) => `${index}-1`),
    );
    await listener.start();
    await sim.clock.after(5_000);

    assert.deepEqual(attempts, [7]);
    assert.partialDeepStrictEqual(await kafka.admin().listConsumerGroupOffsets("g"), [
      { offset: 20 },
    ]);
  }));

test("closing waits until the failed records of a batch are forwarded", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const listener = listen(kafka, { retryableTopic: { attempts: 1 } }, async (_, batch) => {
      await sim.clock.after(1_000);
      for (const index of [0, 1]) batch.fail(index, new Error("deadlock"));
    });

    await send(kafka, ["a1", "b1", "c1"]);
    await listener.start();
    await sim.clock.after(500);
    await listener.stop();

    assert.partialDeepStrictEqual(await kafka.admin().listConsumerGroupOffsets("g"), [
      { offset: 3 },
    ]);
  }));

test("other keys do not wait until a failed record is forwarded", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const steps: string[] = [];
    const options = { retryableTopic: { attempts: 1 }, consumer: { maxPollRecords: 2 } };
    const listener = listen(kafka, { ...options, concurrency: 2 }, async (messages, batch) => {
      steps.push(messages.join(" "));
      await sim.clock.after(100);
      if (messages[0] === "a1") batch.fail(0, new Error("deadlock"));
    });
    listener.on("dead", () => steps.push("forwarded"));

    await send(kafka, ["a1", "b1", "b2"]);
    await listener.start();
    await sim.clock.after(5_000);

    assert.deepEqual(steps, ["a1 b1", "b2", "forwarded"]);
  }));

test("a lost partition frees one slot for each of its batches", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const options = { concurrency: 2, consumer: { maxPollRecords: 4, metadataMaxAgeMs: 1_000 } };
    const signals: AbortSignal[] = [];
    const listener = listen(kafka, options, (_, { signal }) => {
      signals.push(signal);
      return new Promise(() => {});
    });
    const messages = Array.from({ length: 40 }, (_, index) => `${index}-1`);

    await send(kafka, messages);
    await listener.start();
    await sim.clock.after(1_000);
    await kafka.admin().deleteTopic("t");
    await kafka.admin().createTopic({ name: "t" });
    await send(kafka, messages);
    await sim.clock.after(30_000);

    assert.deepEqual(
      signals.map(({ aborted }) => aborted),
      [true, true, false, false],
    );
    assert.partialDeepStrictEqual(listener.state(), { runningHandlers: 2, waitingRecords: 32 });
  }));

test("a batch's signal reads as aborted once its records are in a later call", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    await kafka.producer().send(["a", "b"].map((key) => ({ topic: "t", key, value: key })));
    const batches: { signal: AbortSignal }[] = [];
    const consumer = { autoOffsetReset: "earliest" } as const;
    const options = { groupId: "g", batch: true, ordering: "key", consumer } as const;
    const listener = new KafkaListeners(kafka).listen("t", options, (_, batch) => {
      if (batches.push(batch) === 1) throw new Error("deadlock");
    });
    await listener.start();
    await sim.clock.after(1_000);

    assert.deepEqual(
      batches.map(({ signal }) => signal.aborted),
      [true, false, false],
    );
  }));

test("a batch whose failure could not be logged is processed after a resume", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    await send(kafka, ["a1", "a2", "a3"]);
    const warn = (): void => assert.fail("the log is closed");
    const listeners = new KafkaListeners(clientOn(sim.node("app"), { ...silentLogger, warn }));

    const calls: string[] = [];
    const consumer = { autoOffsetReset: "earliest" } as const;
    const options = {
      groupId: "g",
      batch: true,
      ordering: "key",
      concurrency: 2,
      consumer,
    } as const;
    const listener = listeners.listen("t", options, (messages, batch) => {
      if (calls.push(messages.join()) === 1) batch.fail(1, new Error("locked"));
    });
    await listener.start();
    await sim.clock.after(1_000);
    assert.equal(listener.state().stoppedPartitions.length, 1);

    listener.resume();
    await sim.clock.after(1_000);
    assert.deepEqual(calls, ["a1,a2,a3", "a1", "a2,a3"]);
  }));

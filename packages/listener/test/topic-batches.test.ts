// Goal: `batch: { maxRecords, maxWaitMs }`, and `batch: true` with key order, fill batches from all
// partitions of a topic.
import assert from "node:assert/strict";
import { test } from "node:test";
import { inspect } from "node:util";
import { Kafka } from "@naru/client";
import { BROKER, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { slow } from "@naru/harness/test-size";
import {
  KafkaListeners,
  type BatchOptions,
  type ListenerBatch,
  type TopicBatchListenerOptions,
  type TopicBatchHandler,
} from "@naru/listener";
import { LoggedService } from "./logged-service.fixture.ts";

const HOUR_MS = 3_600_000;

/** Sends messages such as "2a1": partition 2, key "a". */
async function send(kafka: Kafka, messages: readonly string[], topic = "t"): Promise<void> {
  const records = messages.map((value) => ({
    topic,
    partition: Number(value[0]),
    key: value[1]!,
    value,
  }));
  await kafka.producer().send(records);
}

async function listen(
  kafka: Kafka,
  options: TopicBatchListenerOptions,
  handler: TopicBatchHandler,
) {
  const { partitions } = await kafka.admin().describeTopic("t");
  await kafka.admin().createTopic({ name: "u", numPartitions: partitions.length });

  const consumer = { autoOffsetReset: "earliest", ...options.consumer } as const;
  const listener = new KafkaListeners(kafka).listen(
    ["t", "u"],
    { groupId: "g", ...options, consumer },
    handler,
  );
  await listener.start();
  return listener;
}

test("a batch starts when it is full or its oldest record has waited, and has one topic", () =>
  withSimulatedBroker(3, async (sim, kafka) => {
    const calls: string[] = [];
    const callsAfter = (ms: number) => sim.clock.after(ms).then(() => calls.splice(0));
    await listen(kafka, { batch: { maxRecords: 4, maxWaitMs: 1_000 } }, (messages, batch) => {
      calls.push(`${batch.topic}: ${messages.toSorted().join(" ")}`);
    });

    await send(kafka, ["0a1", "1a1"]);
    await send(kafka, ["0b1", "1b1"], "u");
    assert.deepEqual(await callsAfter(600), []);

    await send(kafka, ["2a1", "0a2"]);
    await send(kafka, ["2b1"], "u");
    assert.deepEqual(await callsAfter(100), ["t: 0a1 0a2 1a1 2a1"]);
    assert.deepEqual(await callsAfter(400), ["u: 0b1 1b1 2b1"]);
  }));

test("a batch starts when the buffer can hold no more", () =>
  withSimulatedBroker(3, async (sim, kafka) => {
    let count = 0;
    const batch = { maxRecords: 10_000, maxWaitMs: HOUR_MS };
    const options = { batch, maxBufferedBytes: 100_000, consumer: { fetchMaxBytes: 100_000 } };
    await listen(kafka, options, (messages) => void (count += messages.length));

    await send(
      kafka,
      Array.from({ length: 1_500 }, (_, index) => `${index % 3}a`.padEnd(200)),
    );
    await sim.clock.after(5_000);

    assert.ok(count > 1_300, `${count} records`);
  }));

test("neither a rebalance nor close waits for the timer", () =>
  withSimulatedBroker(3, async (sim, kafka) => {
    const options = { batch: { maxRecords: 100, maxWaitMs: HOUR_MS } };
    const first = await listen(kafka, options, () => assert.fail("the batch is not due"));
    await send(kafka, ["0a1", "1a1", "2a1"]);
    await sim.clock.after(100);

    const seen: string[] = [];
    const beganMs = sim.clock.monotonicMs();
    await new KafkaListeners(kafka)
      .listen("t", { groupId: "g" }, (message) => void seen.push(message))
      .start();
    await first.stop();
    assert.ok(sim.clock.monotonicMs() - beganMs < 10_000);

    await sim.clock.after(10_000);
    assert.deepEqual(seen.toSorted(), ["0a1", "1a1", "2a1"]);
  }));

for (const [ordering, redelivered] of [
  ["partition", ["0b1", "0a2"]],
  ["key", ["0a2"]],
] as const) {
  test(`with ${ordering} order, willRedeliver names the records behind a failed one`, () =>
    withSimulatedBroker(3, async (sim, kafka) => {
      const [skipped, saved]: [string[], string[]] = [[], []];
      const options = { ordering, batch: { maxRecords: 5, maxWaitMs: 100 } };
      await listen(kafka, options, (messages, batch) => {
        for (const [index, message] of messages.entries()) {
          if (batch.willRedeliver(index)) skipped.push(message);
          else if (message === "0a1" && messages.length === 5)
            batch.fail(index, new Error("deadlock"));
          else saved.push(message);
        }
      });

      await send(kafka, ["0a1", "0b1", "0a2", "1a1", "1a2"]);
      await sim.clock.after(5_000);

      assert.deepEqual(skipped, redelivered);
      assert.deepEqual(saved.toSorted(), ["0a1", "0a2", "0b1", "1a1", "1a2"]);
      assert.ok(saved.indexOf("0a1") < saved.indexOf("0a2"));
    }));
}

for (const lostIndex of [0, 1]) {
  test(`losing partition ${lostIndex + 1} of a batch aborts it, and the other waits for its end`, () =>
    withSimulatedBroker(2, async (sim, kafka) => {
      const steps: string[] = [];
      const batch = { maxRecords: 2, maxWaitMs: 100 };
      const consumer = {
        maxPollIntervalMs: 10_000,
        partitionAssignmentStrategy: "cooperative-sticky",
      };
      const options = { batch, consumer, concurrency: 2 };
      const listener = await listen(kafka, options, async (messages, { signal, records }) => {
        steps.push(`${messages.length} began, attempt ${records[0]!.attempt}`);
        if (messages.length === 2) await sim.clock.after(60_000);
        steps.push(`${messages.length} ended, aborted: ${signal.aborted}`);
      });
      await send(kafka, [`${lostIndex}a1`]);
      await sim.clock.after(10);
      await send(kafka, [`${1 - lostIndex}a1`]);
      await sim.clock.after(1_000);

      const other = new KafkaListeners(kafka);
      await other
        .listen(["t", "u"], { groupId: "g", consumer }, () => void steps.push("moved"))
        .start();
      await sim.clock.after(70_000);

      assert.deepEqual(steps, [
        "2 began, attempt 1",
        "moved",
        "2 ended, aborted: true",
        "1 began, attempt 1",
        "1 ended, aborted: false",
      ]);
      assert.partialDeepStrictEqual(listener.state(), { runningHandlers: 0, waitingRecords: 0 });
    }));
}

for (const ordering of ["partition", "key"] as const) {
  const options = {
    ordering,
    concurrency: 8,
    batch: { maxRecords: 300, maxWaitMs: 500 },
  };
  const recordsOf = (from: number, length: number) =>
    Array.from({ length }, (_, at) => ({
      topic: "t",
      key: `${from + at}`,
      value: "x".repeat(500),
    }));

  test(`with ${ordering} order, 400 records a second make at most three calls a second`, slow, () =>
    withSimulatedBroker(100, async (sim, kafka) => {
      const sizes: number[] = [];
      await listen(kafka, options, (messages) => {
        sizes.push(messages.length);
        return sim.clock.after(20);
      });

      const producer = kafka.producer();
      for (let from = 0; from < 2_000; from += 20)
        await Promise.all([producer.send(recordsOf(from, 20)), sim.clock.after(50)]);
      await sim.clock.after(1_000);

      assert.equal(
        sizes.reduce((sum, size) => sum + size),
        2_000,
      );
      assert.ok(sizes.length <= 15, `${sizes.length} calls in 5 s`);
    }),
  );

  test(`with ${ordering} order, a backlog on 100 partitions fills its batches`, slow, () =>
    withSimulatedBroker(100, async (sim, kafka) => {
      const sizes: number[] = [];
      const listener = await listen(kafka, options, (messages) => {
        sizes.push(messages.length);
        return sim.clock.after(20);
      });
      await listener.stop();

      await kafka.producer().send(recordsOf(0, 24_000));
      await listener.start();
      await sim.clock.after(10_000);

      assert.equal(
        sizes.reduce((sum, size) => sum + size),
        24_000,
      );
      assert.ok(sizes.length <= 100 && Math.max(...sizes) === 300, `${sizes.length} calls`);
    }),
  );
}

test("the guide's size of maxBufferedBytes gives full batches", slow, () =>
  withSimulatedBroker(20, async (sim, kafka) => {
    const [concurrency, maxRecords, recordBytes] = [2, 500, 600];
    const value = "x".repeat(recordBytes);
    await kafka
      .producer()
      .send(Array.from({ length: 20_000 }, (_, at) => ({ topic: "t", partition: at % 20, value })));

    const sizes: number[] = [];
    const maxBufferedBytes = 4 * concurrency * maxRecords * (recordBytes + 400);
    const options = { concurrency, maxBufferedBytes, batch: { maxRecords, maxWaitMs: 500 } };
    await listen(kafka, options, (messages) => {
      sizes.push(messages.length);
      return sim.clock.after(200);
    });
    await sim.clock.after(20_000);

    assert.equal(
      sizes.reduce((sum, size) => sum + size),
      20_000,
    );
    assert.ok(sizes.length <= 44, `${sizes.length} calls`);
  }),
);

const kinds: Record<string, { batch: true | BatchOptions; ordering?: "key" }> = {
  "batches that wait": { batch: { maxRecords: 100, maxWaitMs: 500 } },
  "key order": { batch: true, ordering: "key" },
};

for (const [kind, options] of Object.entries(kinds)) {
  test(`with ${kind}, a call that hangs makes each of its partitions stuck`, () =>
    LoggedService.run(async ({ kafka, lines }) => {
      const { clock } = kafka.runtime;
      const listener = new KafkaListeners(kafka).listen(
        "t",
        { ...options, groupId: "g", stuckAfterMs: 10_000 },
        () => clock.after(HOUR_MS),
      );
      const reported: number[] = [];
      listener.on("stuck", ({ record }) => reported.push(record.partition));
      await listener.start();
      listener.pauseFor(1_000);
      await send(kafka, ["0a1", "0a2", "1a1", "1b1", "3a1"]);

      await clock.after(9_000);
      assert.deepEqual(listener.state().stuckPartitions, []);

      await clock.after(3_000);
      const stuck = listener
        .state()
        .stuckPartitions!.map((each) => `t-${each.partition} at offset ${each.offset}`);
      const logged = lines.map((line) => /(t-.*) is still being processed/.exec(line)?.[1]);
      const expected = ["t-0 at offset 0", "t-1 at offset 0", "t-3 at offset 0"];
      assert.deepEqual(stuck.toSorted(), expected);
      assert.deepEqual(new Set(logged), new Set(expected));
      assert.deepEqual(
        reported.toSorted((one, other) => one - other),
        [0, 1, 3],
      );
    }, 4));

  test(`with ${kind}, a batch can be logged, but reading its partition throws`, () =>
    withSimulatedBroker(1, async (_, kafka) => {
      const { promise, resolve } = Promise.withResolvers<object>();
      const listeners = new KafkaListeners(kafka);
      listeners.listen("t", { ...options, groupId: "g" }, (_messages, batch) => resolve(batch));
      await send(kafka, ["0a1"]);
      await listeners.start();
      const batch = await promise;

      assert.throws(() => (batch as ListenerBatch).partition, /records\[index\]\.partition/);
      assert.ok(!("partition" in { ...batch }));
      assert.match(inspect(batch), /topic: 't'/);
      assert.match(JSON.stringify(batch), /"topic":"t"/);
    }));
}

test("with key order, batch: true joins partitions up to the client's maxPollRecords", () =>
  withSimulatedBroker(3, async (sim, producer) => {
    await using kafka = new Kafka({
      bootstrapServers: `${BROKER}:9092`,
      runtime: sim.node("app"),
      consumer: { maxPollRecords: 5 },
    });
    const sizes: number[] = [];
    const options = { groupId: "g", batch: true, ordering: "key" } as const;
    const listener = new KafkaListeners(kafka).listen("t", options, ({ length }) =>
      sizes.push(length),
    );
    await listener.start();
    listener.pauseFor(1_000);
    await send(producer, ["0a1", "0b1", "1a1", "1b1", "2a1", "2b1", "2c1"]);
    await sim.clock.after(2_000);

    assert.deepEqual(sizes, [5, 2]);
  }));

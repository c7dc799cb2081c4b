// Goal: `batch: { maxRecords, maxWaitMs }` fills batches from all partitions of a topic.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Kafka } from "@naru/client";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { slow } from "@naru/harness/test-size";
import {
  KafkaListeners,
  type TopicBatchListenerOptions,
  type TopicBatchHandler,
} from "@naru/listener";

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
      assert.ok(!("partition" in batch));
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

test("a batch that hangs makes each of its partitions stuck", () =>
  withSimulatedBroker(4, async (sim, kafka) => {
    const options = { batch: { maxRecords: 100, maxWaitMs: 500 }, stuckAfterMs: 10_000 };
    const listener = await listen(kafka, options, () => sim.clock.after(HOUR_MS));
    const reported: string[] = [];
    listener.on("stuck", ({ record, attempt }) =>
      reported.push(`${record.partition} at ${record.offset}, attempt ${attempt}`),
    );

    await send(kafka, ["0a1", "0a2", "1a1", "1b1", "3a1"]);
    await sim.clock.after(9_000);
    assert.deepEqual(listener.state().stuckPartitions, []);

    await sim.clock.after(3_000);
    const stuck = listener
      .state()
      .stuckPartitions!.map(
        (each) => `${each.partition} at ${each.offset}, attempt ${each.attempt}`,
      );
    const expected = ["0 at 0, attempt 1", "1 at 0, attempt 1", "3 at 0, attempt 1"];
    assert.deepEqual(stuck.toSorted(), expected);
    assert.deepEqual(reported.toSorted(), expected);
  }));

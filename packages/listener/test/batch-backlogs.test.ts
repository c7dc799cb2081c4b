// A batch listener with a backlog that is many times its memory.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Kafka } from "@naru/client";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { sample, slow } from "@naru/harness/test-size";
import { KafkaListeners } from "@naru/listener";

const [PARTITIONS, RECORDS] = [30, 120];
const base = {
  groupId: "g",
  batch: true,
  concurrency: 2,
  maxBufferedBytes: 1_000_000,
  consumer: { autoOffsetReset: "earliest", maxPollRecords: 40 },
} as const;

function fill(kafka: Kafka) {
  const value = "x".repeat(1_000);
  const record = (_: unknown, at: number) => ({
    topic: "t",
    partition: at % PARTITIONS,
    key: "k",
    value,
  });
  const records = Array.from({ length: PARTITIONS * RECORDS }, record);
  return kafka.producer({ batchSize: 8_192 }).send(records);
}

function backlogCount(records: readonly { readonly partition: number }[]): number {
  return records.filter(({ partition }) => partition < PARTITIONS).length;
}

for (const ordering of ["partition", "key"] as const) {
  const options = { ...base, ordering };

  test(
    `${ordering} order: batches stay large although not every partition fits in memory`,
    slow,
    () =>
      withSimulatedBroker(PARTITIONS, async (sim, kafka) => {
        await fill(kafka);
        let [count, callCount] = [0, 0];
        await using listeners = new KafkaListeners(kafka);
        listeners.listen("t", options, (values) => {
          [count, callCount] = [count + values.length, callCount + 1];
          return sim.clock.after(500);
        });
        await listeners.start();
        await sim.clock.after(200_000);

        assert.equal(count, PARTITIONS * RECORDS);
        assert.ok(count / callCount >= 30, `${callCount} calls`);
      }),
  );

  for (const condition of sample(["are paused", "fail slowly", "hang"])) {
    test(`${ordering} order: the other partitions finish while some ${condition}`, () =>
      withSimulatedBroker(PARTITIONS, async (sim, kafka) => {
        await fill(kafka);
        const stuckCount = condition === "hang" ? 1 : 22;
        const counts = Array.from({ length: PARTITIONS }, () => 0);
        const listeners = new KafkaListeners(kafka);
        const retry = { backoff: { delay: 10 } };
        const listener = listeners.listen(
          "t",
          // A hung batch that spans partitions blocks all of them until it times out.
          { ...options, retry, handlerTimeoutMs: ordering === "key" ? 5_000 : undefined },
          async (_values, { records, signal }) => {
            const stuck = records.filter(({ partition }) => partition < stuckCount);
            await sim.clock.after(500);
            if (condition === "are paused") for (const each of stuck) listener.pause(each);
            else if (stuck.length > 0 && condition === "hang")
              await sim.clock.after(1_000_000, signal);
            else if (stuck.length > 0) throw new Error("the shard is down");
            for (const { partition } of records) counts[partition]! += 1;
          },
        );
        await listeners.start();
        await sim.clock.after(900_000);

        assert.deepEqual(new Set(counts.slice(stuckCount)), new Set([RECORDS]));
        await listeners.close();
      }));
  }
}

test("with key order, live partitions go first, and do not stop the backlog", slow, () =>
  withSimulatedBroker(PARTITIONS + 6, async (sim, kafka) => {
    await fill(kafka);
    const waitsMs: number[] = [];
    let count = 0;
    await using listeners = new KafkaListeners(kafka);
    listeners.listen("t", { ...base, ordering: "key" }, (values, { records }) => {
      count += backlogCount(records);
      for (const [at, { partition }] of records.entries())
        if (partition >= PARTITIONS) waitsMs.push(sim.clock.monotonicMs() - Number(values[at]));
      return sim.clock.after(200);
    });
    await listeners.start();

    const producer = kafka.producer();
    for (let round = 0; round < 600; round += 1) {
      const value = String(sim.clock.monotonicMs());
      const live = Array.from({ length: 6 }, (_, at) => ({
        topic: "t",
        partition: PARTITIONS + at,
        value,
      }));
      await Promise.all([producer.send(live), sim.clock.after(200)]);
    }

    assert.equal(count, PARTITIONS * RECORDS);
    const slowCount = waitsMs.filter((ms) => ms > 2_000).length;
    assert.ok(slowCount < 20, `${slowCount} calls of live partitions waited over 2 s`);
  }),
);

test("with key order, a partition is live with up to a full batch", slow, () =>
  withSimulatedBroker(PARTITIONS + 1, async (sim, kafka) => {
    await fill(kafka);
    const waitsMs: number[] = [];
    await using listeners = new KafkaListeners(kafka);
    listeners.listen("t", { ...base, ordering: "key" }, (values, { records }) => {
      for (const [at, { partition }] of records.entries())
        if (partition === PARTITIONS) waitsMs.push(sim.clock.monotonicMs() - Number(values[at]));
      return sim.clock.after(400);
    });
    await listeners.start();

    const producer = kafka.producer();
    for (let round = 0; round < 20; round += 1) {
      const record = { topic: "t", partition: PARTITIONS, value: String(sim.clock.monotonicMs()) };
      const live = Array.from({ length: 10 }, () => record);
      await Promise.all([producer.send(live), sim.clock.after(1_000)]);
    }

    assert.equal(waitsMs.filter((ms) => ms < 1_000).length, 200, waitsMs.map(Math.round).join());
  }),
);

test("with key order, many busy live partitions do not starve the backlog", slow, () =>
  withSimulatedBroker(PARTITIONS + 12, async (sim, kafka) => {
    await fill(kafka);
    let count = 0;
    await using listeners = new KafkaListeners(kafka);
    listeners.listen("t", { ...base, ordering: "key" }, (_values, { records }) => {
      count += backlogCount(records);
      return sim.clock.after(200);
    });
    await listeners.start();

    const producer = kafka.producer();
    const live = Array.from({ length: 120 }, (_, at) => ({
      topic: "t",
      partition: PARTITIONS + (at % 12),
      value: "v",
    }));
    for (let round = 0; round < 30; round += 1)
      await Promise.all([producer.send(live), sim.clock.after(1_000)]);

    assert.equal(count, PARTITIONS * RECORDS);
  }),
);

test("with key order, a backlog gets every second call beside live records that keep failing", () =>
  withSimulatedBroker(2, async (sim, kafka) => {
    const records = Array.from({ length: 410 }, (_, at) => ({
      topic: "t",
      partition: at < 400 ? 0 : 1,
      key: String(at),
      value: "v",
    }));
    await kafka.producer().send(records);
    let count = 0;
    await using listeners = new KafkaListeners(kafka);
    const retry = { backoff: { delay: 1, multiplier: 1 } };
    const options = { ...base, concurrency: 1, ordering: "key", retry } as const;
    listeners.listen("t", options, async (_values, batch) => {
      await sim.clock.after(100);
      for (const [index, { partition }] of batch.records.entries())
        if (partition === 0) count += 1;
        else batch.fail(index, new Error("the shard is down"));
    });
    await listeners.start();
    await sim.clock.after(2_500);

    assert.equal(count, 400);
  }));

test("with key order, a backlog shrinks beside live partitions that fill every slot", slow, () =>
  withSimulatedBroker(PARTITIONS + 24, async (sim, kafka) => {
    let count = 0;
    await using listeners = new KafkaListeners(kafka);
    listeners.listen("t", { ...base, ordering: "key" }, (_values, { records }) => {
      count += backlogCount(records);
      return sim.clock.after(50);
    });
    await fill(kafka);
    await listeners.start();

    const producer = kafka.producer();
    const live = Array.from({ length: 24 }, (_, at) => ({
      topic: "t",
      partition: PARTITIONS + at,
      value: "v",
    }));
    for (let round = 0; round < 100; round += 1)
      await Promise.all([producer.send(live), sim.clock.after(200)]);

    assert.equal(count, PARTITIONS * RECORDS);
  }),
);

test("with key order, a few live partitions do not make the batches of a backlog small", slow, () =>
  withSimulatedBroker(PARTITIONS + 4, async (sim, kafka) => {
    const sizes: number[] = [];
    await using listeners = new KafkaListeners(kafka);
    const consumer = { ...base.consumer, maxPollRecords: 120 };
    listeners.listen("t", { ...base, consumer, ordering: "key" }, (_values, { records }) => {
      if (backlogCount(records) > 0) sizes.push(backlogCount(records));
      return sim.clock.after(50);
    });
    await fill(kafka);
    await listeners.start();

    const producer = kafka.producer();
    const live = Array.from({ length: 4 }, (_, at) => ({
      topic: "t",
      partition: PARTITIONS + at,
      value: "v",
    }));
    for (let round = 0; round < 60; round += 1)
      await Promise.all([producer.send(live), sim.clock.after(150)]);

    assert.equal(
      sizes.reduce((sum, each) => sum + each),
      PARTITIONS * RECORDS,
    );
    assert.ok(sizes.length <= 80, `${sizes.length} calls`);
  }),
);

test("with key order, live partitions are served between long backlog calls", slow, () =>
  withSimulatedBroker(PARTITIONS + 24, async (sim, kafka) => {
    await fill(kafka);
    const producer = kafka.producer();
    const pending = new Set<string>();
    let waitMaxMs = 0;
    await using listeners = new KafkaListeners(kafka);
    listeners.listen("t", { ...base, concurrency: 4, ordering: "key" }, (values) => {
      for (const value of values) pending.delete(value);
      return sim.clock.after(200 + 200 * values.length);
    });
    await listeners.start();

    for (let round = 0; round < 15; round += 1) {
      const nowMs = sim.clock.monotonicMs();
      for (const each of pending) waitMaxMs = Math.max(waitMaxMs, nowMs - parseInt(each));

      const live = Array.from({ length: 24 }, (_, at) => ({
        topic: "t",
        partition: PARTITIONS + at,
        value: `${Math.floor(nowMs)} ${at} `.padEnd(10_000, "x"),
      }));
      for (const { value } of live) pending.add(value);
      await Promise.all([producer.send(live), sim.clock.after(10_000)]);
    }

    assert.ok(waitMaxMs < 15_000, `a live record waited for ${waitMaxMs} ms`);
  }),
);

test("with key order, a few large live records are fetched at once beside backlogs", slow, () =>
  withSimulatedBroker(PARTITIONS + 2, async (sim, kafka) => {
    await fill(kafka);
    let count = 0;
    await using listeners = new KafkaListeners(kafka);
    const consumer = { ...base.consumer, maxPollRecords: 500 };
    const options = { ...base, consumer, ordering: "key", maxBufferedBytes: 2_000_000 } as const;
    const listener = listeners.listen("t", options, (_values, { records }) => {
      for (const each of records)
        if (each.partition < PARTITIONS) listener.pause(each);
        else count += 1;
      return sim.clock.after(10);
    });
    await listeners.start();
    await sim.clock.after(20_000);

    const record = { topic: "t", partition: PARTITIONS, value: "x".repeat(100_000) };
    await kafka.producer().send(Array.from({ length: 40 }, () => record));
    await sim.clock.after(3_000);

    assert.equal(count, 40);
  }),
);

// Goal: a slow partition, record or broker does not block a client's other work.
// Method: Naru's broker and a client run in virtual time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { topic, type Serde } from "@naru/client";
import { withSimulatedBroker, BROKER } from "@naru/harness/simulation/simulated-broker";

const earliest = { topics: ["t"], autoOffsetReset: "earliest" } as const;
const value = Buffer.alloc(1_000);

test("partitions with a backlog are consumed round-robin in a slow loop", async () => {
  await withSimulatedBroker(2, async (sim, kafka) => {
    const records = Array.from({ length: 200 }, (_, n) => ({
      topic: "t",
      partition: n % 2,
      value,
    }));
    await kafka.producer({ batchSize: 0 }).send(records);
    const read: number[] = [];
    for await (const record of kafka.consumer({ ...earliest, maxPartitionFetchBytes: 5_500 })) {
      if (read.push(record.partition) === 30) break;
      await sim.clock.after(100);
    }
    assert.match(read.join(""), /^((0{5}1{5})+|(1{5}0{5})+)$/);
  });
});

test("buffered records of a paused partition do not shrink the fetches of other partitions", async () => {
  await withSimulatedBroker(2, async (sim, kafka) => {
    const producer = kafka.producer({ batchSize: 0 });
    const fill = (partition: number): Promise<unknown> =>
      producer.send(Array.from({ length: 100 }, () => ({ topic: "t", partition, value })));
    await fill(0);
    const consumer = kafka.consumer({ ...earliest, fetchMaxBytes: 50_000, maxPollRecords: 1 });
    await consumer.poll();
    consumer.pause({ topic: "t", partition: 1 });
    await sim.clock.after(1_000);
    consumer.pause({ topic: "t", partition: 0 });
    await fill(1);
    consumer.resume({ topic: "t", partition: 1 });
    const before = consumer.metrics()["fetch-total"];
    for await (const { offset } of consumer) if (offset === 99) break;
    assert.ok(consumer.metrics()["fetch-total"] - before < 10);
  });
});

test('a loop with until: "end" does not wait when the log ends with a transaction marker', async () => {
  await withSimulatedBroker(1, async (sim, kafka) => {
    await kafka
      .producer({ transactionalId: "x" })
      .transaction((tx) => tx.send({ topic: "t", value }));
    await sim.clock.after(1_000);
    const beganMs = sim.clock.monotonicMs();
    const consumer = kafka.consumer({ ...earliest, fetchMaxWaitMs: 20_000 });
    for await (const { offset } of consumer.records({ until: "end" })) assert.equal(offset, 0);
    assert.ok(sim.clock.monotonicMs() - beganMs < 1_000);
  });
});

test("an asynchronous serde's error is thrown when its value is read, and other records are unaffected", async () => {
  await withSimulatedBroker(1, async (_, kafka) => {
    await kafka.producer().send(["1", "{", "3"].map((text) => ({ topic: "t", value: text })));
    const json: Serde<unknown> = {
      async: true,
      serialize: (plain) => JSON.stringify(plain),
      deserialize: async (bytes): Promise<unknown> => JSON.parse(String(bytes)),
    };
    const consumer = kafka.consumer({ ...earliest, topics: [topic("t", { value: json })] });
    const [one, bad, three] = await consumer.poll();
    assert.throws(() => bad?.value, SyntaxError);
    assert.deepEqual([one?.value, String(bad?.raw.value), three?.value], [1, "{", 3]);
  });
});

test("a batch is sent after its linger time even while the previous batch is unacknowledged", async () => {
  await withSimulatedBroker(1, async (sim, kafka) => {
    const producer = kafka.producer({ batchSize: 1_500 });
    await producer.send({ topic: "t", value });
    await sim.clock.after(1_000);
    sim.links.partition(["client"], [BROKER]);
    const sent = producer.send([
      { topic: "t", value },
      { topic: "t", value },
    ]);
    await sim.clock.after(10);
    assert.equal(producer.metrics()["request-total"], 3);
    sim.links.heal();
    await sent;
  });
});

test("an abort signal immediately rejects every call that waits for an unreachable broker", async () => {
  await withSimulatedBroker(1, async (sim, kafka) => {
    const partitions = [{ topic: "t", partition: 0 }];
    const [producer, consumer] = [kafka.producer(), kafka.consumer({ ...earliest, groupId: "g" })];
    await producer.send({ topic: "t", value });
    await consumer.poll({ timeoutMs: 10_000 });
    const tx = await kafka.producer({ transactionalId: "x" }).beginTransaction();
    await tx.send({ topic: "t", value });
    sim.links.partition(["client"], [BROKER]);
    const sent = producer.send({ topic: "t", value });
    const stop = new AbortController();
    const { signal } = stop;
    const calls = Promise.allSettled([
      tx.commit({ signal }),
      producer.flush({ signal }),
      producer.partitionsFor("t", { signal }),
      consumer.commit(undefined, { signal }),
      consumer.committed(partitions, { signal }),
      consumer.endOffsets(partitions, { signal }),
      consumer.seekToBeginning(partitions, { signal }),
      consumer.partitionsFor("t", { signal }),
      consumer.listTopics({ signal }),
    ]);
    await sim.clock.after(10);
    const [reason, abortedMs] = [new Error("enough"), sim.clock.monotonicMs()];
    stop.abort(reason);
    for (const call of await calls) assert.deepEqual(call, { status: "rejected", reason });
    assert.equal(sim.clock.monotonicMs(), abortedMs);
    sim.links.heal();
    await sent;
  });
});

test("discarded records are fetched again without waiting for the partition's long poll", () =>
  withSimulatedBroker(3, async (sim, kafka) => {
    const send = (partition: number, length: number) =>
      kafka.producer().send(Array.from({ length }, () => ({ topic: "t", partition, value })));
    await Promise.all([send(0, 45), send(1, 40)]);
    const options = { fetchMaxBytes: 100_000, fetchMaxWaitMs: 20_000, maxPollRecords: 1 };
    await using consumer = kafka.consumer({ ...earliest, ...options });
    const [first, second, empty] = [0, 1, 2].map((partition) => ({ topic: "t", partition }));

    await consumer.poll();
    consumer.pause(empty!);
    await sim.clock.after(1_000);
    consumer.pause(first!, second!);
    consumer.resume(empty!);
    await sim.clock.after(100);

    consumer.resume(first!, second!);
    for (let count = 1; count < 85; count += 1)
      assert.equal((await consumer.poll({ timeoutMs: 1_000 })).length, 1);
  }));

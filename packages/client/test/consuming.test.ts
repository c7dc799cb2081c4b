// Goal: a consumer reads the requested records in order, and stops at the requested end.
// Method: Naru's broker and a client run in virtual time.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { inspect } from "node:util";
import { topic, type Kafka, type Payload, type Serde } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { withSimulatedBroker, BROKER, clientOn } from "@naru/harness/simulation/simulated-broker";

const earliest = { topics: ["t"], autoOffsetReset: "earliest" } as const;
const kinds = {
  "without a group": {},
  "with a classic group": { groupId: "g", enableAutoCommit: true },
  "with the consumer protocol": { groupId: "g", enableAutoCommit: true, groupProtocol: "consumer" },
} as const;

test("a paused partition does not block others, and resumes at its position", async () => {
  await withSimulatedBroker(2, async (_, kafka) => {
    await write(kafka, { partitions: 2, count: 400 });
    const consumer = kafka.consumer({ ...earliest, maxPartitionFetchBytes: 1_000 });
    const read: number[][] = [[], []];
    for await (const { partition, offset } of consumer) {
      read[partition]!.push(offset);
      if (partition === 1 && read[1]!.length === 30) consumer.pause({ topic: "t", partition: 1 });
      if (read[0]!.length === 200 && read[1]!.length === 30) {
        assert.deepEqual(consumer.paused(), [{ topic: "t", partition: 1 }]);
        consumer.resume({ topic: "t", partition: 1 });
      }
      if (read.flat().length === 400) break;
    }
    const all = Array.from({ length: 200 }, (__, offset) => offset);
    assert.deepEqual(read, [all, all]);
  });
});

test("after a seek, records from earlier fetches are not delivered", async () => {
  await withSimulatedBroker(1, async (sim, kafka) => {
    await write(kafka, { partitions: 1, count: 6 });
    const consumer = kafka.consumer(earliest);
    const read: number[] = [];
    for await (const { offset } of consumer) {
      read.push(offset);
      if (read.length === 3) consumer.seek({ topic: "t", partition: 0, offset: 5 });
      // At this point a fetch is long-polling at the log end.
      if (read.length === 4) {
        void sim.clock.after(200).then(() => {
          consumer.seek({ topic: "t", partition: 0, offset: 4 });
        });
      }
      if (read.length === 6) break;
    }
    assert.deepEqual(read, [0, 1, 2, 5, 4, 5]);
  });
});

test("with autoOffsetReset none, a seek before the first poll replaces the missing offset", () =>
  withSimulatedBroker(2, async (sim, kafka) => {
    await write(kafka, { partitions: 2, count: 4 });
    const [first, second] = [
      { topic: "t", partition: 0 },
      { topic: "t", partition: 1 },
    ];
    const consumer = kafka.consumer({ autoOffsetReset: "none" });
    await consumer.assign([first, second]);
    await sim.clock.after(1_000);

    consumer.seek({ ...first, offset: 2 });
    await assert.rejects(consumer.poll(), { code: "OFFSET_OUT_OF_RANGE", topicPartition: second });
    consumer.seek({ ...second, offset: 1 });
    const records = await consumer.poll();
    assert.deepEqual(
      records.map(({ partition, offset }) => [partition, offset]),
      [[1, 1]],
    );
  }));

test("records keep their order regardless of how long their serdes take", async () => {
  await withSimulatedBroker(1, async (sim, kafka) => {
    const late = async <T>(value: T, ms: number): Promise<T> => {
      await sim.clock.after(ms);
      return value;
    };
    const value: Serde<number> = {
      async: true,
      serialize: (ms) => late(String(ms), ms),
      deserialize: (bytes) => late(Number(bytes), Number(bytes)),
    };
    const delays = [30, 1, 20, 0, 10];
    const slow = topic("t", { value });
    const producer = kafka.producer();
    await Promise.all(delays.map((ms) => producer.send({ topic: slow, value: ms })));
    const consumer = kafka.consumer({ topics: [slow], autoOffsetReset: "earliest" });
    const read: (number | null)[] = [];
    for await (const record of consumer.records({ until: "end" })) read.push(record.value);
    assert.deepEqual(read, delays);
  });
});

test("a batch committed by a transaction is not redelivered after a break", async () => {
  await withSimulatedBroker(1, async (_, kafka) => {
    await write(kafka, { partitions: 1, count: 3 });
    const consumer = kafka.consumer({ ...earliest, groupId: "g", enableAutoCommit: false });
    const producer = kafka.producer({ transactionalId: "one" });
    for await (const batch of consumer.batches()) {
      assert.ok(await producer.transaction(batch, () => {}));
      break;
    }
    for await (const { records } of consumer.batches({ until: "end" })) {
      assert.fail(`${records.length} records were redelivered`);
    }
  });
});

test("a slow consumer buffers little more than fetchMaxBytes", async () => {
  const [partitions, recordBytes, fetchMaxBytes] = [32, 10_000, 100_000];
  await withSimulatedBroker(partitions, async (sim, kafka) => {
    const value = Buffer.alloc(recordBytes);
    await write(kafka, { partitions, count: 10 * partitions, value });
    const consumer = kafka.consumer({ ...earliest, fetchMaxBytes, maxPollRecords: 1 });
    await consumer.poll();
    await sim.clock.after(60_000);
    const fetchedBytes = consumer.metrics()["bytes-consumed-total"];
    // The broker returns at least one batch on each of the two connections.
    const most = fetchMaxBytes + 3 * recordBytes;
    assert.ok(fetchedBytes <= most, `${fetchedBytes} bytes, at most ${most} were expected`);
    let count = 0;
    for await (const _ of consumer.records({ until: "end" })) count += 1;
    assert.ok(count >= 9 * partitions);
  });
});

test("an idle consumer sends at most one fetch per fetchMaxWaitMs", async () => {
  await withSimulatedBroker(8, async (_, kafka) => {
    const consumer = kafka.consumer({ ...earliest, fetchMaxWaitMs: 500 });
    assert.deepEqual(await consumer.poll({ timeoutMs: 60_000 }), []);
    const fetches = consumer.metrics()["fetch-total"];
    assert.ok(fetches > 0 && fetches <= 60_000 / 500, `${fetches} fetches in a minute`);
  });
});

for (const [kind, options] of Object.entries(kinds)) {
  test(`a consumer resumes after an outage and logs it once, ${kind}`, async () => {
    await withSimulatedBroker(1, async (sim, kafka) => {
      const logged: string[] = [];
      const logger = { ...silentLogger, warn: (line: string) => void logged.push(line) };
      const consumer = clientOn(sim.node("reader"), logger).consumer({ ...earliest, ...options });
      await write(kafka, { partitions: 1, count: 2 });
      const read: number[] = [];
      for await (const { offset } of consumer) {
        read.push(offset);
        if (read.length === 2) {
          void sim.clock.after(5_000).then(async () => {
            sim.links.partition(["reader"], [BROKER]);
            await sim.clock.after(60_000);
            sim.links.heal();
            await write(kafka, { partitions: 1, count: 1 });
          });
        }
        if (read.length === 3) break;
      }
      await consumer.close();
      assert.deepEqual(read, [0, 1, 2]);
      // The fetcher, the metadata updater and the coordinator each log the failure and the
      // recovery. The loop may end before the next metadata request.
      const sources = kind === "without a group" ? 2 : 3;
      const [begun, ended] = ["Retrying.", "recovered."].map(
        (end) => logged.filter((line) => line.endsWith(end)).length,
      ) as [number, number];
      assert.equal(begun, sources, logged.join("\n"));
      assert.ok(ended === sources || ended === sources - 1, logged.join("\n"));
    });
  });
}

for (const [kind, options] of Object.entries({
  "with cooperative members": {
    groupId: "g",
    enableAutoCommit: true,
    partitionAssignmentStrategy: "cooperative-sticky",
  },
  "with the consumer protocol": {
    groupId: "g",
    enableAutoCommit: true,
    groupProtocol: "consumer" as const,
  },
})) {
  test(`a loop with until: "end" waits for a newly subscribed topic, ${kind}`, async () => {
    await withSimulatedBroker(1, async (_, kafka) => {
      const consumer = kafka.consumer({ ...earliest, ...options });
      const countUpToEnd = async (): Promise<number> => {
        let count = 0;
        for await (const __ of consumer.records({ until: "end" })) count += 1;
        return count;
      };
      assert.equal(await countUpToEnd(), 0);
      await kafka.admin().createTopic({ name: "u", numPartitions: 1 });
      await kafka.producer().send({ topic: "u", value: "one" });
      consumer.subscribe(["t", "u"]);
      assert.equal(await countUpToEnd(), 1);
      // A subscription change that is reverted, or that adds a missing topic, must not block.
      consumer.subscribe(["t"]);
      consumer.subscribe(["t", "u"]);
      assert.equal(await countUpToEnd(), 0);
      consumer.subscribe(["t", "u", "missing"]);
      assert.equal(await countUpToEnd(), 0);
      await consumer.close();
    });
  });
}

test("awaiting close() inside the consume loop times out and logs a warning", async () => {
  await withSimulatedBroker(1, async (sim, kafka) => {
    await write(kafka, { partitions: 1, count: 2 });
    const logged: string[] = [];
    const logger = { ...silentLogger, warn: (line: string) => void logged.push(line) };
    const consumer = clientOn(sim.node("reader"), logger).consumer({
      ...earliest,
      groupId: "g",
      enableAutoCommit: true,
    });
    const read: number[] = [];
    for await (const { offset } of consumer) {
      read.push(offset);
      await consumer.close({ timeoutMs: 1_000 });
    }
    assert.deepEqual(read, [0]);
    assert.match(logged.join("\n"), /^consumer: closed after 1000 ms .* Use stop\(\) there\.$/);
  });
});

test("with latest, an offset below the log start skips no remaining record", async () => {
  await withSimulatedBroker(1, async (_, kafka) => {
    await write(kafka, { partitions: 1, count: 10 });
    await kafka.admin().deleteRecords([{ topic: "t", partition: 0, beforeOffset: 4 }]);
    const topicPartition = { topic: "t", partition: 0 };
    const options = { ...earliest, autoOffsetReset: "latest" } as const;
    const consumer = kafka.consumer(options);
    const read: number[] = [];
    await consumer.poll({ timeoutMs: 1_000 });
    for (const offset of [2, 1_000]) {
      consumer.seek({ ...topicPartition, offset });
      for (const record of await consumer.poll({ timeoutMs: 1_000 })) read.push(record.offset);
      assert.equal(consumer.position(topicPartition), 10);
    }
    assert.deepEqual(read, [4, 5, 6, 7, 8, 9]);
  });
});

test("a long poll does not delay a partition that is assigned later", async () => {
  await withSimulatedBroker(2, async (sim, kafka) => {
    const consumer = kafka.consumer({ autoOffsetReset: "earliest", fetchMaxWaitMs: 20_000 });
    const partitions = [0, 1].map((partition) => ({ topic: "t", partition }));
    await consumer.assign(partitions.slice(0, 1));
    await consumer.poll({ timeoutMs: 1_000 });
    await consumer.assign(partitions);
    await consumer.poll({ timeoutMs: 1_000 });
    await kafka.producer().send({ ...partitions[1]!, value: "x" });
    const sentMs = sim.clock.monotonicMs();
    assert.equal((await consumer.poll({ timeoutMs: 30_000 })).length, 1);
    assert.ok(sim.clock.monotonicMs() - sentMs < 600);
  });
});

for (const [kind, options] of Object.entries(kinds)) {
  test(`a consumer ${kind} delivers nothing until onPartitionsAssigned succeeds`, async () => {
    await withSimulatedBroker(1, async (sim, kafka) => {
      await write(kafka, { partitions: 1, count: 5 });
      const events: unknown[] = [];
      const consumer = kafka.consumer({
        ...options,
        topics: ["t"],
        onPartitionsAssigned: async (partitions) => {
          await sim.clock.after(1_000);
          for (const partition of partitions) {
            if (events.length < 2) throw new Error("no database");
            consumer.seek({ ...partition, offset: 3 });
          }
        },
      });

      const loop = async () => {
        for await (const { offset } of consumer.records({ until: "end" })) events.push(offset);
      };
      for (const _ of [1, 2, 3]) await loop().catch((error: Error) => events.push(error.message));

      assert.deepEqual(events, ["no database", "no database", 3, 4]);
    });
  });

  test(`a consumer ${kind} reads an assignment that was not awaited`, async () => {
    await withSimulatedBroker(1, async (_, kafka) => {
      await write(kafka, { partitions: 1, count: 3 });
      const consumer = kafka.consumer({ ...options, autoOffsetReset: "earliest" });

      void consumer.assign([{ topic: "t", partition: 0 }]);

      assert.equal((await consumer.poll({ timeoutMs: 20_000 })).length, 3);
      assert.deepEqual(await consumer.poll({ timeoutMs: 20_000 }), []);
      assert.equal(consumer.groupMetadata().memberId, "");
    });
  });
}

test("spreading consumed headers into an object fails with the correct form", async () => {
  await withSimulatedBroker(1, async (_, kafka) => {
    const producer = kafka.producer();
    await producer.send({ topic: "t", value: "x", headers: { a: "1" } });
    const [record] = await kafka.consumer(earliest).poll();
    const headers = Object.fromEntries(Object.entries(record!.headers)) as never;

    await assert.rejects(producer.send({ topic: "t", value: "x", headers }), /\[\.\.\.record\.h/);
  });
});

test("a missing topic is logged once, and consumed when it is created", async () => {
  await withSimulatedBroker(1, async (sim, kafka) => {
    const logged: string[] = [];
    const logger = { ...silentLogger, warn: (line: string) => void logged.push(line) };
    const options = { ...earliest, topics: ["u"], allowAutoCreateTopics: false };
    const consumer = clientOn(sim.node("reader"), logger).consumer(options);
    assert.deepEqual(await consumer.poll({ timeoutMs: 60_000 }), []);
    assert.deepEqual(logged, [
      "consumer: topic u does not exist. It will be consumed once it is created.",
    ]);
    await kafka.admin().createTopic({ name: "u", numPartitions: 1 });
    await kafka.producer().send({ topic: "u", value: "x" });
    assert.equal((await consumer.poll({ timeoutMs: 10_000 })).length, 1);
    assert.deepEqual(logged.slice(1), ["consumer: topic u: recovered."]);
  });
});

test("startingPositions returns the starting offsets and the committed metadata", async () => {
  await withSimulatedBroker(2, async (_, kafka) => {
    await write(kafka, { partitions: 2, count: 8 });
    const partitions = [0, 1].map((partition) => ({ topic: "t", partition }));
    const committed = { ...partitions[0]!, offset: 3, metadata: "a note" };
    await kafka.admin().alterConsumerGroupOffsets("g", [committed]);
    const consumer = kafka.consumer({ groupId: "g", autoOffsetReset: "latest" });
    await consumer.assign(partitions);
    assert.deepEqual(await consumer.startingPositions(partitions), [
      committed,
      { ...partitions[1]!, offset: 4, metadata: undefined },
    ]);
  });
});

describe("a consumer closes within its timeout while its brokers are down", () => {
  for (const [kind, options] of Object.entries(kinds)) {
    test(`${kind}, both while idle and while a handler hangs`, async () => {
      for (const work of [async () => {}, () => new Promise<void>(() => {})]) {
        await withSimulatedBroker(1, async (sim, kafka) => {
          await write(kafka, { partitions: 1, count: 1 });
          const consumer = kafka.consumer({ ...earliest, ...options });
          const read: number[] = [];
          const loop = async (): Promise<void> => {
            for await (const { offset } of consumer) {
              read.push(offset);
              await work();
            }
          };
          void loop();
          while (read.length === 0) await sim.clock.after(100);
          sim.links.crash(BROKER);
          await sim.clock.after(10_000);
          const beganMs = sim.clock.monotonicMs();
          await consumer.close({ timeoutMs: 5_000 });
          // This closes the consumer a second time, which returns immediately.
          await kafka.close({ timeoutMs: 5_000 });
          assert.ok(sim.clock.monotonicMs() - beganMs <= 5_000);
        });
      }
    });
  }
});

test("offset queries return the log start and the first record at a time", () =>
  withSimulatedBroker(1, async (_, kafka) => {
    const first = { topic: "t", partition: 0 };
    const records = [10, 20, 30, 40].map((timestamp) => ({ ...first, value: "", timestamp }));
    await kafka.producer().send(records);
    await kafka.admin().deleteRecords([{ ...first, beforeOffset: 1 }]);
    const consumer = kafka.consumer({});

    assert.deepEqual(await consumer.beginningOffsets([first]), [{ ...first, offset: 1 }]);
    assert.partialDeepStrictEqual(await consumer.offsetsForTimes([{ ...first, timestamp: 25 }]), [
      { ...first, offset: 2, timestamp: 30 },
    ]);
    assert.deepEqual(await consumer.offsetsForTimes([{ ...first, timestamp: 41 }]), []);

    await consumer.assign([first]);
    await consumer.seekToBeginning();
    assert.deepEqual(
      (await consumer.poll()).map(({ offset }) => offset),
      [1, 2, 3],
    );
    await consumer.seekToBeginning([first]);
    await consumer.seekToEnd();
    assert.equal(consumer.position(first), 4);
  }));

test("listTopics includes topics that the consumer has never used", () =>
  withSimulatedBroker(2, async (sim) => {
    const topics = await clientOn(sim.node("reader")).consumer({}).listTopics();
    assert.deepEqual(
      topics.map(({ name, partitions }) => [name, partitions.length]),
      [["t", 2]],
    );
  }));

test("a consumer without a group rejects commits and ignores enforceRebalance", () =>
  withSimulatedBroker(1, async (_, kafka) => {
    await write(kafka, { partitions: 1, count: 2 });
    const consumer = kafka.consumer({ ...earliest, maxPollRecords: 1 });
    const [record] = await consumer.poll();

    await assert.rejects(consumer.commit(record), { code: "INVALID_GROUP_ID" });
    consumer.enforceRebalance();
    assert.equal((await consumer.poll())[0]?.offset, 1);
  }));

test("a consumer runs one loop at a time, and an ended loop delivers nothing", () =>
  withSimulatedBroker(1, async (_, kafka) => {
    await write(kafka, { partitions: 1, count: 2 });
    const consumer = kafka.consumer(earliest);
    const loop = consumer.records();
    await loop.next();
    assert.throws(() => consumer.batches(), /already being iterated/);

    await loop.return!();
    assert.equal((await consumer.records().next()).value.offset, 0);
    assert.deepEqual(await loop.next(), { value: undefined, done: true });
  }));

test("a lazy record is logged with its fields", () =>
  withSimulatedBroker(1, async (_, kafka) => {
    await write(kafka, { partitions: 1, count: 1 });
    const [record] = await kafka.consumer(earliest).poll({ lazy: true });
    assert.match(inspect(record), /offset: 0,.*value: <Buffer 78>/s);
  }));

interface WrittenRecords {
  readonly partitions: number;
  readonly count: number;
  readonly value?: Payload;
}

/** Writes records to the partitions round-robin. */
async function write(
  kafka: Kafka,
  { partitions, count, value = "x" }: WrittenRecords,
): Promise<void> {
  const records = Array.from({ length: count }, (_, at) => ({
    topic: "t",
    partition: at % partitions,
    value,
  }));
  await kafka.producer().send(records);
}

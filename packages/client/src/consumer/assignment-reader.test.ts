// Goal: no broker response causes a skipped record or a busy fetch loop.
// Method: a broker with scripted fetch responses, in virtual time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, codeOf } from "@naru/protocol";
import { intervalsOf } from "../scripted-broker.fixture.ts";
import { topic } from "../serdes/topic.ts";
import type { Serde } from "../serdes/serde.ts";
import { Consumer } from "./consumer.ts";
import { ScriptedCoordinator } from "./group/scripted-coordinator.fixture.ts";
import { batch, Broker } from "./scripted-log.fixture.ts";

function damaged(bytes: Uint8Array): Uint8Array {
  return bytes.with(bytes.length - 1, bytes.at(-1)! ^ 1);
}

test("records before a corrupt batch are delivered, and then every poll throws", async () => {
  const broker = await Broker.start();
  const bytes = Buffer.concat([batch(0, 3), damaged(batch(3, 2))]);
  broker.respond = (offset) => ({
    records: offset < 3 ? bytes : bytes.subarray(batch(0, 3).length),
  });
  const consumer = broker.consumer();
  const first = await broker.cluster.run(consumer.poll());
  assert.equal(first.length, 3);
  await assert.rejects(broker.cluster.run(consumer.poll()), { code: "CORRUPT_MESSAGE" });
  await assert.rejects(broker.cluster.run(consumer.poll()), { code: "CORRUPT_MESSAGE" });
  await broker.cluster.run(consumer.close());
});

test("a batch in an old message format throws instead of being skipped", async () => {
  const broker = await Broker.start();
  const old = batch(0, 3);
  old[16] = 1;
  broker.respond = () => ({ records: old });
  const consumer = broker.consumer();
  await assert.rejects(broker.cluster.run(consumer.poll()), /a format older than version 2/);
  await broker.cluster.run(consumer.close());
});

test("a new loop can start after a loop has thrown", async () => {
  const broker = await Broker.start();
  broker.respond = () => ({ records: damaged(batch(0, 3)) });
  const consumer = broker.consumer();
  for (let at = 0; at < 3; at += 1) {
    const loop = async (): Promise<void> => {
      for await (const _ of consumer);
    };
    await assert.rejects(broker.cluster.run(loop()), { code: "CORRUPT_MESSAGE" });
  }
  await broker.cluster.run(consumer.close());
});

test("a record is redelivered after its asynchronous serde fails", async () => {
  const broker = await Broker.start();
  broker.respond = (offset) => (offset < 3 ? { records: batch(0, 3) } : undefined);
  let failures = 2;
  const value: Serde<string> = {
    async: true,
    serialize: (text) => Promise.resolve(text),
    deserialize: (bytes) => {
      if (String(bytes) !== "1" || failures === 0) return Promise.resolve(String(bytes));
      failures -= 1;
      return Promise.reject(new RangeError("the registry is away"));
    },
  };
  const consumer = new Consumer(broker.cluster.client(), {
    topics: [topic("t", { value })],
    autoOffsetReset: "earliest",
  });
  const read: number[] = [];
  const loop = async (): Promise<void> => {
    for await (const record of consumer) {
      read.push(Number(record.value));
      if (record.offset === 2) break;
    }
  };
  await assert.rejects(broker.cluster.run(loop()), /registry is away/);
  await assert.rejects(broker.cluster.run(loop()), /registry is away/);
  await broker.cluster.run(loop());
  assert.deepEqual(read, [0, 1, 2]);
  await broker.cluster.run(consumer.close());
});

test("an unauthorized partition is retried with backoff, and only one error is queued", async () => {
  const broker = await Broker.start();
  const fetchesMs: number[] = [];
  broker.respond = () => {
    fetchesMs.push(broker.cluster.nowMs);
    return { errorCode: codeOf("TOPIC_AUTHORIZATION_FAILED") };
  };
  const consumer = broker.consumer();
  await assert.rejects(broker.cluster.run(consumer.poll()), { code: "TOPIC_AUTHORIZATION_FAILED" });
  await broker.pass(10_000);
  // Rounding down removes the network latency.
  const backoffsMs = intervalsOf(fetchesMs).map((ms) => ms - (ms % 10));
  assert.deepEqual(backoffsMs.slice(0, 6), [100, 200, 400, 800, 1_000, 1_000]);
  broker.respond = () => undefined;
  await broker.pass(2_000);
  await assert.rejects(broker.cluster.run(consumer.poll()), { code: "TOPIC_AUTHORIZATION_FAILED" });
  assert.deepEqual(await broker.cluster.run(consumer.poll()), []);
  await broker.cluster.run(consumer.close());
});

test('a loop with until: "end" throws the error of the end offset lookup', async () => {
  const broker = await Broker.start();
  const consumer = broker.consumer();
  await broker.cluster.run(consumer.poll({ timeoutMs: 100 }));
  broker.lookup = "TOPIC_AUTHORIZATION_FAILED";
  for (let at = 0; at < 2; at += 1) {
    const loop = async (): Promise<void> => {
      for await (const _ of consumer.records({ until: "end" }));
    };
    await assert.rejects(broker.cluster.run(loop()), { code: "TOPIC_AUTHORIZATION_FAILED" });
  }
  await broker.cluster.run(consumer.close());
});

test("an unprocessed record is redelivered after the log is truncated at a later offset", async () => {
  const broker = await Broker.start();
  broker.respond = (offset) =>
    offset < 4
      ? { records: batch(0, 5) }
      : offset === 5
        ? { divergingEpoch: { epoch: 2, endOffset: 4 } }
        : undefined;
  const consumer = broker.consumer();
  const read: number[] = [];
  for (const _ of [1, 2]) {
    const loop = async (): Promise<void> => {
      for await (const { offset } of consumer) {
        read.push(offset);
        await broker.cluster.sim.clock.after(1_000);
        break;
      }
    };
    await broker.cluster.run(loop());
  }
  assert.deepEqual(read, [0, 0]);
  await broker.cluster.run(consumer.close());
});

test("a diverging epoch that ends at the fetch offset is not treated as truncation", async () => {
  const broker = await Broker.start();
  const consumer = broker.consumer({ autoOffsetReset: "none" });
  await assert.rejects(broker.cluster.run(consumer.poll()), /has no committed offset/);
  let isFirst = true;
  broker.respond = () => {
    const divergingEpoch = { epoch: 2, endOffset: 5 };
    const response = isFirst ? { divergingEpoch } : { records: batch(5, 3) };
    isFirst = false;
    return response;
  };
  consumer.seek({ topic: "t", partition: 0, offset: 5 });
  assert.equal((await broker.cluster.run(consumer.poll())).length, 3);
  await broker.cluster.run(consumer.close());
});

test("buffered records are still delivered after a prefetch fails with OFFSET_OUT_OF_RANGE", async () => {
  const broker = await Broker.start();
  broker.respond = (offset) =>
    offset === 0 ? { records: batch(0, 5) } : { errorCode: codeOf("OFFSET_OUT_OF_RANGE") };
  const consumer = broker.consumer({ autoOffsetReset: "latest" });
  broker.end = 0;
  const read: number[] = [];
  const loop = async (): Promise<void> => {
    for await (const { offset } of consumer) {
      read.push(offset);
      await broker.cluster.sim.clock.after(1_000);
      if (read.length === 5) break;
    }
  };
  await broker.cluster.run(loop());
  assert.deepEqual(read, [0, 1, 2, 3, 4]);
  await broker.cluster.run(consumer.close());
});

test("an open transaction does not cause a busy fetch loop", async () => {
  const broker = await Broker.start(2);
  const consumer = broker.consumer({ isolationLevel: "read_committed" });
  broker.respond = () => ({ lastStableOffset: 0 });
  await broker.cluster.run(consumer.poll({ timeoutMs: 1_000 }));
  consumer.pause({ topic: "t", partition: 0 });
  await broker.pass(1_000);
  consumer.resume({ topic: "t", partition: 0 });
  const before = broker.fetchCount;
  await broker.pass(10_000);
  assert.ok(broker.fetchCount - before < 50, `${broker.fetchCount - before} fetches`);
  await broker.cluster.run(consumer.close());
});

test("with autoOffsetReset none, every poll throws for a missing or out-of-range offset", async () => {
  const broker = await Broker.start();
  const consumer = broker.consumer({ autoOffsetReset: "none" });
  const poll = (): Promise<unknown> => broker.cluster.run(consumer.poll());
  await assert.rejects(poll(), /has no committed offset/);
  await assert.rejects(poll(), /has no committed offset/);
  broker.respond = () => ({ errorCode: codeOf("OFFSET_OUT_OF_RANGE") });
  consumer.seek({ topic: "t", partition: 0, offset: 20 });
  await assert.rejects(poll(), /offset 20 is out of range/);
  await assert.rejects(poll(), /offset 20 is out of range/);
  await broker.cluster.run(consumer.close());
});

test("processed offsets are committed before assign() replaces the partitions", async () => {
  const broker = await Broker.start(2);
  const coordinator = new ScriptedCoordinator(broker.cluster);
  broker.respond = (offset) => (offset < 3 ? { records: batch(0, 3) } : undefined);
  const consumer = new Consumer(broker.cluster.client(), { groupId: "g" });
  await broker.cluster.run(consumer.assign([{ topic: "t", partition: 0 }]));
  assert.equal((await broker.cluster.run(consumer.poll())).length, 3);
  await broker.cluster.run(consumer.poll({ timeoutMs: 0 }));
  await broker.cluster.run(consumer.assign([{ topic: "t", partition: 1 }]));
  assert.deepEqual(coordinator.commits, ["t-0: 3"]);
  await broker.cluster.run(consumer.close());
});

test("processed offsets of manually assigned partitions are committed on unsubscribe", async () => {
  const broker = await Broker.start();
  const coordinator = new ScriptedCoordinator(broker.cluster);
  broker.respond = (offset) => (offset < 3 ? { records: batch(0, 3) } : undefined);
  const consumer = new Consumer(broker.cluster.client(), { groupId: "g" });
  await broker.cluster.run(consumer.assign([{ topic: "t", partition: 0 }]));
  assert.equal((await broker.cluster.run(consumer.poll())).length, 3);
  await broker.cluster.run(consumer.poll({ timeoutMs: 0 }));
  await broker.cluster.run(consumer.unsubscribe());
  assert.deepEqual(coordinator.commits, ["t-0: 3"]);
  await broker.cluster.run(consumer.close());
});

test("partitions of a deleted topic are revoked even though their offsets cannot be committed", async () => {
  const broker = await Broker.start();
  const coordinator = new ScriptedCoordinator(broker.cluster);
  broker.respond = (offset) => (offset < 3 ? { records: batch(0, 3) } : undefined);
  const consumer = broker.consumer({ groupId: "g" });
  assert.equal((await broker.cluster.run(consumer.poll())).length, 3);
  await broker.cluster.run(consumer.poll({ timeoutMs: 0 }));
  broker.cluster.topics.delete("t");
  broker.respond = () => ({ errorCode: codeOf("UNKNOWN_TOPIC_OR_PARTITION") });
  const refusals = Array.from({ length: 1_000 }, () => "UNKNOWN_TOPIC_OR_PARTITION" as const);
  coordinator.fail(apis.OffsetCommit, ...refusals);
  await broker.pass(10_000);
  assert.deepEqual(consumer.assignment(), []);
  await broker.cluster.run(consumer.close());
});

test("a queued commit is rejected if its partition is lost while it waits", async () => {
  const broker = await Broker.start();
  const coordinator = new ScriptedCoordinator(broker.cluster);
  broker.respond = (offset) => (offset < 3 ? { records: batch(0, 3) } : undefined);
  const consumer = broker.consumer({ groupId: "g", enableAutoCommit: false });
  const records = await broker.cluster.run(consumer.poll());
  coordinator.fail(apis.OffsetCommit, "silent", "ILLEGAL_GENERATION");
  const commits = Promise.allSettled([consumer.commit(records[0]), consumer.commit(records[1])]);
  coordinator.fail(apis.Heartbeat, "UNKNOWN_MEMBER_ID");
  const [, second] = await broker.cluster.run(commits);
  assert.equal(second.status, "rejected");
  assert.deepEqual(coordinator.commits, []);
  await broker.cluster.run(consumer.close());
});

test("a manually committed record is not redelivered after a break", async () => {
  const broker = await Broker.start();
  const coordinator = new ScriptedCoordinator(broker.cluster);
  broker.respond = (offset) => (offset < 3 ? { records: batch(0, 3) } : undefined);
  const consumer = broker.consumer({ groupId: "g", enableAutoCommit: false });
  const read: number[] = [];
  const loop = async (): Promise<void> => {
    for await (const { topic: name, partition, offset } of consumer) {
      read.push(offset);
      await consumer.commit([{ topic: name, partition, offset: offset + 1 }]);
      break;
    }
  };
  for (const _ of [1, 2, 3]) await broker.cluster.run(loop());
  assert.deepEqual(read, [0, 1, 2]);
  assert.deepEqual(coordinator.commits, ["t-0: 1", "t-0: 2", "t-0: 3"]);
  await broker.cluster.run(consumer.close());
});

test("offsets are committed with the leader epoch of the last processed record", async () => {
  const broker = await Broker.start();
  const coordinator = new ScriptedCoordinator(broker.cluster);
  const log = Buffer.concat([batch(0, 3, 1), batch(3, 3, 4)]);
  broker.respond = (offset) => (offset < 6 ? { records: log } : undefined);
  for (const last of [3, 4]) {
    const consumer = broker.consumer({ groupId: "g", enableAutoCommit: true });
    const loop = async (): Promise<void> => {
      for await (const { offset } of consumer) if (offset === last) break;
    };
    await broker.cluster.run(loop());
    await broker.cluster.run(consumer.close());
  }
  assert.deepEqual(coordinator.commits, ["t-0: 3", "t-0: 4"]);
  assert.deepEqual(coordinator.committedEpochs, [1, 4]);
});

test('a loop with until: "end" uses the latest subscription', async () => {
  const broker = await Broker.start();
  broker.end = 0;
  broker.cluster.topics.set("u", { leaders: [1] });
  const consumer = broker.consumer({ topics: ["u"] });
  assert.equal(await broker.cluster.run(countUpToEnd(consumer)), 0);
  broker.end = 3;
  broker.respond = (offset) => (offset < 3 ? { records: batch(0, 3) } : undefined);
  consumer.subscribe(["t"]);
  await broker.pass(0);
  assert.equal(await broker.cluster.run(countUpToEnd(consumer)), 3);
  await broker.cluster.run(consumer.close());
});

test('a loop with until: "end" waits for the cooperative rebalance that adds a new topic', async () => {
  const broker = await Broker.start();
  const coordinator = new ScriptedCoordinator(broker.cluster);
  const partitionAssignmentStrategy = "cooperative-sticky";
  broker.cluster.topics.set("u", { leaders: [] });
  const consumer = broker.consumer({
    topics: ["u"],
    groupId: "g",
    enableAutoCommit: true,
    partitionAssignmentStrategy,
  });
  assert.equal(await broker.cluster.run(countUpToEnd(consumer)), 0);
  broker.end = 3;
  broker.respond = (offset) => (offset < 3 ? { records: batch(0, 3) } : undefined);
  consumer.subscribe(["u", "t"]);
  assert.equal(await broker.cluster.run(countUpToEnd(consumer)), 3);
  assert.match(coordinator.joins.at(-1)?.reason ?? "", /topics of the subscription changed/);
  await broker.cluster.run(consumer.close());
});

test('a loop with until: "end" waits to join the group after an earlier manual assignment', async () => {
  const broker = await Broker.start();
  const coordinator = new ScriptedCoordinator(broker.cluster);
  broker.end = 3;
  broker.respond = (offset) => (offset < 3 ? { records: batch(0, 3) } : undefined);
  const consumer = new Consumer(broker.cluster.client(), { groupId: "g", enableAutoCommit: true });
  await broker.cluster.run(consumer.assign([]));
  await broker.cluster.run(consumer.unsubscribe());
  consumer.subscribe(["t"]);
  assert.equal(await broker.cluster.run(countUpToEnd(consumer)), 3);
  assert.equal(coordinator.joins.length, 2);
  await broker.cluster.run(consumer.close());
});

for (const topics of [["t"], /^t$/]) {
  test(`reading ${String(topics)} to the end waits for brokers that are initially unreachable`, async () => {
    const broker = await Broker.start();
    broker.end = 3;
    broker.respond = (offset) => (offset < 3 ? { records: batch(0, 3) } : undefined);
    const metadata = broker.cluster.scripts.get(apis.Metadata.key)!;
    broker.cluster.on(apis.Metadata, () => Promise.resolve("hang-up"));
    void broker.cluster.sim.clock.after(5_000).then(() => {
      broker.cluster.on(apis.Metadata, metadata);
    });
    const consumer = broker.consumer({ topics });
    assert.equal(await broker.cluster.run(countUpToEnd(consumer)), 3);
    assert.ok(broker.cluster.sim.clock.monotonicMs() < 60_000);
    await broker.cluster.run(consumer.close());
  });
}

test('a loop with until: "end" stops at the end offset even if compaction left a gap there', async () => {
  const broker = await Broker.start();
  broker.end = 5;
  const bytes = Buffer.concat([batch(0, 3), batch(6, 3)]);
  broker.respond = (offset) =>
    offset < 9 ? { records: offset < 3 ? bytes : batch(6, 3) } : undefined;
  const consumer = broker.consumer();
  assert.equal(await broker.cluster.run(countUpToEnd(consumer)), 3);
  const [next] = await broker.cluster.run(consumer.poll());
  assert.equal(next?.offset, 6);
  await broker.cluster.run(consumer.close());
});

test("unsubscribe after a poll does not wait for the next poll", async () => {
  const broker = await Broker.start();
  const coordinator = new ScriptedCoordinator(broker.cluster);
  broker.respond = (offset) => (offset < 3 ? { records: batch(0, 3) } : undefined);
  const consumer = broker.consumer({ groupId: "g" });
  assert.equal((await broker.cluster.run(consumer.poll())).length, 3);
  const beganMs = broker.cluster.sim.clock.monotonicMs();
  await broker.cluster.run(consumer.unsubscribe());
  assert.ok(broker.cluster.sim.clock.monotonicMs() - beganMs < 1_000);
  assert.equal(coordinator.left.length, 1);
  await broker.cluster.run(consumer.close());
});

test("a loop that reaches a buffered corrupt batch throws and ends", async () => {
  const broker = await Broker.start();
  const records = Buffer.concat([batch(0, 1), damaged(batch(1, 1))]);
  broker.respond = (offset) => (offset === 0 ? { records } : undefined);
  const consumer = broker.consumer();
  const loop = consumer.records();

  assert.equal((await broker.cluster.run(loop.next())).value.offset, 0);
  await assert.rejects(broker.cluster.run(loop.next()), { code: "CORRUPT_MESSAGE" });
  assert.doesNotThrow(() => consumer.records());
});

for (const [damage, at, byte, expected] of [
  ["has fewer records than its header counts", 60, 3, /offset 0 cannot be read.* Seek past it/],
  ["is not valid gzip", 22, 1, /offset 0 cannot be read: incorrect header check/],
] as const) {
  test(`without CRC checks, a batch that ${damage} throws`, async () => {
    const broker = await Broker.start();
    const records = batch(0, 2).with(at, byte);
    broker.respond = (offset) => (offset < 3 ? { records } : undefined);
    const consumer = broker.consumer({ checkCrcs: false });

    await assert.rejects(broker.cluster.run(countUpToEnd(consumer)), { message: expected });
  });
}

test("with autoOffsetReset none, every poll throws after a truncation, until a seek", async () => {
  const broker = await Broker.start();
  const first = { topic: "t", partition: 0 };
  const divergingEpoch = { epoch: 1, endOffset: 2 };
  broker.respond = (offset) => {
    if (offset === 3) return { divergingEpoch };
    return offset < 3 ? { records: offset === 0 ? batch(0, 3, 1) : batch(2, 2, 2) } : undefined;
  };
  const consumer = new Consumer(broker.cluster.client(), { autoOffsetReset: "none" });
  const poll = async () => (await broker.cluster.run(consumer.poll())).map(({ offset }) => offset);
  await broker.cluster.run(consumer.assign([first]));
  consumer.seek({ ...first, offset: 0 });

  assert.deepEqual(await poll(), [0, 1, 2]);
  await assert.rejects(poll(), {
    code: "OFFSET_OUT_OF_RANGE",
    message: /truncated to offset 2, and this consumer had read up to 3/,
    topicPartition: first,
  });
  await assert.rejects(poll(), /truncated to offset 2/);
  consumer.seek({ ...first, offset: 2 });
  assert.deepEqual(await poll(), [2, 3]);
});

test("an offset that is out of range on a follower is fetched from the leader, without a reset", async () => {
  const broker = await Broker.start();
  const responses = [
    { records: batch(0, 2) },
    { preferredReadReplica: 1 },
    { errorCode: codeOf("OFFSET_OUT_OF_RANGE") },
    { records: batch(2, 1) },
  ];
  broker.respond = () => responses.shift();
  const consumer = broker.consumer();
  const poll = async () => (await broker.cluster.run(consumer.poll())).map(({ offset }) => offset);

  assert.deepEqual([await poll(), await poll()], [[0, 1], [2]]);
  assert.equal(broker.cluster.countOf(apis.ListOffsets), 1);
});

async function countUpToEnd(consumer: Consumer): Promise<number> {
  let count = 0;
  for await (const _ of consumer.records({ until: "end" })) count += 1;
  return count;
}

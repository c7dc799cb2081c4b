import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, RecordBatchBuilder, type BatchOptions } from "@naru/protocol";
import type { LoopOptions } from "./consume-loop.ts";
import type { Consumer } from "./consumer.ts";
import { ScriptedCoordinator } from "./group/scripted-coordinator.fixture.ts";
import { batch, Broker } from "./scripted-log.fixture.ts";

/** A broker whose topic "t" has two records. */
async function start(): Promise<Broker> {
  const broker = await Broker.start();
  broker.end = 2;
  broker.respond = (offset) => (offset < 2 ? { records: batch(0, 2) } : undefined);
  return broker;
}

async function offsetsOf(consumer: Consumer, options: LoopOptions = { until: "end" }) {
  const offsets = [];
  for await (const { offset } of consumer.records(options)) offsets.push(offset);
  return offsets;
}

function oneRecord(options: BatchOptions, value = Buffer.from("v")): Uint8Array {
  const builder = new RecordBatchBuilder().begin(options);
  builder.append({ key: null, value, timestamp: 0 });
  return Uint8Array.from(builder.build());
}

test("stop() called before iteration ends the next consume loop at once, but not a later loop", async () => {
  const broker = await start();
  const consumer = broker.consumer();
  consumer.stop();
  assert.deepEqual(await broker.cluster.run(offsetsOf(consumer)), []);
  assert.deepEqual(broker.cluster.requests, []);
  assert.deepEqual(await broker.cluster.run(offsetsOf(consumer)), [0, 1]);
});

test("reading a missing topic to its end throws, even if another subscribed topic exists", async () => {
  const broker = await start();
  for (const topics of [["typo"], ["t", "typo"]]) {
    await assert.rejects(broker.cluster.run(offsetsOf(broker.consumer({ topics }))), {
      code: "UNKNOWN_TOPIC_OR_PARTITION",
      topic: "typo",
    });
  }
  assert.deepEqual(await broker.cluster.run(offsetsOf(broker.consumer({ topics: /typo/ }))), []);
});

test("a topic that the first metadata response lacks is still read to its end", async () => {
  const broker = await start();
  const { topics, scripts } = broker.cluster;
  const metadata = scripts.get(apis.Metadata.key)!;
  topics.clear();
  broker.cluster.on(apis.Metadata, async (...request) => {
    const response = await metadata(...request);
    topics.set("t", { leaders: [1] });
    return response;
  });
  assert.deepEqual(await broker.cluster.run(offsetsOf(broker.consumer())), [0, 1]);
});

for (const when of ["never", "during the rebalance", "after the rebalance"]) {
  test(`a partition stays paused across a rebalance until it is resumed: ${when}`, async () => {
    const broker = await start();
    const coordinator = new ScriptedCoordinator(broker.cluster);
    let joinCount = 0;
    const consumer: Consumer = broker.consumer({
      groupId: "g",
      onPartitionsAssigned(partitions) {
        if ((joinCount += 1) === 1) consumer.pause(...partitions);
      },
    });
    const poll = () => broker.cluster.run(consumer.poll());
    assert.deepEqual(await poll(), []);
    coordinator.fail(apis.JoinGroup, "COORDINATOR_LOAD_IN_PROGRESS");
    consumer.enforceRebalance();
    while (consumer.assignment().length > 0) await broker.pass(1);
    assert.deepEqual(consumer.paused(), [{ topic: "t", partition: 0 }]);
    if (when === "during the rebalance") consumer.resume(...consumer.paused());
    await broker.pass(5_000);
    if (when === "after the rebalance") consumer.resume(...consumer.paused());
    assert.deepEqual([joinCount, (await poll()).length], [2, when === "never" ? 0 : 2]);
  });
}

test("a pause ends when its partition is no longer assigned", async () => {
  const broker = await start();
  const consumer = broker.consumer({ topics: undefined });
  const partition = { topic: "t", partition: 0 };
  await broker.cluster.run(consumer.assign([partition]));
  consumer.pause(partition);
  await broker.cluster.run(consumer.assign([]));
  await broker.cluster.run(consumer.assign([partition]));
  assert.deepEqual(await broker.cluster.run(offsetsOf(consumer)), [0, 1]);
});

test("a batch above maxDecompressedBatchBytes fails with an error that names the option", async () => {
  const broker = await start();
  broker.respond = () => ({ records: oneRecord({ compression: "gzip" }, Buffer.alloc(2_000)) });
  const poll = (maxDecompressedBatchBytes: number) =>
    broker.cluster.run(broker.consumer({ maxDecompressedBatchBytes }).poll());
  await assert.rejects(poll(1_000), {
    code: "MESSAGE_TOO_LARGE",
    message: /^t-0: .* 1000 bytes\. Increase .* maxDecompressedBatchBytes, or seek to offset 1/,
  });
  assert.equal((await poll(3_000)).length, 1);
  assert.throws(() => poll(0), { name: "ConfigError", message: /maxDecompressedBatchBytes is 0/ });
});

test("read_committed distinguishes producer ids that differ only beyond 2^53", async () => {
  const broker = await start();
  const ids = [2n ** 62n, 2n ** 62n + 1n];
  const batches = ids.map((producerId, baseOffset) =>
    oneRecord({ baseOffset, producerId, isTransactional: true }),
  );
  const abortedTransactions = [{ producerId: ids[0]!, firstOffset: 0 }];
  broker.respond = () => ({ records: Buffer.concat(batches), abortedTransactions });
  const consumer = broker.consumer({ isolationLevel: "read_committed" });
  assert.deepEqual(await broker.cluster.run(offsetsOf(consumer)), [1]);
});

test("startingPositions rejects when the lookup fails permanently", async () => {
  const broker = await start();
  broker.lookup = "TOPIC_AUTHORIZATION_FAILED";
  const consumer = broker.consumer({ topics: undefined });
  const partitions = [{ topic: "t", partition: 0 }];
  await broker.cluster.run(consumer.assign(partitions));
  await assert.rejects(broker.cluster.run(consumer.startingPositions(partitions)), {
    code: "TOPIC_AUTHORIZATION_FAILED",
  });
});

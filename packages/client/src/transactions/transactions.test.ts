// Goal: check a transactional producer's requests and results for each kind of broker response.
// Method: scripted brokers on a simulated network, in virtual time.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ConsumerBatch } from "../consumer/consumer-batch.ts";
import { Producer } from "../producer/producer.ts";
import type { ConsumerRecord } from "../records/consumer-record.ts";
import { intervalsOf } from "../scripted-broker.fixture.ts";
import { startCoordinator } from "./scripted-transactions.fixture.ts";

const options = { transactionalId: "tx" };
const record = { topic: "t", partition: 0, value: "v" };
const group = { groupId: "g", memberId: "m", generationId: 3, groupInstanceId: null };
const offsets = [{ topic: "orders", partition: 0, offset: 5 }];

test("with transaction.version 1, AddPartitionsToTxn and AddOffsetsToTxn precede the writes", async () => {
  const [cluster, coordinator] = await startCoordinator(1);
  const producer = new Producer(cluster.client(), options);
  const work = (): Promise<void> =>
    producer.transaction(async (tx) => {
      await tx.send([record, { ...record, partition: 1 }]);
      await tx.sendOffsets(offsets, group);
    });
  await cluster.run(work());
  assert.deepEqual(coordinator.received, [
    "InitProducerId 5 -1/-1",
    "AddPartitionsToTxn 3",
    "AddOffsetsToTxn 4 g",
    "TxnOffsetCommit 4 g m/3 at 5",
    "EndTxn 4 commit 7/0",
  ]);
  const produced = cluster.requests.indexOf("Produce@1");
  assert.ok(produced > cluster.requests.indexOf("AddPartitionsToTxn@1"));
});

test("with transaction.version 2, each EndTxn response gives the epoch for the next transaction", async () => {
  const [cluster, coordinator, leaders] = await startCoordinator(2);
  const producer = new Producer(cluster.client(), options);
  await cluster.run(producer.transaction((tx) => tx.sendOffsets(offsets, group)));
  for (const value of ["a", "b"]) {
    await cluster.run(producer.transaction((tx) => tx.send({ ...record, value })));
  }
  assert.deepEqual(coordinator.received, [
    "InitProducerId 5 -1/-1",
    "TxnOffsetCommit 5 g m/3 at 5",
    "EndTxn 5 commit 7/0",
    "EndTxn 5 commit 7/1",
    "EndTxn 5 commit 7/2",
  ]);
  assert.deepEqual(leaders.written.get(0), ["a", "b"]);
});

test("a failed batch aborts its transaction and bumps the epoch, and the next transaction succeeds", async () => {
  const [cluster, coordinator, leaders] = await startCoordinator(1);
  const producer = new Producer(cluster.client(), options);
  leaders.errors.push("NONE", "INVALID_RECORD");
  const failing = producer.transaction(async (tx) => {
    await tx.send(record);
    void tx.send(record);
  });
  await assert.rejects(cluster.run(failing), { code: "INVALID_RECORD", abortable: true });
  await cluster.run(producer.transaction((tx) => tx.send({ ...record, value: "next" })));
  assert.deepEqual(coordinator.received.slice(2), [
    "EndTxn 4 abort 7/0",
    "InitProducerId 5 7/0",
    "AddPartitionsToTxn 3",
    "EndTxn 4 commit 7/1",
  ]);
  assert.deepEqual(leaders.written.get(0), ["v", "next"]);
});

test("a failed transaction does not wait for its pending sends", async () => {
  const [cluster] = await startCoordinator(2);
  const producer = new Producer(cluster.client(), options);
  const failing = producer.transaction((tx) => {
    void tx.send({ topic: "not there yet", value: "v" });
    void tx.send({ ...record, partition: 9 });
  });
  await assert.rejects(cluster.run(failing), { code: "UNKNOWN_TOPIC_OR_PARTITION" });
  assert.ok(cluster.sim.clock.monotonicMs() < 1_000);
});

test("requests are retried after disconnects and transient coordinator errors", async () => {
  const [cluster, coordinator] = await startCoordinator(2);
  coordinator.fail("InitProducerId", "hang-up", "CONCURRENT_TRANSACTIONS");
  coordinator.fail("TxnOffsetCommit", "COORDINATOR_LOAD_IN_PROGRESS");
  coordinator.fail("EndTxn", "hang-up", "NOT_COORDINATOR");
  const producer = new Producer(cluster.client(), options);
  await cluster.run(producer.transaction((tx) => tx.sendOffsets(offsets, group)));
  const names = coordinator.received.map((summary) => summary.split(" ")[0]);
  const expected = { InitProducerId: 3, TxnOffsetCommit: 2, EndTxn: 3 };
  for (const [name, count] of Object.entries(expected)) {
    assert.equal(names.filter((each) => each === name).length, count, name);
  }
});

test("close() aborts the open transaction, and returns in time if the coordinator does not respond", async () => {
  const [cluster, coordinator] = await startCoordinator(2);
  for (const fault of ["NONE", "silent"] as const) {
    coordinator.fail("EndTxn", fault);
    const producer = new Producer(cluster.client(), options);
    const tx = await cluster.run(producer.beginTransaction());
    await cluster.run(tx.send(record));
    const beforeMs = cluster.sim.clock.monotonicMs();
    await cluster.run(producer.close({ timeoutMs: 1_000 }));
    assert.ok(cluster.sim.clock.monotonicMs() - beforeMs <= 1_100);
    assert.match(coordinator.received.at(-1)!, /^EndTxn 5 abort/);
    await assert.rejects(cluster.run(producer.beginTransaction()));
  }
});

test("sends require an open transaction, and only one can be open at a time", async () => {
  const [cluster] = await startCoordinator(2);
  const producer = new Producer(cluster.client(), options);
  await assert.rejects(producer.send(record), /Begin a transaction and call its `send`/);
  const tx = await cluster.run(producer.beginTransaction());
  await assert.rejects(cluster.run(producer.beginTransaction()), /a transaction is open/);
  await cluster.run(tx.commit());
  await assert.rejects(tx.send(record), /the transaction has ended/);
  const unnumbered = { ...options, enableIdempotence: false };
  assert.throws(
    () => new Producer(cluster.client(), unnumbered),
    /expected true with transactionalId/,
  );
  const plain = new Producer(cluster.client());
  await assert.rejects(plain.beginTransaction(), /a producer with a transactionalId/);
});

test("a commit in progress succeeds despite a concurrent abort and close", async () => {
  const [cluster, coordinator] = await startCoordinator(2);
  const producer = new Producer(cluster.client(), options);
  const tx = await cluster.run(producer.beginTransaction());
  void tx.send(record);
  const ends = Promise.allSettled([tx.commit(), tx.abort(), producer.close()]);
  const statuses = (await cluster.run(ends)).map(({ status }) => status);
  assert.deepEqual(statuses, ["fulfilled", "rejected", "fulfilled"]);
  assert.deepEqual(coordinator.received.slice(1), ["EndTxn 5 commit 7/0"]);
});

/** Creates a batch of two records, and a counter of its redeliveries. */
function batchOf(origin: Partial<ConsumerBatch<ConsumerRecord>["origin"]> = {}): {
  readonly batch: ConsumerBatch<ConsumerRecord>;
  readonly returnedCount: () => number;
} {
  const records = [3, 4].map((offset) => ({
    offset,
    leaderEpoch: 2,
  })) as unknown as ConsumerRecord[];
  let count = 0;
  const batch = {
    topic: "orders",
    partition: 0,
    records,
    highWatermark: 9,
    [Symbol.iterator]: () => records[Symbol.iterator](),
    origin: {
      groupId: "g",
      enableAutoCommit: false,
      isOwned: () => true,
      groupMetadata: () => group,
      giveBack: () => {
        count += 1;
      },
      ...origin,
    },
  };
  return { batch, returnedCount: () => count };
}

test("a batch's offsets are committed in the same transaction as its output", async () => {
  const [cluster, coordinator] = await startCoordinator(2);
  const producer = new Producer(cluster.client(), options);
  const { batch, returnedCount } = batchOf();
  assert.equal(await cluster.run(producer.transaction(batch, (tx) => tx.send(record))), true);
  assert.equal(returnedCount(), 0);
  assert.deepEqual(coordinator.received.slice(1), [
    "TxnOffsetCommit 5 g m/3 at 5 after epoch 2",
    "EndTxn 5 commit 7/0",
  ]);
});

test("a batch is redelivered after a rebalance or a transaction timeout, and other errors are thrown", async () => {
  const [cluster, coordinator, leaders] = await startCoordinator(2);
  const producer = new Producer(cluster.client(), options);
  const { batch, returnedCount } = batchOf();
  const work = (): Promise<boolean> =>
    cluster.run(producer.transaction(batch, (tx) => void tx.send(record)));
  coordinator.fail("TxnOffsetCommit", "ILLEGAL_GENERATION");
  assert.equal(await work(), false);
  coordinator.fail("EndTxn", "INVALID_TXN_STATE");
  assert.equal(await work(), false);
  const moved = batchOf({ isOwned: () => false });
  assert.equal(await cluster.run(producer.transaction(moved.batch, () => {})), false);
  assert.deepEqual([returnedCount(), moved.returnedCount()], [2, 1]);
  leaders.errors.push("INVALID_RECORD");
  await assert.rejects(work(), { code: "INVALID_RECORD" });
  coordinator.fail("TxnOffsetCommit", "GROUP_AUTHORIZATION_FAILED");
  await assert.rejects(work(), { code: "GROUP_AUTHORIZATION_FAILED" });
  const broken = producer.transaction(batch, () => {
    throw new RangeError("no such invoice");
  });
  await assert.rejects(cluster.run(broken), /no such invoice/);
  assert.equal(returnedCount(), 2);
  assert.equal(await work(), true);
});

test("a batch's commit is retried until its outcome is known", async () => {
  const [cluster, coordinator] = await startCoordinator(2);
  const producer = new Producer(cluster.client(), { ...options, maxBlockMs: 1_000 });
  const { batch } = batchOf();
  coordinator.fail("EndTxn", ...Array.from({ length: 30 }, () => "NOT_COORDINATOR" as const));
  assert.equal(await cluster.run(producer.transaction(batch, (tx) => tx.send(record))), true);
  assert.ok(cluster.sim.clock.monotonicMs() > 2_000);
  assert.match(cluster.warnings[0]!, /The outcome of the transaction is unknown\..* Retrying\.$/);
});

test("a batch is rejected if its consumer auto-commits or has no group", async () => {
  const [cluster] = await startCoordinator(2);
  const producer = new Producer(cluster.client(), options);
  for (const [origin, expected] of [
    [{ enableAutoCommit: true }, /Set its enableAutoCommit to false/],
    [{ groupId: null }, /has no groupId/],
  ] as const) {
    await assert.rejects(
      producer.transaction(batchOf(origin).batch, () => {}),
      expected,
    );
  }
});

test("the consumer is notified once its batch is committed, and not if the batch is redelivered", async () => {
  const [cluster, coordinator] = await startCoordinator(2);
  const producer = new Producer(cluster.client(), options);
  const committedAfter: string[] = [];
  const committed = (): void => void committedAfter.push(coordinator.received.at(-1)!);
  const { batch } = batchOf({ committed } as object);
  coordinator.fail("EndTxn", "TRANSACTION_ABORTABLE");
  assert.equal(await cluster.run(producer.transaction(batch, () => {})), false);
  assert.equal(await cluster.run(producer.transaction(batch, () => {})), true);
  assert.deepEqual(committedAfter, ["EndTxn 5 commit 7/1"]);
});

test("the output of a batch whose partition was revoked is aborted", async () => {
  const [cluster, coordinator] = await startCoordinator(2);
  const producer = new Producer(cluster.client(), options);
  const { batch } = batchOf({ isOwned: () => false });
  assert.equal(await cluster.run(producer.transaction(batch, (tx) => tx.send(record))), false);
  assert.deepEqual(coordinator.received.slice(1), ["EndTxn 5 abort 7/0"]);
});

test("redelivery backs off exponentially, and a committed batch resets the backoff", async () => {
  const [cluster, coordinator] = await startCoordinator(2, { networkLatencyMsMax: 0 });
  const producer = new Producer(cluster.client(), { ...options, retryBackoffMaxMs: 500 });
  const { batch } = batchOf();
  const stale = "UNKNOWN_MEMBER_ID";
  coordinator.fail("TxnOffsetCommit", stale, stale, stale, stale, "NONE", stale);
  const timesMs = [cluster.nowMs];
  while (timesMs.length <= 6) {
    await cluster.run(producer.transaction(batch, () => {}));
    timesMs.push(cluster.nowMs);
  }
  assert.deepEqual(intervalsOf(timesMs), [100, 200, 400, 500, 0, 100]);
  assert.deepEqual(
    cluster.warnings.map((line) => line.includes("recovered")),
    [false, true, false],
  );
  assert.match(cluster.warnings[0]!, /UNKNOWN_MEMBER_ID.* The batch will be redelivered\./);
});

test("a batch is redelivered if its transaction cannot begin yet, unless the producer is fenced", async () => {
  const [cluster, coordinator] = await startCoordinator(2);
  const producer = new Producer(cluster.client(), { ...options, maxBlockMs: 0 });
  const { batch, returnedCount } = batchOf();
  const run = (): Promise<boolean> => cluster.run(producer.transaction(batch, () => {}));
  coordinator.fail("InitProducerId", "COORDINATOR_LOAD_IN_PROGRESS", "PRODUCER_FENCED");
  assert.equal(await run(), false);
  await assert.rejects(run(), { code: "PRODUCER_FENCED" });
  assert.equal(returnedCount(), 1);
});

test("a batch is redelivered after a transient failure, even if the callback wraps the error", async () => {
  const [cluster, , leaders] = await startCoordinator(2);
  const producer = new Producer(cluster.client(), options);
  leaders.errors.push("TRANSACTION_ABORTABLE");
  const committed = producer.transaction(batchOf().batch, (tx) =>
    tx.send(record).catch((cause: unknown) => Promise.reject(new Error("no invoice", { cause }))),
  );
  assert.equal(await cluster.run(committed), false);
});

for (const [logStartOffset, expected] of [
  [1, "committed"],
  [0, "UNKNOWN_PRODUCER_ID"],
] as const) {
  test(`a leader that has forgotten the producer and starts at ${logStartOffset}: ${expected}`, async () => {
    const [cluster, , leaders] = await startCoordinator(1);
    const producer = new Producer(cluster.client(), options);
    const commit = () =>
      cluster.run(producer.transaction((tx) => tx.send({ topic: "t", partition: 0, value: "v" })));
    await commit();

    leaders.forgetProducers();
    leaders.partitionFields = { logStartOffset };
    leaders.errors.push("UNKNOWN_PRODUCER_ID");
    assert.equal(
      await commit().then(
        () => "committed",
        ({ code }) => code,
      ),
      expected,
    );
  });
}

test("the abort after a lasting TxnOffsetCommit error is not logged as a recovery", async () => {
  const [cluster, coordinator] = await startCoordinator(2);
  const producer = new Producer(cluster.client(), { ...options, maxBlockMs: 15_000 });
  coordinator.fail(
    "TxnOffsetCommit",
    ...Array.from({ length: 200 }, () => "COORDINATOR_LOAD_IN_PROGRESS" as const),
  );

  assert.equal(await cluster.run(producer.transaction(batchOf().batch, () => {})), false);
  assert.match(cluster.warnings[0]!, /COORDINATOR_LOAD_IN_PROGRESS/);
  assert.doesNotMatch(cluster.warnings.join(), /recovered/);
});

// Goal: a transaction ends exactly once, and only after its sends and offsets have completed.
// Method: a scripted coordinator on a network without latency, in virtual time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, type ErrorName, type ProtocolError } from "@naru/protocol";
import type { ProducerOptions } from "../producer/producer-options.ts";
import { Producer } from "../producer/producer.ts";
import { startCoordinator } from "./scripted-transactions.fixture.ts";

const record = { topic: "t", partition: 0, value: "v" };
const group = { groupId: "g", memberId: "m", generationId: 3, groupInstanceId: null };
const offsets = [{ topic: "orders", partition: 0, offset: 5 }];
const moved = Array<ErrorName>(100).fill("NOT_COORDINATOR");

async function startProducer(options: ProducerOptions = {}, level = 2) {
  const [cluster, coordinator, leaders] = await startCoordinator(level, { networkLatencyMsMax: 0 });
  const client = cluster.clientWithJitter(0.5);
  const producer = new Producer(client, { transactionalId: "tx", maxBlockMs: 500, ...options });
  return { cluster, coordinator, leaders, producer };
}

/** Begins a transaction that has written one record. */
async function begin(options: ProducerOptions = {}, level = 2) {
  const rig = await startProducer(options, level);
  const tx = await rig.cluster.run(rig.producer.beginTransaction());
  await rig.cluster.run(tx.send(record));
  rig.coordinator.received.length = 0;
  return { ...rig, tx };
}

for (const end of ["commit", "abort"] as const) {
  test(`${end} waits for a batch in flight, and nothing can be added in the meantime`, async () => {
    const { cluster, coordinator, leaders, tx } = await begin();
    leaders.delayMs = 100;
    const sent = tx.send(record);
    await cluster.pass(10);
    const ended = tx[end]();
    await assert.rejects(tx.send(record), /is being committed or aborted/);
    await assert.rejects(tx.sendOffsets(offsets, group), /is being committed or aborted/);
    await cluster.pass(89);
    assert.deepEqual(coordinator.received, []);
    await cluster.run(Promise.all([sent, ended]));
    await assert.rejects(cluster.run(tx.commit()), /the transaction has ended/);
    await assert.rejects(cluster.run(tx.abort()), /the transaction has ended/);
    assert.deepEqual(coordinator.received, [`EndTxn 5 ${end} 7/0`]);
  });
}

test("commit waits for sendOffsets calls that were not awaited, and an empty list sends no request", async () => {
  const { cluster, coordinator, tx } = await begin();
  coordinator.fail("TxnOffsetCommit", "COORDINATOR_LOAD_IN_PROGRESS");
  await cluster.run(tx.sendOffsets([], group));
  void tx.sendOffsets(offsets, group);
  void tx.sendOffsets([{ ...offsets[0]!, offset: 6 }], group);
  await cluster.run(tx.commit());
  assert.deepEqual(coordinator.received, [
    ...[5, 5, 6].map((offset) => `TxnOffsetCommit 5 g m/3 at ${offset}`),
    "EndTxn 5 commit 7/0",
  ]);
});

test("after ILLEGAL_GENERATION, sendOffsets retries with the generation from currentGroup", async () => {
  const { cluster, coordinator, tx } = await begin();
  coordinator.fail("TxnOffsetCommit", "ILLEGAL_GENERATION");
  const currentGroup = () => ({ ...group, generationId: 4 });
  await cluster.run(tx.sendOffsets(offsets, group, { currentGroup }));
  assert.equal(coordinator.received.at(-1), "TxnOffsetCommit 5 g m/4 at 5");
});

test("after a failure, send, sendOffsets and commit reject with the first error, but abort succeeds", async () => {
  const { cluster, coordinator, leaders, producer, tx } = await begin();
  const error = { code: "GROUP_AUTHORIZATION_FAILED", abortable: true };
  coordinator.fail("TxnOffsetCommit", "GROUP_AUTHORIZATION_FAILED", "ILLEGAL_GENERATION");
  await assert.rejects(cluster.run(tx.sendOffsets(offsets, group)), error);
  await assert.rejects(tx.send(record), error);
  await assert.rejects(cluster.run(tx.sendOffsets(offsets, group)), error);
  await assert.rejects(cluster.run(tx.commit()), error);
  assert.equal((tx.error as ProtocolError).code, error.code);
  await cluster.run(tx.abort());
  assert.equal(leaders.requests.length, 1);
  const next = await cluster.run(producer.beginTransaction());
  await assert.rejects(cluster.run(next.sendOffsets(offsets, group)));
  assert.equal(tx.error, undefined, "an ended transaction does not report the next one's error");
});

test("abort fails the records that are still queued", async () => {
  const { cluster, leaders, tx } = await begin({ lingerMs: 1_000 });
  const failed = assert.rejects(tx.send(record), { code: "TRANSACTION_ABORTABLE" });
  await cluster.run(Promise.all([failed, tx.abort()]));
  assert.equal(leaders.requests.length, 1);
});

test("a batch that expires fails the transaction, and the abort bumps the epoch", async () => {
  const timeouts = { requestTimeoutMs: 100, deliveryTimeoutMs: 200, lingerMs: 0 };
  const { cluster, coordinator, leaders, producer, tx } = await begin(timeouts, 1);
  leaders.errors.push("NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS");
  void tx.send(record);
  await assert.rejects(cluster.run(tx.commit()), { code: "TIMED_OUT", abortable: true });
  await cluster.run(tx.abort());
  await cluster.run(producer.transaction((next) => next.send(record)));
  assert.deepEqual(coordinator.received.slice(0, 2), [
    "EndTxn 4 abort 7/0",
    "InitProducerId 5 7/0",
  ]);
  assert.equal(leaders.batches.at(-1), "7/1#0 v");
});

test("a batch that fails before it was sent does not bump the epoch", async () => {
  const { cluster, coordinator, producer, tx } = await begin({ lingerMs: 1_000 }, 1);
  void tx.send(record);
  await cluster.run(tx.abort());
  await cluster.run(producer.beginTransaction());
  assert.deepEqual(coordinator.received, ["EndTxn 4 abort 7/0"]);
});

test("an already aborted signal prevents a commit, and aborting it later only stops the wait", async () => {
  const { cluster, coordinator, tx } = await begin();
  const reason = new Error("cancelled");
  await assert.rejects(tx.commit({ signal: AbortSignal.abort(reason) }), reason);
  await cluster.run(tx.send(record));
  const controller = new AbortController();
  const committed = tx.commit({ signal: controller.signal });
  controller.abort(reason);
  await assert.rejects(committed, reason);
  await cluster.run(tx[Symbol.asyncDispose]());
  assert.deepEqual([coordinator.received, cluster.warnings], [["EndTxn 5 commit 7/0"], []]);
});

test("an abort signal rejects a pending beginTransaction, and its listener is removed on success", async (t) => {
  const { cluster, coordinator, producer } = await startProducer();
  const reason = new Error("cancelled");
  const controller = new AbortController();
  coordinator.fail("InitProducerId", "NOT_COORDINATOR");
  cluster.sim.clock.schedule(10, () => controller.abort(reason));
  await assert.rejects(
    cluster.run(producer.beginTransaction({ signal: controller.signal })),
    reason,
  );
  assert.equal(cluster.nowMs, 10);
  const { signal } = new AbortController();
  const removals = t.mock.method(signal, "removeEventListener");
  await cluster.run(producer.beginTransaction({ signal }));
  assert.equal(removals.mock.callCount(), 1);
  assert.equal(coordinator.received.length, 2);
});

test("beginTransaction times out after max.block.ms, and can be called again", async () => {
  const { cluster, coordinator, producer } = await startProducer();
  coordinator.fail("InitProducerId", ...moved);
  const error = { code: "TIMED_OUT", retriable: true, abortable: false, fatal: false };
  await assert.rejects(cluster.run(producer.beginTransaction()), error);
  assert.ok(cluster.nowMs <= 500);
  coordinator.fail("InitProducerId");
  await cluster.run(producer.beginTransaction());
});

test("a commit that times out has an unknown outcome, and disposal logs that it cannot abort", async () => {
  const { cluster, coordinator, tx } = await begin();
  coordinator.fail("EndTxn", ...moved);
  await assert.rejects(cluster.run(tx.commit()), { code: "TIMED_OUT", abortable: false });
  await cluster.run(tx[Symbol.asyncDispose]());
  assert.match(cluster.warnings.join(), /^producer: a transaction was not aborted\. .*unknown/);
  coordinator.fail("EndTxn");
  await cluster.run(tx.commit());
  assert.deepEqual(new Set(coordinator.received), new Set(["EndTxn 5 commit 7/0"]));
});

test("disposal aborts a failed transaction, and sends and logs nothing if the producer is fenced", async () => {
  for (const [error, requests] of [
    ["INVALID_RECORD", ["EndTxn 5 abort 7/0"]],
    ["PRODUCER_FENCED", []],
  ] as const) {
    const { cluster, coordinator, leaders, tx } = await begin();
    leaders.errors.push(error);
    await assert.rejects(cluster.run(tx.send(record)));
    await cluster.run(tx[Symbol.asyncDispose]());
    assert.deepEqual([coordinator.received, cluster.warnings], [requests, []]);
  }
});

test("close rejects a pending beginTransaction, and ends its retries", async () => {
  const { cluster, coordinator, producer } = await startProducer({ maxBlockMs: 60_000 });
  coordinator.fail("InitProducerId", ...moved);
  const failed = assert.rejects(producer.beginTransaction(), { code: "CLOSED", fatal: true });
  await cluster.pass(10);
  await cluster.run(Promise.all([producer.close(), failed]));
  await cluster.pass(1_000);
  assert.equal(cluster.countOf(apis.InitProducerId), 1);
});

test("Produce adds its partition to the transaction only with transaction.version 2", async () => {
  // From version 12, a broker adds the partition itself (KIP-890).
  for (const level of [1, 2]) {
    const { cluster, tx } = await begin({}, level);
    const produce = cluster.scripts.get(apis.Produce.key)!;
    const versions: number[] = [];
    cluster.on(apis.Produce, (reader, writer, version) => {
      versions.push(version);
      return produce(reader, writer, version);
    });
    await cluster.run(tx.send(record));
    assert.equal(versions[0]! >= 12, level === 2);
  }
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, codeOf, type ErrorName, type ProtocolError } from "@naru/protocol";
import { encodeAddPartitionsToTxnResponse } from "@naru/protocol/messages/add-partitions-to-txn";
import { intervalsOf, script } from "../scripted-broker.fixture.ts";
import { EpochGuard } from "./epoch-guard.ts";
import { startCoordinator } from "./scripted-transactions.fixture.ts";
import type { TransactionRequest } from "./transaction-machine.ts";
import { TransactionRequests } from "./transaction-requests.ts";

const identity = { producerId: 7, producerEpoch: 2 };
const group = { groupId: "g", memberId: "m", generationId: 3, groupInstanceId: "i" };
const offsets = [{ topic: "t", partition: 0, offset: 5 }];

async function start() {
  const [cluster, coordinator] = await startCoordinator(2, { networkLatencyMsMax: 0 });
  const closing = new AbortController();
  const client = cluster.clientWithJitter(0.5);
  const requests = new TransactionRequests({
    cluster: client,
    epochGuard: new EpochGuard(client),
    transactionalId: "tx",
    transactionTimeoutMs: 12_345,
    maxBlockMs: 100,
    signal: closing.signal,
  });
  const send = (request: TransactionRequest) =>
    cluster.run(requests.send(request, { identity, isVersion2: true }));
  const errorOf = async (request: TransactionRequest): Promise<string | undefined> =>
    ((await send(request)).error as ProtocolError | undefined)?.code;
  /** Returns these fields of the last request to an API. */
  const sent = (api: string, ...fields: string[]): unknown[] =>
    fields.map((field) => Reflect.get(coordinator.lastRequests.get(api)!, field));
  return { cluster, coordinator, closing, send, errorOf, sent };
}

test("InitProducerId sends the transaction timeout, and reads the transaction.version", async () => {
  for (const [features, isVersion2] of [
    [{ "group.version": 2 }, false],
    [{ "group.version": 2, "transaction.version": 1 }, false],
    [{ "group.version": 1, "transaction.version": 2 }, true],
    [{ "transaction.version": 3 }, true],
  ] as const) {
    const { cluster, send, sent } = await start();
    cluster.features.clear();
    for (const [name, level] of Object.entries(features)) cluster.features.set(name, level);
    assert.equal((await send({ api: "InitProducerId" })).isVersion2, isVersion2);
    const fields = sent("InitProducerId", "transactionalId", "transactionTimeoutMs");
    assert.deepEqual(fields, ["tx", 12_345]);
  }
});

test("partitions and offsets are grouped by topic", async () => {
  const { send, sent } = await start();
  const partitions = [
    { topic: "a", partition: 1, offset: 5, leaderEpoch: 2, metadata: "note" },
    { topic: "b", partition: 0, offset: 6 },
    { topic: "a", partition: 3, offset: 7 },
  ];
  await send({ api: "AddPartitionsToTxn", partitions });
  assert.deepEqual(sent("AddPartitionsToTxn", "v3AndBelowProducerEpoch", "v3AndBelowTopics"), [
    2,
    [
      { name: "a", partitions: [1, 3] },
      { name: "b", partitions: [0] },
    ],
  ]);
  await send({ api: "TxnOffsetCommit", group, offsets: partitions });
  const [instanceId, topics] = sent("TxnOffsetCommit", "groupInstanceId", "topics");
  const rows = (topics as { name: string; partitions: object[] }[]).map((topic) => [
    topic.name,
    ...topic.partitions.map((each) => Object.values(each).join()),
  ]);
  assert.equal(instanceId, "i");
  assert.deepEqual(rows, [
    ["a", "1,5,2,note", "3,7,-1,"],
    ["b", "0,6,-1,"],
  ]);
});

test("AddPartitionsToTxn reports the failing partition's error, not OPERATION_NOT_ATTEMPTED", async () => {
  const { cluster, errorOf } = await start();
  const errors = ["NONE", "OPERATION_NOT_ATTEMPTED", "TOPIC_AUTHORIZATION_FAILED"] as const;
  const resultsByPartition = errors.map((error, partitionIndex) => ({
    partitionIndex,
    partitionErrorCode: codeOf(error),
  }));
  const response = {
    throttleTimeMs: 0,
    resultsByTopicV3AndBelow: [{ name: "t", resultsByPartition }],
  };
  cluster.on(
    apis.AddPartitionsToTxn,
    script(
      () => {},
      encodeAddPartitionsToTxnResponse,
      () => response,
    ),
  );
  const partitions = errors.map((_, partition) => ({ topic: "t", partition }));
  assert.equal(await errorOf({ api: "AddPartitionsToTxn", partitions }), errors[2]);
});

test("a fencing error is fatal, and suggests a duplicate transactional id or a transaction timeout", async () => {
  const { coordinator, send } = await start();
  for (const error of ["PRODUCER_FENCED", "INVALID_PRODUCER_EPOCH"] as const) {
    coordinator.fail("EndTxn", error);
    const failure = (await send({ api: "EndTxn", isCommit: true })).error as ProtocolError;
    assert.match(failure.message, /Another producer uses the same id, or .*transaction\.timeout/);
    assert.equal(failure.fatal, true);
  }
});

test("CONCURRENT_TRANSACTIONS is retried every 20 ms until max.block.ms", async () => {
  const { cluster, coordinator, send } = await start();
  coordinator.fail("AddOffsetsToTxn", ...Array<ErrorName>(9).fill("CONCURRENT_TRANSACTIONS"));
  const { error } = await send({ api: "AddOffsetsToTxn", groupId: "g" });
  assert.match(error!.message, /its last transaction was not completed within 100 ms/);
  assert.deepEqual(intervalsOf(coordinator.arrivalsMs), [20, 20, 20, 20, 20]);
  assert.equal(cluster.countOf(apis.FindCoordinator), 1);
});

test("after ILLEGAL_GENERATION, offsets are resent up to three times with the current generation", async () => {
  const stale = "ILLEGAL_GENERATION";
  for (const [errors, expected, generations, backoffsMs] of [
    [[stale], undefined, [3, 4], [10]],
    [[stale, stale, stale], undefined, [3, 4, 5, 6], [10, 100, 500]],
    [[stale, stale, stale, stale], stale, [3, 4, 5, 6], [10, 100, 500]],
    [["UNKNOWN_MEMBER_ID"], "UNKNOWN_MEMBER_ID", [3], []],
  ] as const) {
    const { coordinator, errorOf } = await start();
    coordinator.fail("TxnOffsetCommit", ...errors);
    const currentGroup = () => ({ ...group, generationId: 3 + coordinator.received.length });
    assert.equal(await errorOf({ api: "TxnOffsetCommit", group, currentGroup, offsets }), expected);
    assert.deepEqual(
      coordinator.received,
      generations.map((each) => `TxnOffsetCommit 5 g m/${each} at 5`),
    );
    assert.deepEqual(intervalsOf(coordinator.arrivalsMs), backoffsMs);
  }
});

test("closing the producer interrupts the retry backoff of a transaction request", async () => {
  for (const error of [
    "NOT_COORDINATOR",
    "CONCURRENT_TRANSACTIONS",
    "ILLEGAL_GENERATION",
  ] as const) {
    const { cluster, coordinator, closing, send } = await start();
    const closed = new Error("closed");
    coordinator.fail("TxnOffsetCommit", error);
    cluster.sim.clock.schedule(5, () => closing.abort(closed));
    const result = await send({
      api: "TxnOffsetCommit",
      group,
      currentGroup: () => group,
      offsets,
    });
    assert.deepEqual([result.error, cluster.nowMs], [closed, 5], error);
  }
});

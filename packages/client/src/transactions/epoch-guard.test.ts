// Goal: below transaction.version 2, no transaction shares its epoch with an EndTxn that got no
// response, and the bump does not disturb a successor.
// Method: a producer and a scripted coordinator, in virtual time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, type ErrorName } from "@naru/protocol";
import { Producer } from "../producer/producer.ts";
import { startCoordinator, type Description } from "./scripted-transactions.fixture.ts";

const HOUR_MS = 3_600_000;
const record = { topic: "t", partition: 0, value: "v" };
const group = { groupId: "g", memberId: "m", generationId: 3, groupInstanceId: null };

const CHECK = "DescribeTransactions";
const BUMP = "InitProducerId 5 7/0";
const commitAt = (epoch: number): string[] => [
  "AddPartitionsToTxn 3",
  `EndTxn 4 commit 7/${epoch}`,
];
const successor: Description = { transactionState: "Ongoing", producerEpoch: 1 };

interface Setup {
  readonly level?: number;
  /** The Kafka release whose APIs the coordinator supports. Default: the latest. */
  readonly release?: "2.4" | "2.8";
  readonly recoverExpiredTransactionalId?: boolean;
}

async function start({ level = 1, release, recoverExpiredTransactionalId = false }: Setup = {}) {
  const [cluster, coordinator, leaders] = await startCoordinator(level);
  if (release !== undefined) cluster.scripts.delete(apis.DescribeTransactions.key);
  if (release === "2.4") cluster.versions.set(apis.InitProducerId.key, { min: 0, max: 2 });

  const options = { transactionalId: "tx", maxBlockMs: 40_000, recoverExpiredTransactionalId };
  const producer = new Producer(cluster.client(), options);
  const commit = () => cluster.run(producer.transaction((tx) => tx.send(record)));
  /** Returns the coordinator's requests since the last call. */
  const requests = (): string[] => coordinator.received.splice(0);
  return { cluster, coordinator, leaders, producer, commit, requests };
}

/** Starts a producer whose first commit succeeded only when it was retried. */
async function startAfterRetry(setup?: Setup) {
  const started = await start(setup);
  started.coordinator.fail("EndTxn", "hang-up");
  await started.commit();
  started.requests();
  return started;
}

for (const fault of ["silent", "hang-up", "lost"] as const) {
  test(`the epoch is bumped once, before the next write, after a commit that was ${fault}`, async () => {
    const { coordinator, leaders, commit, requests } = await start();
    coordinator.fail("EndTxn", fault);
    await commit();
    assert.deepEqual(requests().slice(1), [...commitAt(0), "EndTxn 4 commit 7/0"]);

    await commit();
    await commit();
    assert.deepEqual(requests(), [CHECK, BUMP, ...commitAt(1), ...commitAt(1)]);
    assert.deepEqual(leaders.batches, ["7/0#0 v", "7/1#0 v", "7/1#1 v"]);
  });
}

test("the epoch is bumped after an abort without a response, also before offsets", async () => {
  const { cluster, coordinator, producer, requests } = await start();
  const aborted = await cluster.run(producer.beginTransaction());
  await cluster.run(aborted.send(record));
  coordinator.fail("EndTxn", "hang-up");
  await cluster.run(aborted.abort());
  requests();

  await cluster.run(
    producer.transaction((tx) => tx.sendOffsets([{ ...record, offset: 5 }], group)),
  );
  assert.deepEqual(requests().slice(0, 3), [CHECK, BUMP, "AddOffsetsToTxn 4 g"]);
});

test("the epoch is bumped if a commit times out and the application retries it", async () => {
  const { cluster, coordinator, producer, commit, requests } = await start();
  const tx = await cluster.run(producer.beginTransaction());
  await cluster.run(tx.send(record));
  coordinator.fail("EndTxn", "silent", "silent");
  await assert.rejects(cluster.run(tx.commit()), { code: "TIMED_OUT" });
  await cluster.run(tx.commit());
  requests();

  await commit();
  assert.deepEqual(requests(), [CHECK, BUMP, ...commitAt(1)]);
});

test("the epoch is bumped after a renewal whose abort got no response", async () => {
  for (const retryError of ["NONE", "INVALID_TXN_STATE"] as const) {
    const { cluster, coordinator, commit, requests } = await start();
    await commit();
    coordinator.fail("EndTxn", "hang-up", retryError);
    await cluster.pass(73 * HOUR_MS);
    requests();

    await commit();
    assert.deepEqual(requests(), [CHECK, BUMP, ...commitAt(1)]);
  }
});

test("offsets that wait for a renewal also wait for the bump that it requires", async () => {
  const { cluster, coordinator, producer, commit, requests } = await start();
  await commit();
  coordinator.fail("EndTxn", "silent");
  await cluster.pass(72 * HOUR_MS + 1_000);
  requests();

  await cluster.run(
    producer.transaction((tx) => tx.sendOffsets([{ ...record, offset: 5 }], group)),
  );
  assert.deepEqual(requests().slice(1, 5), [
    "EndTxn 4 abort 7/0",
    CHECK,
    BUMP,
    "AddOffsetsToTxn 4 g",
  ]);
});

test("an idle producer renews its id with the pending bump", async () => {
  const { cluster, commit, requests } = await startAfterRetry();
  await cluster.pass(73 * HOUR_MS);
  assert.deepEqual(requests(), [CHECK, BUMP]);

  await commit();
  assert.deepEqual(requests(), commitAt(1));
});

test("no request is added if every EndTxn gets a response, even an error", async () => {
  const { coordinator, commit, requests } = await start();
  coordinator.fail("AddPartitionsToTxn", "hang-up");
  coordinator.fail("EndTxn", "NOT_COORDINATOR", "CONCURRENT_TRANSACTIONS");
  await commit();
  requests();

  await commit();
  assert.deepEqual(requests(), commitAt(0));
});

test("no request is added with transaction.version 2, or before Kafka 2.5", async () => {
  const version2 = await startAfterRetry({ level: 2 });
  await version2.commit();
  assert.deepEqual(version2.requests(), ["EndTxn 5 commit 7/1"]);

  const old = await startAfterRetry({ release: "2.4" });
  await old.commit();
  assert.deepEqual(old.requests(), commitAt(0));
});

test("a bump that times out fails only the next transaction, and is retried", async () => {
  const { coordinator, leaders, commit, requests } = await startAfterRetry();
  coordinator.fail("InitProducerId", "silent", "silent");
  await assert.rejects(commit(), { code: "TIMED_OUT" });
  assert.deepEqual(leaders.batches, ["7/0#0 v"]);

  await commit();
  assert.deepEqual(requests(), [CHECK, BUMP, CHECK, BUMP, CHECK, BUMP, ...commitAt(1)]);
});

test("a fenced producer sends no InitProducerId", async () => {
  for (const description of [
    successor,
    { transactionState: "Empty", producerEpoch: 1 },
    { transactionState: "CompleteCommit", producerEpoch: 1 },
    { transactionState: "Ongoing", producerId: 8 },
  ]) {
    const { coordinator, commit, requests } = await startAfterRetry();
    coordinator.descriptions.push(description);

    await assert.rejects(commit(), { code: "PRODUCER_FENCED", fatal: true });
    assert.deepEqual(requests(), [CHECK]);
  }
});

test("the check is repeated while the transaction completes, and before each retry", async () => {
  const { coordinator, commit, requests } = await startAfterRetry();
  coordinator.descriptions.push({ transactionState: "PrepareCommit" }, {}, successor);
  coordinator.fail("InitProducerId", "hang-up");

  await assert.rejects(commit(), { code: "PRODUCER_FENCED" });
  assert.deepEqual(requests(), [CHECK, CHECK, BUMP, CHECK]);
});

test("a bump whose response was lost is retried", async () => {
  const { coordinator, commit, requests } = await startAfterRetry();
  coordinator.fail("InitProducerId", "lost");

  await commit();
  assert.deepEqual(requests().slice(0, 4), [CHECK, BUMP, CHECK, BUMP]);
});

test("a producer does not adopt the next epoch if the retry of a lost bump is rejected", async () => {
  const { coordinator, leaders, commit, requests } = await startAfterRetry();
  // A restarted coordinator responds in the same way as one that has initialized a successor.
  coordinator.fail("InitProducerId", "lost", "PRODUCER_FENCED");

  await assert.rejects(commit(), { code: "PRODUCER_FENCED", fatal: true });
  assert.deepEqual(requests(), [CHECK, BUMP, CHECK, BUMP]);
  assert.deepEqual(leaders.batches, ["7/0#0 v"]);
});

test("a transaction that begins after an unresolved commit does not fence a successor", async () => {
  const { coordinator, commit, requests } = await start();
  coordinator.fail("EndTxn", "silent", "silent");
  await assert.rejects(commit(), { code: "TIMED_OUT" });
  requests();

  coordinator.descriptions.push(successor);
  await assert.rejects(commit(), { code: "PRODUCER_FENCED" });
  assert.deepEqual(requests(), [CHECK]);
});

test("the bump acquires an expired id only with recoverExpiredTransactionalId", async () => {
  for (const recoverExpiredTransactionalId of [false, true]) {
    const { coordinator, commit, requests } = await startAfterRetry({
      recoverExpiredTransactionalId,
    });
    const notFound = Array<ErrorName>(2).fill("TRANSACTIONAL_ID_NOT_FOUND");
    coordinator.fail("DescribeTransactions", ...notFound);
    coordinator.fail("AddPartitionsToTxn", "INVALID_PRODUCER_ID_MAPPING");
    coordinator.fail("EndTxn", "INVALID_PRODUCER_ID_MAPPING");
    await assert.rejects(commit(), { code: "INVALID_PRODUCER_ID_MAPPING" });

    const [next] = await Promise.allSettled([commit()]);
    assert.equal(next.status === "fulfilled", recoverExpiredTransactionalId);
    assert.equal(requests().includes(BUMP), recoverExpiredTransactionalId);
  }
});

test("without DescribeTransactions, a repeated EndTxn checks the epoch", async () => {
  const repeated = "EndTxn 4 commit 7/0";
  for (const error of ["NONE", "INVALID_TXN_STATE"] as const) {
    const { coordinator, commit, requests } = await startAfterRetry({ release: "2.8" });
    coordinator.fail("EndTxn", error);
    await commit();
    assert.deepEqual(requests(), [repeated, BUMP, ...commitAt(1)]);
  }

  for (const error of ["PRODUCER_FENCED", "INVALID_PRODUCER_EPOCH"] as const) {
    const { coordinator, commit, requests } = await startAfterRetry({ release: "2.8" });
    coordinator.fail("EndTxn", error);
    await assert.rejects(commit(), { code: "PRODUCER_FENCED" });
    assert.deepEqual(requests(), [repeated]);
  }
});

// Goal: each error in a transaction is retried, abortable or fatal as in Java's TransactionManager.
// Method: a scripted broker returns the error once. A second transaction checks the producer.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ProtocolError, type ErrorName } from "@naru/protocol";
import { Producer } from "../producer/producer.ts";
import { startCoordinator } from "./scripted-transactions.fixture.ts";
import { TransactionError } from "./transaction-error.ts";

const group = { groupId: "g", memberId: "m", generationId: 3, groupInstanceId: null };

/** "transient" is abortable, and a new transaction with the same records may succeed. */
type Handling = "retried" | "transient" | "abortable" | "fatal" | "fenced";
type Table = Partial<Record<ErrorName, Handling>>;

const coordinatorErrors: Table = {
  COORDINATOR_LOAD_IN_PROGRESS: "retried",
  COORDINATOR_NOT_AVAILABLE: "retried",
  NOT_COORDINATOR: "retried",
  CONCURRENT_TRANSACTIONS: "retried",
  PRODUCER_FENCED: "fenced",
  INVALID_PRODUCER_EPOCH: "fenced",
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: "fatal",
};

const openTransactionErrors: Table = {
  ...coordinatorErrors,
  TRANSACTION_ABORTABLE: "transient",
  UNKNOWN_PRODUCER_ID: "transient",
  INVALID_PRODUCER_ID_MAPPING: "fatal",
};

const asInJava: Readonly<Record<string, Table>> = {
  InitProducerId: {
    ...coordinatorErrors,
    // Java also throws the authorization errors, but allows another initTransactions.
    CLUSTER_AUTHORIZATION_FAILED: "fatal",
    INVALID_TRANSACTION_TIMEOUT: "fatal",
    UNKNOWN_SERVER_ERROR: "fatal",
  },
  AddPartitionsToTxn: {
    ...openTransactionErrors,
    UNKNOWN_TOPIC_OR_PARTITION: "retried",
    TOPIC_AUTHORIZATION_FAILED: "abortable",
    OPERATION_NOT_ATTEMPTED: "abortable",
  },
  AddOffsetsToTxn: { ...openTransactionErrors, GROUP_AUTHORIZATION_FAILED: "abortable" },
  TxnOffsetCommit: {
    COORDINATOR_LOAD_IN_PROGRESS: "retried",
    NOT_COORDINATOR: "retried",
    REQUEST_TIMED_OUT: "retried",
    UNKNOWN_TOPIC_OR_PARTITION: "retried",
    TRANSACTION_ABORTABLE: "transient",
    ILLEGAL_GENERATION: "transient",
    UNKNOWN_MEMBER_ID: "transient",
    STALE_MEMBER_EPOCH: "transient",
    FENCED_INSTANCE_ID: "transient",
    GROUP_AUTHORIZATION_FAILED: "abortable",
    PRODUCER_FENCED: "fenced",
    TRANSACTIONAL_ID_AUTHORIZATION_FAILED: "fatal",
  },
  Produce: {
    NOT_ENOUGH_REPLICAS: "retried",
    CONCURRENT_TRANSACTIONS: "retried",
    TRANSACTION_ABORTABLE: "transient",
    INVALID_TXN_STATE: "transient",
    INVALID_PRODUCER_EPOCH: "transient",
    OUT_OF_ORDER_SEQUENCE_NUMBER: "transient",
    TOPIC_AUTHORIZATION_FAILED: "abortable",
    PRODUCER_FENCED: "fenced",
    CLUSTER_AUTHORIZATION_FAILED: "fatal",
    TRANSACTIONAL_ID_AUTHORIZATION_FAILED: "fatal",
    UNSUPPORTED_VERSION: "fatal",
  },
  // After an unexpected error, the transaction may have been committed.
  EndTxn: { ...openTransactionErrors, UNKNOWN_SERVER_ERROR: "fatal" },
};

/** These errors are fatal in Java 4. Naru aborts, and the abort reveals a fenced producer. */
const unlikeJava: Readonly<Record<string, Table>> = {
  AddPartitionsToTxn: { INVALID_TXN_STATE: "transient" },
  TxnOffsetCommit: {
    INVALID_PRODUCER_EPOCH: "transient",
    FENCED_MEMBER_EPOCH: "transient",
    REBALANCE_IN_PROGRESS: "transient",
  },
  EndTxn: { INVALID_TXN_STATE: "transient" },
};

function errorFor(handling: Handling, error: string): object {
  const fatal = handling === "fatal" || handling === "fenced";
  const code = handling === "fenced" ? "PRODUCER_FENCED" : error;
  return { code, fatal, abortable: !fatal, retriable: handling === "transient" };
}

for (const [api, table] of Object.entries(asInJava)) {
  test(`each ${api} error is retried, aborts the transaction or is fatal`, async () => {
    const [cluster, coordinator, leaders] = await startCoordinator(1);
    const client = cluster.client();
    for (const [error, handling] of Object.entries({ ...table, ...unlikeJava[api] })) {
      const producer = new Producer(client, { transactionalId: "tx" });
      const transact = (): Promise<void> =>
        cluster.run(
          producer.transaction(async (tx) => {
            await Promise.allSettled([tx.send({ topic: "t", partition: 0, value: "v" })]);
            void tx.sendOffsets([{ topic: "orders", partition: 0, offset: 5 }], group);
          }),
        );
      if (api === "Produce") leaders.errors.push(error as ErrorName);
      else coordinator.fail(api, error as ErrorName);
      if (handling !== "retried")
        await assert.rejects(transact(), errorFor(handling, error), error);
      const requestCount = coordinator.received.length;
      if (handling === "fatal" || handling === "fenced") {
        await assert.rejects(transact(), errorFor(handling, error), error);
        assert.equal(coordinator.received.length, requestCount, error);
      } else {
        await assert.doesNotReject(transact(), error);
        assert.match(coordinator.received.at(-1)!, /^EndTxn 4 commit/, error);
      }
    }
  });
}

test("an error is abortable only in an open transaction, and is never retriable if fatal", () => {
  const retriable = new ProtocolError("NETWORK_EXCEPTION");
  const fatal = new ProtocolError("NETWORK_EXCEPTION", null, { fatal: true });
  const none = { code: "NETWORK_EXCEPTION", abortable: false, retriable: false, fatal: false };
  for (const [situation, cause, expected] of [
    ["beginning", retriable, { retriable: true }],
    ["open", retriable, { retriable: true, abortable: true }],
    ["ending", retriable, { retriable: true }],
    ["open", fatal, { fatal: true }],
    ["open", new RangeError("no invoice"), { code: "UNKNOWN", abortable: true }],
  ] as const) {
    assert.throws(
      () => {
        throw new TransactionError(situation, cause);
      },
      { ...none, ...expected, cause },
    );
  }
});

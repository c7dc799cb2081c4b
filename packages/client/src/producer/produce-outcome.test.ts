// Goal: each Produce error is handled as in Java's Sender.completeBatch and
// TransactionManager.canRetry.
// Method: tables of errors, sent by scripted leaders or passed to the rules directly.
import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, codeOf, type ErrorName } from "@naru/protocol";
import { PartitionSequences } from "./partition-sequences.ts";
import { outcomeOf, type OutcomeContext } from "./produce-outcome.ts";
import type { ProducerBatch } from "./producer-batch.ts";
import type { ProducerOptions } from "./producer-options.ts";
import { Producer } from "./producer.ts";
import { startLeaders } from "./scripted-leaders.fixture.ts";

/** Sends "a", then "b" and "c" in a batch that gets the error, and then "d". */
async function afterError(fault: ErrorName, options: ProducerOptions = {}) {
  const [cluster, leaders] = await startLeaders();
  const producer = new Producer(cluster.client(), options);
  const send = (...values: string[]): Promise<unknown> =>
    cluster.run(producer.send(values.map((value) => ({ topic: "t", value }))));
  await send("a");
  const metadataCount = cluster.countOf(apis.Metadata);
  leaders.errors.push(fault);
  const failure = await send("b", "c").then(
    () => undefined,
    ({ code }: { code: string }) => code,
  );
  await send("d");
  await cluster.pass(200);
  const isRefreshed = cluster.countOf(apis.Metadata) > metadataCount;
  return { batches: leaders.batches.slice(2), failure, isRefreshed };
}

const retried = { batches: ["1/0#1 b c", "1/0#3 d"], failure: undefined, isRefreshed: false };
const split = { ...retried, batches: ["1/0#1 b", "1/0#2 c", "1/0#3 d"] };
const renumbered = { ...retried, batches: ["1/1#0 b c", "1/1#2 d"] };

for (const [title, expected, errors] of [
  [
    "is retried with the same sequence",
    retried,
    [
      "NOT_ENOUGH_REPLICAS",
      "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
      "REQUEST_TIMED_OUT",
      "CORRUPT_MESSAGE",
    ],
  ],
  [
    "is retried after a metadata refresh",
    { ...retried, isRefreshed: true },
    [
      "NOT_LEADER_OR_FOLLOWER",
      "FENCED_LEADER_EPOCH",
      "LEADER_NOT_AVAILABLE",
      "UNKNOWN_TOPIC_OR_PARTITION",
      "UNKNOWN_TOPIC_ID",
      "KAFKA_STORAGE_ERROR",
    ],
  ],
  // Java fails a batch after RECORD_LIST_TOO_LARGE.
  ["is split", split, ["MESSAGE_TOO_LARGE", "RECORD_LIST_TOO_LARGE"]],
  [
    "is resent from sequence 0 under the next epoch",
    renumbered,
    ["OUT_OF_ORDER_SEQUENCE_NUMBER", "UNKNOWN_PRODUCER_ID"],
  ],
] as const) {
  for (const error of errors) {
    test(`a batch ${title}: ${error}`, async () => {
      assert.deepEqual(await afterError(error), expected);
    });
  }
}

for (const error of [
  "INVALID_RECORD",
  "INVALID_TIMESTAMP",
  "TOPIC_AUTHORIZATION_FAILED",
  "INVALID_PRODUCER_EPOCH",
  "UNKNOWN_SERVER_ERROR",
] as const) {
  test(`a batch fails, and the next one starts a new epoch: ${error}`, async () => {
    const expected = { batches: ["1/1#0 d"], failure: error, isRefreshed: false };
    assert.deepEqual(await afterError(error), expected);
  });
}

test("splitRejectedBatches splits a batch after an invalid-record error, but not a retriable one", async () => {
  const options = { splitRejectedBatches: true };
  assert.deepEqual(await afterError("INVALID_RECORD", options), split);
  assert.deepEqual(await afterError("INVALID_TIMESTAMP", options), split);
  assert.deepEqual(await afterError("NOT_ENOUGH_REPLICAS", options), retried);
});

test("a single record that is too large fails", async () => {
  const [cluster, leaders] = await startLeaders();
  leaders.errors.push("MESSAGE_TOO_LARGE");
  const sent = new Producer(cluster.client()).send({ topic: "t", value: "a" });
  await assert.rejects(cluster.run(sent), { code: "MESSAGE_TOO_LARGE" });
});

test("DUPLICATE_SEQUENCE_NUMBER completes the batch without an offset", async () => {
  const [cluster, leaders] = await startLeaders();
  const producer = new Producer(cluster.client());
  leaders.partitionFields = { errorCode: codeOf("DUPLICATE_SEQUENCE_NUMBER"), baseOffset: -1 };
  for (const value of ["a", "b"]) {
    assert.equal((await cluster.run(producer.send({ topic: "t", value }))).offset, -1);
  }
  assert.deepEqual(leaders.batches, ["1/0#0 a", "1/0#1 b"]);
});

/** The batches that were sent before the rejected one and are not acknowledged. */
type Earlier = readonly ("in flight" | "abandoned")[];

/** Returns the outcomes for an idempotent and for a transactional producer. */
function outcomes(
  context: Partial<OutcomeContext> & Pick<OutcomeContext, "error">,
  {
    earlier = [],
    isRenumbered: hasResetSequence = false,
  }: { earlier?: Earlier; isRenumbered?: boolean } = {},
): string {
  const sequences = new PartitionSequences();
  const identity = { producerId: 1, producerEpoch: 0 };
  const send = (): ProducerBatch => {
    const batch = { count: 1, splitIndex: 0, hasResetSequence, queue: {} } as ProducerBatch;
    sequences.assign(batch, identity);
    return batch;
  };
  for (const state of earlier) {
    const batch = send();
    if (state === "abandoned") sequences.abandon(batch);
  }
  const rejected = send();
  const outcome = (isTransactional: boolean): string =>
    outcomeOf(rejected, sequences, {
      logStartOffset: 1,
      mayRetry: true,
      isTransactional,
      ...context,
    });
  return `${outcome(false)}, ${outcome(true)}`;
}

test("OUT_OF_ORDER_SEQUENCE_NUMBER is retried if an earlier batch explains the gap", () => {
  const context = { error: "OUT_OF_ORDER_SEQUENCE_NUMBER" } as const;
  for (const [earlier, isRenumbered, expected] of [
    [[], false, "renumber, failed"],
    [[], true, "retry, retry"],
    [["in flight"], false, "retry, retry"],
    [["in flight"], true, "retry, retry"],
    [["abandoned"], false, "renumber, failed"],
    [["abandoned"], true, "renumber, failed"],
    [["abandoned", "in flight"], false, "retry, failed"],
  ] as const) {
    assert.equal(outcomes(context, { earlier, isRenumbered }), expected, `after ${earlier.join()}`);
  }
  assert.equal(outcomes({ ...context, mayRetry: false }), "failed, failed");
});

test("UNKNOWN_PRODUCER_ID is retried as is if logStartOffset is unknown or the batch was renumbered", () => {
  const error = "UNKNOWN_PRODUCER_ID";
  // Java retries a transactional batch from sequence 0 if retention deleted the producer's records.
  assert.equal(outcomes({ error }), "renumber, failed");
  assert.equal(outcomes({ error, logStartOffset: -1 }), "retry, retry");
  assert.equal(outcomes({ error }, { isRenumbered: true }), "retry, retry");
  assert.equal(outcomes({ error, mayRetry: false }), "failed, failed");
});

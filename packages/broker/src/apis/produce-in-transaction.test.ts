import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { batchesIn, errorByCode, type ErrorName } from "@naru/protocol";
import {
  produceCall,
  type ProduceResponsePartitionProduceResponse as PartitionResponse,
} from "@naru/protocol/messages/produce";
import type { BatchShape } from "../log/log.fixture.ts";
import { batch, marker } from "../log/log.fixture.ts";
import { produceApi } from "./produce.ts";
import { recordRig, watchedContext, type RecordRig } from "./record.fixture.ts";

/** From this version on the broker adds partitions to a transaction for the client. */
const ADDING = 12;
const NOT_ADDING = 11;
/** The last version that does not support TRANSACTION_ABORTABLE. */
const OLD = 10;

interface RequestOptions {
  readonly version?: number;
  readonly transactionalId?: string | null;
  readonly shape?: BatchShape;
  readonly partitions?: readonly number[];
}

async function produce(rig: RecordRig, options: RequestOptions = {}): Promise<PartitionResponse[]> {
  const { version = ADDING, transactionalId = "t", shape = {}, partitions = [0] } = options;
  const records = batch({ producerId: 7, sequence: 0, isTransactional: true, ...shape });
  const partitionData = partitions.map((index) => ({ index, records }));
  const topicData = [{ name: "orders", partitionData }];
  const request = { transactionalId, acks: -1, timeoutMs: 1_000, topicData };
  const response = await rig.call(produceApi(rig), produceCall, { version, request });
  return response.responses[0]!.partitionResponses;
}

async function errorOf(rig: RecordRig, options?: RequestOptions): Promise<string> {
  return errorByCode((await produce(rig, options))[0]!.errorCode);
}

/** Returns the error that the producer receives when the coordinator returns `error`. */
async function producerErrorFor(
  version: number,
  error: ErrorName,
): Promise<{ error: string; message: string | null }> {
  const rig = await recordRig({ orders: 1 });
  rig.settings.retryMaxMs = 0;
  rig.verificationErrors.push(error);
  const [response] = await produce(rig, { version });
  assert.equal(rig.partition("orders").log.logEndOffset, 0);
  return { error: errorByCode(response!.errorCode), message: response!.errorMessage };
}

describe("Produce in a transaction", () => {
  test("adds only the partitions that are not yet in the transaction", async () => {
    const rig = await recordRig({ orders: 3 });
    await produce(rig, { partitions: [0, 2] });
    await produce(rig, { partitions: [0, 1], shape: { sequence: 1 } });
    assert.deepEqual(rig.written[0], {
      transactionalId: "t",
      producerId: 7,
      producerEpoch: 0,
      partitions: [
        { topic: "orders", partition: 0 },
        { topic: "orders", partition: 2 },
      ],
      verifyOnly: false,
    });
    assert.deepEqual(rig.written[1]?.partitions, [{ topic: "orders", partition: 1 }]);
  });

  test("verifies the partitions that an older client added, unless verification is disabled", async () => {
    const rig = await recordRig({ orders: 1 });
    assert.equal(await errorOf(rig, { version: NOT_ADDING }), "NONE");
    assert.equal(rig.written[0]?.verifyOnly, true);
    const trusting = await recordRig({ orders: 1 });
    trusting.settings.isEnabled = false;
    assert.equal(await errorOf(trusting, { version: NOT_ADDING }), "NONE");
    assert.equal(trusting.written.length, 0);
    assert.equal(trusting.partition("orders").log.lastStableOffset, 0);
  });

  test("adds partitions even when verification is disabled", async () => {
    const rig = await recordRig({ orders: 1 });
    rig.settings.isEnabled = false;
    assert.equal(await errorOf(rig), "NONE");
    assert.equal(rig.written.length, 1);
  });

  test("copies the batch before waiting for the coordinator, so the request buffer can be reused", async () => {
    const rig = await recordRig({ orders: 1 });
    const bytes = Buffer.from(batch({ producerId: 7, sequence: 0, isTransactional: true }));
    const { context } = watchedContext(ADDING);
    const topicData = [{ name: "orders", partitionData: [{ index: 0, records: bytes }] }];
    const request = { transactionalId: "t", acks: 1, timeoutMs: 1_000, topicData };
    const handled = produceApi(rig).handle(request as never, context);
    // Simulates the network layer reusing the buffer for the next request.
    const kept = Buffer.from(bytes);
    bytes.fill(0xff);
    await rig.clock.advance(100);
    const response = await rig.clock.run(Promise.resolve(handled));
    assert.equal(response?.responses[0]?.partitionResponses[0]?.errorCode, 0);
    const read = await rig.partition("orders").log.read({
      startOffset: 0,
      maxOffset: 1,
      maxBytes: 1_000,
      minOneBatch: true,
    });
    const [appended] = [...batchesIn(Buffer.concat(read.chunks))];
    assert.deepEqual(Buffer.from(appended!.batchBytes).subarray(61), kept.subarray(61));
  });

  test("blocks later requests on the connection only while it waits for the coordinator", async () => {
    const rig = await recordRig({ orders: 1 });
    const held: string[] = [];
    const send = (name: string, sequence: number): unknown => {
      const { context } = watchedContext(ADDING);
      const records = batch({ producerId: 7, sequence, isTransactional: true });
      const topicData = [{ name: "orders", partitionData: [{ index: 0, records }] }];
      const request = { transactionalId: "t", acks: 1, timeoutMs: 1_000, topicData };
      const watched = { ...context, holdLaterRequests: () => void held.push(name) };
      return produceApi(rig).handle(request as never, watched);
    };
    send("begins", 0);
    await rig.clock.advance(100);
    send("continues", 1);
    assert.deepEqual(held, ["begins"]);
  });

  test("retries while the producer's previous transaction is completing", async () => {
    const rig = await recordRig({ orders: 1 });
    rig.verificationErrors.push("CONCURRENT_TRANSACTIONS", "CONCURRENT_TRANSACTIONS");
    assert.equal(await errorOf(rig), "NONE");
    assert.equal(rig.written.length, 3);
    rig.written.length = 0;
    const tooLong = await recordRig({ orders: 1 });
    for (let attempts = 0; attempts < 50; attempts += 1) {
      tooLong.verificationErrors.push("CONCURRENT_TRANSACTIONS");
    }
    assert.equal(await errorOf(tooLong), "CONCURRENT_TRANSACTIONS");
    // A retry takes 21 ms here, and the last one begins before 100 ms have passed.
    assert.equal(tooLong.written.length, 6);
  });

  test("retries immediately when the producer's previous transaction completes", async () => {
    const rig = await recordRig({ orders: 1 });
    rig.settings.retryBackoffMs = 5_000;
    rig.verificationErrors.push("CONCURRENT_TRANSACTIONS");
    rig.clock.schedule(10, () => rig.onEnd?.());
    const startMs = rig.clock.monotonicMs();
    assert.equal(await errorOf(rig), "NONE");
    assert.ok(rig.clock.monotonicMs() - startMs < 5_000);
    await rig.clock.advance(10_000);
    assert.equal(rig.written.length, 2);
    assert.equal(rig.onEnd, undefined);
  });

  test("does not retry for clients that add partitions themselves", async () => {
    const rig = await recordRig({ orders: 1 });
    rig.verificationErrors.push("CONCURRENT_TRANSACTIONS");
    assert.equal(await errorOf(rig, { version: NOT_ADDING }), "NOT_ENOUGH_REPLICAS");
    assert.equal(rig.written.length, 1);
  });
});

describe("When the coordinator rejects a partition, the producer receives", () => {
  test("NOT_ENOUGH_REPLICAS for coordinator errors, which all client versions retry", async () => {
    for (const error of ["NOT_COORDINATOR", "COORDINATOR_LOAD_IN_PROGRESS"] as const) {
      for (const version of [OLD, ADDING]) {
        const message =
          "Unable to verify the partition has been added to the transaction. " +
          `Underlying error: ${error}`;
        assert.deepEqual(await producerErrorFor(version, error), {
          error: "NOT_ENOUGH_REPLICAS",
          message,
        });
      }
    }
  });

  test("INVALID_TXN_STATE or TRANSACTION_ABORTABLE if the partition is not in the transaction", async () => {
    const message = "Partition was not added to the transaction";
    const expected = { error: "INVALID_TXN_STATE", message };
    assert.deepEqual(await producerErrorFor(ADDING, "INVALID_TXN_STATE"), expected);
    assert.deepEqual(await producerErrorFor(OLD, "TRANSACTION_ABORTABLE"), expected);
    const abortable = { error: "TRANSACTION_ABORTABLE", message: null };
    assert.deepEqual(await producerErrorFor(NOT_ADDING, "TRANSACTION_ABORTABLE"), abortable);
    assert.deepEqual(await producerErrorFor(ADDING, "TRANSACTION_ABORTABLE"), abortable);
  });

  test("INVALID_PRODUCER_EPOCH when it is fenced", async () => {
    const expected = { error: "INVALID_PRODUCER_EPOCH", message: null };
    assert.deepEqual(await producerErrorFor(ADDING, "PRODUCER_FENCED"), expected);
  });

  test("INVALID_PRODUCER_ID_MAPPING unchanged", async () => {
    const expected = { error: "INVALID_PRODUCER_ID_MAPPING", message: null };
    assert.deepEqual(await producerErrorFor(OLD, "INVALID_PRODUCER_ID_MAPPING"), expected);
  });
});

describe("A transactional Produce request rejects", () => {
  test("a batch without a transactional id", async () => {
    const rig = await recordRig({ orders: 1 });
    const expected = "TRANSACTIONAL_ID_AUTHORIZATION_FAILED";
    assert.equal(await errorOf(rig, { transactionalId: null }), expected);
  });

  test("batches from two different producers", async () => {
    const rig = await recordRig({ orders: 2 });
    const partitionData = [7, 8].map((producerId, index) => ({
      index,
      records: batch({ producerId, sequence: 0, isTransactional: true }),
    }));
    const topicData = [{ name: "orders", partitionData }];
    const request = { transactionalId: "t", acks: -1, timeoutMs: 1_000, topicData };
    const response = await rig.call(produceApi(rig), produceCall, { version: ADDING, request });
    for (const { errorCode, errorMessage } of response.responses[0]!.partitionResponses) {
      assert.equal(errorByCode(errorCode), "INVALID_PRODUCER_ID_MAPPING");
      assert.equal(errorMessage, "Transactional records contained more than one producer ID");
    }
  });

  test("a batch for an unknown partition, without contacting the coordinator", async () => {
    const rig = await recordRig({ orders: 1 });
    assert.equal(await errorOf(rig, { partitions: [5] }), "UNKNOWN_TOPIC_OR_PARTITION");
    assert.equal(rig.written.length, 0);
  });

  test("a stale producer epoch, without contacting the coordinator", async () => {
    const rig = await recordRig({ orders: 1 });
    await produce(rig, { shape: { producerEpoch: 3 } });
    const old = { shape: { producerEpoch: 2 } };
    assert.equal(await errorOf(rig, old), "INVALID_PRODUCER_EPOCH");
    assert.equal(rig.written.length, 1);
  });

  test("a batch whose transaction ended while the coordinator request was in flight", async () => {
    const rig = await recordRig({ orders: 1 });
    const { transactions } = rig;
    const original = transactions.addOrVerifyPartitions.bind(transactions);
    transactions.addOrVerifyPartitions = (call, done) => {
      const bytes = marker("ABORT", { producerId: 7, producerEpoch: 1 });
      const how = { requiredAcks: -1, origin: "coordinator", transactionVersion: 2 } as const;
      rig.partition("orders").append({ bytes, ...how, done() {} });
      original(call, done);
    };
    assert.equal(await errorOf(rig), "INVALID_PRODUCER_EPOCH");
  });
});

test("a request with a transactional id may contain a non-transactional batch", async () => {
  const rig = await recordRig({ orders: 1 });
  const shape = { producerId: -1, sequence: -1, isTransactional: false };
  assert.equal(await errorOf(rig, { shape }), "NONE");
  assert.equal(rig.written.length, 0);
});

test("a batch without a producer id is non-transactional, even with the transactional flag set", async () => {
  const rig = await recordRig({ orders: 1 });
  assert.equal(await errorOf(rig, { shape: { producerId: -1, sequence: -1 } }), "NONE");
  assert.equal(rig.written.length, 0);
  assert.equal(rig.partition("orders").log.lastStableOffset, 1);
});

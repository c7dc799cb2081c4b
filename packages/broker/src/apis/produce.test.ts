import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { RecordBatch, errorByCode } from "@naru/protocol";
import {
  produceCall,
  type ProduceRequest,
  type ProduceResponsePartitionProduceResponse as PartitionResponse,
} from "@naru/protocol/messages/produce";
import { batch } from "../log/log.fixture.ts";
import { image } from "../partition/partition.fixture.ts";
import { topicId } from "./api.fixture.ts";
import { produceApi } from "./produce.ts";
import { recordRig, watchedContext, type RecordRig } from "./record.fixture.ts";

const NEWEST = 13;
const NEWEST_WITH_NAMES = 12;

interface RequestOptions {
  readonly topic?: string;
  readonly partition?: number;
  readonly acks?: number;
  readonly version?: number;
}

async function produce(
  rig: RecordRig,
  records: Uint8Array | null,
  options: RequestOptions = {},
): Promise<PartitionResponse> {
  const {
    topic = "orders",
    partition: index = 0,
    acks = -1,
    version = NEWEST_WITH_NAMES,
  } = options;
  const name = version >= NEWEST ? {} : { name: topic };
  const request = {
    acks,
    timeoutMs: 1_000,
    topicData: [{ ...name, topicId: topicId(topic[0]!), partitionData: [{ index, records }] }],
  };
  const response = await rig.call(produceApi(rig), produceCall, { version, request });
  return response.responses[0]!.partitionResponses[0]!;
}

async function errorOf(
  rig: RecordRig,
  records: Uint8Array | null,
  options?: RequestOptions,
): Promise<string> {
  return errorByCode((await produce(rig, records, options)).errorCode);
}

/** Creates a batch, mutates its header and recomputes the CRC. */
function changed(
  change: (bytes: Buffer) => void,
  shape: Parameters<typeof batch>[0] = {},
): Uint8Array {
  const bytes = Buffer.from(batch(shape));
  change(bytes);
  bytes.writeUInt32BE(RecordBatch.at(bytes).computeCrc(), 17);
  return bytes;
}

describe("Produce", () => {
  test("returns the base offset in every version", async () => {
    const rig = await recordRig({ orders: 1 });
    for (let version = 3; version <= NEWEST; version += 1) {
      const response = await produce(rig, batch({ records: 2 }), { version });
      assert.equal(errorByCode(response.errorCode), "NONE", `version ${version}`);
      assert.equal(response.baseOffset, (version - 3) * 2);
      assert.equal(response.logAppendTimeMs, -1);
    }
  });

  test("returns the append time on topics with LogAppendTime", async () => {
    const rig = await recordRig(
      { orders: 1 },
      { config: { messageTimestampType: "LogAppendTime" } },
    );
    const nowMs = rig.clock.nowMs();
    assert.equal((await produce(rig, batch({ timestamp: 5 }))).logAppendTimeMs, nowMs);
  });

  test("returns a separate result for each partition", async () => {
    const rig = await recordRig({ orders: 2 });
    const partitionData = [0, 5, 1].map((index) => ({ index, records: batch() }));
    const request = { acks: -1, timeoutMs: 0, topicData: [{ name: "orders", partitionData }] };
    const response = await rig.call(produceApi(rig), produceCall, {
      version: NEWEST_WITH_NAMES,
      request,
    });
    assert.deepEqual(
      response.responses[0]!.partitionResponses.map(({ index, errorCode }) => [index, errorCode]),
      [
        [0, 0],
        [5, 3],
        [1, 0],
      ],
    );
  });

  test("with acks=all, responds only after every partition is synced", async () => {
    const rig = await recordRig({ orders: 2 });
    const partitionData = [0, 1].map((index) => ({ index, records: batch() }));
    const request = { acks: -1, timeoutMs: 0, topicData: [{ name: "orders", partitionData }] };
    await rig.call(produceApi(rig), produceCall, { version: NEWEST_WITH_NAMES, request });
    for (const index of [0, 1]) {
      assert.equal(rig.partition("orders", index).log.syncedEndOffset, 1);
    }
  });
});

describe("Produce rejects, with Kafka's error codes,", () => {
  test("unknown topics, partitions and topic ids", async () => {
    const rig = await recordRig({ orders: 1 });
    assert.equal(await errorOf(rig, batch(), { topic: "nowhere" }), "UNKNOWN_TOPIC_OR_PARTITION");
    assert.equal(await errorOf(rig, batch(), { partition: 1 }), "UNKNOWN_TOPIC_OR_PARTITION");
    const byId = { topic: "nowhere", version: NEWEST };
    assert.equal(await errorOf(rig, batch(), byId), "UNKNOWN_TOPIC_ID");
  });

  test("an empty topic name before version 13, and a missing topic id in version 13", async () => {
    const rig = await recordRig({ orders: 1 });
    const data = { partitionData: [{ index: 0, records: batch() }] };
    for (const version of [3, NEWEST_WITH_NAMES, NEWEST]) {
      const request = { acks: -1, timeoutMs: 0, topicData: [{ name: "", ...data }] };
      const response = await rig.call(produceApi(rig), produceCall, { version, request });
      const { errorCode } = response.responses[0]!.partitionResponses[0]!;
      const expected = version === NEWEST ? "UNKNOWN_TOPIC_ID" : "UNKNOWN_TOPIC_OR_PARTITION";
      assert.equal(errorByCode(errorCode), expected);
    }
  });

  test("invalid writes, and returns the log start offset only with the errors for which Kafka does", async () => {
    const rig = await recordRig({ orders: 1, __consumer_offsets: 1 });
    for (let count = 0; count < 3; count += 1) await rig.append("orders", batch());
    rig.partition("orders").log.raiseLogStartOffset(2);
    const damaged = Buffer.from(batch());
    damaged[damaged.length - 1]! ^= 1;
    const idempotent = batch({ producerId: 7, sequence: 3 });
    await produce(rig, batch({ producerId: 7, sequence: 0 }));
    const cases: [string, Uint8Array, RequestOptions, number][] = [
      ["base offset", changed((bytes) => bytes.writeInt32BE(1, 4)), {}, 2],
      ["time", batch({ timestamp: 8e15 }), {}, 2],
      ["sequence", idempotent, {}, 2],
      ["damage", damaged, {}, -1],
      ["size", batch({ valueBytes: 2_000_000 }), {}, -1],
      ["nothing", new Uint8Array(0), {}, -1],
      ["two batches", Buffer.concat([batch(), batch()]), {}, -1],
      ["acks", batch(), { acks: 7 }, -1],
      ["old zstd", batch({ compression: "zstd" }), { version: 6 }, -1],
      ["internal topic", batch(), { topic: "__consumer_offsets" }, -1],
    ];
    for (const [what, bytes, options, logStartOffset] of cases) {
      const response = await produce(rig, bytes, options);
      assert.notEqual(response.errorCode, 0, what);
      assert.equal(response.logStartOffset, logStartOffset, what);
    }
    rig
      .partition("orders")
      .applyMetadata(image({ replicas: [1, 2], leaderEpoch: 4, partitionEpoch: 9 }), 2);
    const few = await produce(rig, batch());
    assert.deepEqual([errorByCode(few.errorCode), few.logStartOffset], ["NOT_ENOUGH_REPLICAS", 2]);
  });

  test("writes to a follower, and returns the current leader", async () => {
    const rig = await recordRig({ orders: 1 });
    rig
      .partition("orders")
      .applyMetadata(image({ leader: 2, leaderEpoch: 9, partitionEpoch: 9 }), 1);
    const response = await produce(rig, batch());
    assert.equal(errorByCode(response.errorCode), "NOT_LEADER_OR_FOLLOWER");
    // The response names the leader in the metadata, which in this test is still broker 1.
    assert.deepEqual([response.currentLeader.leaderId, response.currentLeader.leaderEpoch], [1, 3]);
    // Versions below 10 have no field for the leader.
    const old = await produce(rig, batch(), { version: 9 });
    assert.equal(errorByCode(old.errorCode), "NOT_LEADER_OR_FOLLOWER");
  });

  test("acks values other than -1, 0 and 1", async () => {
    const rig = await recordRig({ orders: 1 });
    assert.equal(await errorOf(rig, batch(), { acks: 2 }), "INVALID_REQUIRED_ACKS");
    // An unknown topic takes precedence over invalid acks.
    const nowhere = { acks: 2, topic: "nowhere" };
    assert.equal(await errorOf(rig, batch(), nowhere), "UNKNOWN_TOPIC_OR_PARTITION");
  });

  test("empty records, multiple batches, a truncated batch and an older message format", async () => {
    const rig = await recordRig({ orders: 1 });
    assert.equal(await errorOf(rig, null), "INVALID_RECORD");
    assert.equal(await errorOf(rig, new Uint8Array(0)), "INVALID_RECORD");
    assert.equal(await errorOf(rig, Buffer.concat([batch(), batch()])), "INVALID_RECORD");
    assert.equal(await errorOf(rig, batch().subarray(0, 70)), "INVALID_RECORD");
    const old = changed((bytes) => bytes.writeInt8(1, 16));
    assert.equal(await errorOf(rig, old), "INVALID_RECORD");
    // In the older format, the position of the transactional flag holds another field.
    const oldWithBit = changed((bytes) => {
      bytes.writeInt8(1, 16);
      bytes.writeInt16BE(0x10, 21);
    });
    assert.equal(await errorOf(rig, oldWithBit), "INVALID_RECORD");
  });

  test("corrupt batches and inconsistent batch headers", async () => {
    const rig = await recordRig({ orders: 1 });
    const damaged = Buffer.from(batch());
    damaged[damaged.length - 1]! ^= 1;
    assert.equal(await errorOf(rig, damaged), "CORRUPT_MESSAGE");
    const cases: [string, Uint8Array][] = [
      ["base offset", changed((bytes) => bytes.writeInt32BE(1, 4))],
      ["record count", changed((bytes) => bytes.writeInt32BE(2, 57))],
      ["no records", changed((bytes) => bytes.writeInt32BE(0, 57))],
      ["last offset delta", changed((bytes) => bytes.writeInt32BE(4, 23))],
      ["control bit", changed((bytes) => bytes.writeInt16BE(0x20, 21))],
      ["no sequence", changed((bytes) => bytes.writeBigInt64BE(7n, 43))],
    ];
    for (const [what, bytes] of cases) {
      assert.equal(await errorOf(rig, bytes), "INVALID_RECORD", what);
    }
    assert.equal(rig.partition("orders").log.logEndOffset, 0);
  });

  test("batches larger than max.message.bytes or segment.bytes", async () => {
    const large = await recordRig({ orders: 1 }, { config: { maxMessageBytes: 100 } });
    assert.equal(await errorOf(large, batch({ valueBytes: 200 })), "MESSAGE_TOO_LARGE");
    const long = await recordRig({ orders: 1 }, { config: { segmentBytes: 100 } });
    assert.equal(await errorOf(long, batch({ valueBytes: 200 })), "RECORD_LIST_TOO_LARGE");
  });

  test("out-of-range timestamps, and identifies the offending records", async () => {
    const rig = await recordRig({ orders: 1 }, { config: { messageTimestampBeforeMaxMs: 1_000 } });
    const response = await produce(rig, batch({ timestamp: 1 }));
    assert.equal(errorByCode(response.errorCode), "INVALID_TIMESTAMP");
    assert.equal(response.recordErrors.length, 1);
    assert.match(response.errorMessage!, /invalid timestamp/);
    // Versions below 8 have no recordErrors field.
    const old = await produce(rig, batch({ timestamp: 1 }), { version: 7 });
    assert.equal(errorByCode(old.errorCode), "INVALID_TIMESTAMP");
    assert.equal(old.recordErrors.length, 0);
  });

  test("zstd before version 7", async () => {
    const rig = await recordRig({ orders: 1 });
    const zstd = batch({ compression: "zstd" });
    assert.equal(await errorOf(rig, zstd, { version: 6 }), "UNSUPPORTED_COMPRESSION_TYPE");
    assert.equal(await errorOf(rig, zstd, { version: 7 }), "NONE");
  });

  test("writes to internal topics", async () => {
    const rig = await recordRig({ __consumer_offsets: 1 });
    const response = await produce(rig, batch(), { topic: "__consumer_offsets" });
    assert.equal(errorByCode(response.errorCode), "INVALID_TOPIC_EXCEPTION");
    assert.equal(response.errorMessage, "Cannot append to internal topic __consumer_offsets");
  });

  test("acks=all when there are too few in-sync replicas", async () => {
    const rig = await recordRig({ orders: 1 });
    rig
      .partition("orders")
      .applyMetadata(image({ replicas: [1, 2], leaderEpoch: 4, partitionEpoch: 9 }), 2);
    assert.equal(await errorOf(rig, batch()), "NOT_ENOUGH_REPLICAS");
    assert.equal(await errorOf(rig, batch(), { acks: 1 }), "NONE");
  });

  test("out-of-order sequence numbers and stale producer epochs", async () => {
    const rig = await recordRig({ orders: 1 });
    const of = (sequence: number, producerEpoch = 1): Uint8Array =>
      batch({ producerId: 7, producerEpoch, sequence });
    assert.equal(await errorOf(rig, of(0)), "NONE");
    assert.equal(await errorOf(rig, of(2)), "OUT_OF_ORDER_SEQUENCE_NUMBER");
    assert.equal(await errorOf(rig, of(1, 0)), "INVALID_PRODUCER_EPOCH");
    assert.equal(await errorOf(rig, of(1, 2)), "OUT_OF_ORDER_SEQUENCE_NUMBER");
    const again = await produce(rig, of(0));
    assert.deepEqual([again.errorCode, again.baseOffset], [0, 0]);
  });

  test("writes while the disk is full, and accepts them once space is available", async () => {
    const rig = await recordRig({ orders: 1 });
    const freeSpace = rig.disk.failAt(({ kind }) => kind === "append", "ENOSPC");
    for (const acks of [-1, 1]) {
      assert.equal(await errorOf(rig, batch(), { acks }), "KAFKA_STORAGE_ERROR");
    }
    freeSpace();
    assert.equal((await produce(rig, batch())).baseOffset, 0);
  });
});

describe("Produce with acks=0", () => {
  const request = (records: Uint8Array | null): ProduceRequest => ({
    transactionalId: null,
    acks: 0,
    timeoutMs: 0,
    topicData: [{ name: "orders", topicId: topicId("o"), partitionData: [{ index: 0, records }] }],
  });

  test("gets no response", async () => {
    const rig = await recordRig({ orders: 1 });
    const { context, closeReasons } = watchedContext(NEWEST_WITH_NAMES);
    const response = produceApi(rig).handle(request(batch()), context);
    assert.equal(await rig.clock.run(Promise.resolve(response)), undefined);
    assert.equal(rig.partition("orders").log.logEndOffset, 1);
    assert.deepEqual(closeReasons, []);
  });

  test("closes the connection when the write is rejected", async () => {
    const rig = await recordRig({ orders: 1 });
    const early = watchedContext(NEWEST_WITH_NAMES);
    assert.equal(produceApi(rig).handle(request(null), early.context), undefined);
    assert.equal(early.closeReasons.length, 1);
    rig.disk.failAt(({ kind }) => kind === "append", "ENOSPC");
    const late = watchedContext(NEWEST_WITH_NAMES);
    const response = produceApi(rig).handle(request(batch()), late.context);
    assert.equal(await rig.clock.run(Promise.resolve(response)), undefined);
    assert.equal(late.closeReasons.length, 1);
  });
});

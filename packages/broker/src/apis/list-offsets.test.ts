import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { errorByCode } from "@naru/protocol";
import {
  listOffsetsCall,
  type ListOffsetsResponseListOffsetsPartitionResponse as PartitionResponse,
} from "@naru/protocol/messages/list-offsets";
import { batch, marker } from "../log/log.fixture.ts";
import { image } from "../partition/partition.fixture.ts";
import { listOffsetsApi } from "./list-offsets.ts";
import { LEADER_EPOCH, recordRig, type RecordRig } from "./record.fixture.ts";

const NEWEST = 11;
const LATEST = -1;
const EARLIEST = -2;
const MAX_TIMESTAMP = -3;
const EARLIEST_LOCAL = -4;
const LATEST_TIERED = -5;
const EARLIEST_PENDING_UPLOAD = -6;

interface RequestOptions {
  readonly topic?: string;
  readonly partition?: number;
  readonly version?: number;
  readonly isolationLevel?: 0 | 1;
  readonly epoch?: number;
  readonly replicaId?: number;
}

async function send(
  rig: RecordRig,
  timestamp: number,
  options: RequestOptions = {},
): Promise<PartitionResponse> {
  const { topic = "orders", partition = 0, version = NEWEST, epoch = -1 } = options;
  const one = { partitionIndex: partition, timestamp, currentLeaderEpoch: epoch };
  const request = {
    replicaId: options.replicaId ?? -1,
    isolationLevel: options.isolationLevel ?? 0,
    topics: [{ name: topic, partitions: [one] }],
  };
  const response = await rig.call(listOffsetsApi(rig), listOffsetsCall, { version, request });
  return response.topics[0]!.partitions[0]!;
}

async function errorOf(
  rig: RecordRig,
  timestamp: number,
  options?: RequestOptions,
): Promise<string> {
  return errorByCode((await send(rig, timestamp, options)).errorCode);
}

/** Creates a log with offsets 0-4 at times 1000, 1001, 3000, 3001 and 2000, and log start 1. */
async function filled(): Promise<RecordRig> {
  const rig = await recordRig({ orders: 1 }, { tailBytes: 0 });
  await rig.append("orders", batch({ records: 2, timestamp: 1_000 }));
  await rig.append("orders", batch({ records: 2, timestamp: 3_000 }));
  await rig.append("orders", batch({ timestamp: 2_000 }));
  rig.partition("orders").log.raiseLogStartOffset(1);
  return rig;
}

describe("ListOffsets", () => {
  test("returns the earliest and latest offsets in every version", async () => {
    const rig = await filled();
    for (let version = 1; version <= NEWEST; version += 1) {
      assert.equal((await send(rig, LATEST, { version })).offset, 5, `version ${version}`);
      assert.equal((await send(rig, EARLIEST, { version })).offset, 1, `version ${version}`);
    }
    assert.equal((await send(rig, LATEST)).leaderEpoch, LEADER_EPOCH);
    assert.equal((await send(rig, EARLIEST_LOCAL)).offset, 1);
  });

  test("finds the first record at or after a timestamp", async () => {
    const rig = await filled();
    const cases = [
      [1_001, 1, 1_001],
      [1_002, 2, 3_000],
      [3_001, 3, 3_001],
      [3_002, -1, -1],
    ] as const;
    for (const [timestamp, offset, found] of cases) {
      const response = await send(rig, timestamp);
      assert.deepEqual([response.offset, response.timestamp], [offset, found], String(timestamp));
    }
  });

  test("finds the record with the maximum timestamp, even if it is not the last record", async () => {
    const rig = await filled();
    const response = await send(rig, MAX_TIMESTAMP);
    assert.deepEqual(
      [response.offset, response.timestamp, response.leaderEpoch],
      [3, 3_001, LEADER_EPOCH],
    );
  });

  test("returns offset -1 for the tiered storage timestamps", async () => {
    const rig = await filled();
    for (const timestamp of [LATEST_TIERED, EARLIEST_PENDING_UPLOAD]) {
      const response = await send(rig, timestamp);
      assert.deepEqual([response.errorCode, response.offset], [0, -1]);
    }
  });

  test("rejects each special timestamp before the version that introduced it", async () => {
    const rig = await filled();
    for (const [timestamp, since] of [
      [MAX_TIMESTAMP, 7],
      [EARLIEST_LOCAL, 8],
      [LATEST_TIERED, 9],
      [EARLIEST_PENDING_UPLOAD, 11],
    ] as const) {
      assert.equal(await errorOf(rig, timestamp, { version: since - 1 }), "UNSUPPORTED_VERSION");
      assert.equal(await errorOf(rig, timestamp, { version: since }), "NONE");
    }
  });

  test("rejects an unknown negative timestamp before looking up the topic", async () => {
    const rig = await recordRig({ orders: 1 });
    for (let version = 1; version <= NEWEST; version += 1) {
      for (const topic of ["orders", "nowhere", ""]) {
        assert.equal(await errorOf(rig, -7, { topic, version }), "UNSUPPORTED_VERSION");
      }
    }
    const nowhere = { topic: "nowhere", version: 6 };
    assert.equal(await errorOf(rig, MAX_TIMESTAMP, nowhere), "UNSUPPORTED_VERSION");
    assert.equal(await errorOf(rig, LATEST, nowhere), "UNKNOWN_TOPIC_OR_PARTITION");
    assert.equal(await errorOf(rig, LATEST, { topic: "" }), "UNKNOWN_TOPIC_OR_PARTITION");
  });

  test("stops at the last stable offset for read_committed", async () => {
    const rig = await recordRig({ orders: 1 });
    const origin = "coordinator";
    await rig.append("orders", batch({ timestamp: 1_000 }));
    const open = batch({ producerId: 1, sequence: 0, isTransactional: true, timestamp: 2_000 });
    await rig.append("orders", open, { origin });
    const isolationLevel = 1;
    assert.equal((await send(rig, LATEST)).offset, 2);
    assert.equal((await send(rig, LATEST, { isolationLevel })).offset, 1);
    assert.equal((await send(rig, 1_500)).offset, 1);
    assert.equal((await send(rig, 1_500, { isolationLevel })).offset, -1);
    await rig.append("orders", marker("COMMIT", { producerId: 1 }), { origin });
    assert.equal((await send(rig, LATEST, { isolationLevel })).offset, 3);
  });

  test("hides records above the high watermark from consumers only", async () => {
    const rig = await filled();
    const partition = rig.partition("orders");
    partition.append({
      bytes: batch({ timestamp: 9_000 }),
      requiredAcks: -1,
      origin: "client",
      done() {},
    });
    await rig.clock.settle();
    // The clock has not advanced, so the sync is still in flight.
    assert.equal(partition.log.writtenEndOffset, 6);
    assert.equal(partition.readableEndOffset("read_uncommitted"), 5);
    // Only consumers have the replica id -1. kafka-python 3.0.0 to 3.0.11 sent 0.
    for (const replicaId of [-2, 0, 1, 5]) {
      assert.equal((await send(rig, LATEST, { replicaId })).offset, 6, `replica id ${replicaId}`);
    }
  });

  test("rejects a wrong leader epoch, an unknown or duplicate partition, and a request to a follower", async () => {
    const rig = await filled();
    assert.equal(await errorOf(rig, LATEST, { epoch: LEADER_EPOCH - 1 }), "FENCED_LEADER_EPOCH");
    assert.equal(await errorOf(rig, LATEST, { epoch: LEADER_EPOCH + 1 }), "UNKNOWN_LEADER_EPOCH");
    assert.equal(await errorOf(rig, LATEST, { topic: "nowhere" }), "UNKNOWN_TOPIC_OR_PARTITION");
    assert.equal(await errorOf(rig, LATEST, { partition: 3 }), "UNKNOWN_TOPIC_OR_PARTITION");
    const one = { partitionIndex: 0, timestamp: LATEST };
    const request = { replicaId: -1, topics: [{ name: "orders", partitions: [one, one] }] };
    const response = await rig.call(listOffsetsApi(rig), listOffsetsCall, {
      version: NEWEST,
      request,
    });
    for (const { errorCode } of response.topics[0]!.partitions) {
      assert.equal(errorByCode(errorCode), "INVALID_REQUEST");
    }
    rig
      .partition("orders")
      .applyMetadata(image({ leader: 2, leaderEpoch: 9, partitionEpoch: 9 }), 1);
    assert.equal(await errorOf(rig, LATEST), "NOT_LEADER_OR_FOLLOWER");
  });

  test("returns KAFKA_STORAGE_ERROR only for lookups that need the failed disk", async () => {
    const rig = await filled();
    rig.disk.failAt(({ kind }) => kind === "readAt" || kind === "readCold", "EIO");
    assert.equal(await errorOf(rig, 1_001), "KAFKA_STORAGE_ERROR");
    assert.ok(rig.failures.length > 0);
    assert.equal((await send(rig, LATEST)).offset, 5);
  });
});

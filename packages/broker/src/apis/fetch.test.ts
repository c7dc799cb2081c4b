import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { errorByCode } from "@naru/protocol";
import type { FetchRequestDraft } from "@naru/protocol/messages/fetch";
import { batch } from "../log/log.fixture.ts";
import { image } from "../partition/partition.fixture.ts";
import {
  Client,
  NEWEST,
  NEWEST_WITH_NAMES,
  offsetsOf,
  onlyOf,
  requestOf,
  type RequestedPartition,
} from "./fetch.fixture.ts";
import { LEADER_EPOCH, recordRig } from "./record.fixture.ts";

describe("Fetch", () => {
  test("reads records in every API version, by topic name or topic id", async () => {
    const rig = await recordRig({ orders: 1 });
    await rig.append("orders", batch());
    const client = new Client(rig);
    for (let version = 4; version <= NEWEST; version += 1) {
      const response = onlyOf(await client.fetch(requestOf([{}]), version));
      assert.deepEqual([response.errorCode, response.highWatermark], [0, 1], `version ${version}`);
      assert.deepEqual(offsetsOf(response), [0]);
    }
  });

  test("returns whole batches, starting with the batch that contains the fetch offset", async () => {
    const rig = await recordRig({ orders: 1 });
    for (let index = 0; index < 3; index += 1) await rig.append("orders", batch({ records: 2 }));
    const client = new Client(rig);
    assert.deepEqual(offsetsOf(await client.one({ offset: 3 })), [2, 4]);
    assert.deepEqual(offsetsOf(await client.one({ offset: 6 })), []);
  });

  test("returns only the first batch when that batch exceeds all size limits", async () => {
    const rig = await recordRig({ orders: 2 });
    const bytes = batch({ valueBytes: 1_000 });
    for (const partition of [0, 1]) {
      await rig.append("orders", bytes, { partition });
      await rig.append("orders", bytes, { partition });
    }
    const client = new Client(rig);
    const requested = [{ maxBytes: 10 }, { partition: 1, maxBytes: 10 }];
    const { responses } = await client.fetch(requestOf(requested, { maxBytes: 10 }));
    assert.deepEqual(
      responses.flatMap(({ partitions }) => partitions.map(offsetsOf)),
      [[0], []],
    );
  });

  test("applies the request's and the broker's size limits across all partitions", async () => {
    const rig = await recordRig({ orders: 3 });
    const bytes = batch({ valueBytes: 1_000 });
    for (const partition of [0, 1, 2]) await rig.append("orders", bytes, { partition });
    const client = new Client(rig);
    const requested = [0, 1, 2].map((partition) => ({ partition }));
    const count = async (more: Partial<FetchRequestDraft>): Promise<number> => {
      const { responses } = await client.fetch(requestOf(requested, more));
      const all = responses.flatMap(({ partitions }) => partitions);
      return all.filter((response) => offsetsOf(response).length > 0).length;
    };
    assert.equal(await count({}), 3);
    assert.equal(await count({ maxBytes: 2 * bytes.length }), 2);
    rig.maxBytes = bytes.length + 10;
    assert.equal(await count({}), 1);
  });

  test("reads from disk when the records are no longer in the hot tail", async () => {
    const rig = await recordRig(
      { orders: 1 },
      { tailBytes: 0, config: { maxMessageBytes: 900_000 } },
    );
    await rig.append("orders", batch({ valueBytes: 300_000 }));
    await rig.append("orders", batch({ valueBytes: 300_000 }));
    const calls: string[] = [];
    rig.disk.failAt(({ kind }) => calls.push(kind) < 0, "EIO");
    assert.deepEqual(offsetsOf(await new Client(rig).one({})), [0, 1]);
    assert.ok(calls.includes("readCold"), calls.join());
  });
});

describe("Fetch rejects", () => {
  test("offsets outside the log", async () => {
    const rig = await recordRig({ orders: 1 });
    for (let index = 0; index < 3; index += 1) await rig.append("orders", batch());
    rig.partition("orders").log.raiseLogStartOffset(1);
    const client = new Client(rig);
    for (const [offset, error] of [
      [0, "OFFSET_OUT_OF_RANGE"],
      [1, "NONE"],
      [3, "NONE"],
      [4, "OFFSET_OUT_OF_RANGE"],
    ] as const) {
      assert.equal(errorByCode((await client.one({ offset })).errorCode), error, String(offset));
    }
  });

  test("unknown partitions, and partitions that another broker leads", async () => {
    const rig = await recordRig({ orders: 1 });
    const client = new Client(rig);
    const errorOf = async (
      requested: RequestedPartition,
      version = NEWEST_WITH_NAMES,
    ): Promise<string> =>
      errorByCode(onlyOf(await client.fetch(requestOf([requested]), version)).errorCode);
    assert.equal(await errorOf({ topic: "nowhere" }), "UNKNOWN_TOPIC_OR_PARTITION");
    assert.equal(await errorOf({ partition: 4 }), "UNKNOWN_TOPIC_OR_PARTITION");
    assert.equal(await errorOf({ topic: "nowhere" }, NEWEST), "UNKNOWN_TOPIC_ID");
    rig
      .partition("orders")
      .applyMetadata(image({ leader: 2, isr: [2], leaderEpoch: 9, partitionEpoch: 9 }), 1);
    assert.equal(await errorOf({}), "NOT_LEADER_OR_FOLLOWER");
  });

  test("a leader epoch that is older or newer than the partition's", async () => {
    const rig = await recordRig({ orders: 1 });
    const client = new Client(rig);
    const fenced = requestOf([{ epoch: LEADER_EPOCH - 1 }]);
    const old = onlyOf(await client.fetch(fenced, NEWEST));
    assert.equal(errorByCode(old.errorCode), "FENCED_LEADER_EPOCH");
    assert.deepEqual(
      [old.currentLeader.leaderId, old.currentLeader.leaderEpoch],
      [1, LEADER_EPOCH],
    );
    const newer = await client.one({ epoch: LEADER_EPOCH + 1 });
    assert.equal(errorByCode(newer.errorCode), "UNKNOWN_LEADER_EPOCH");
    assert.equal((await client.one({ epoch: LEADER_EPOCH })).errorCode, 0);
    // A negative epoch is treated as absent.
    assert.equal((await client.one({ epoch: -5 })).errorCode, 0);
    // Requests have the leader epoch from version 9. Responses have the leader's address from 16.
    for (let version = 9; version <= NEWEST; version += 1) {
      const response = await client.fetch(requestOf([{ epoch: LEADER_EPOCH - 1 }]), version);
      assert.equal(onlyOf(response).currentLeader.leaderId, version >= 16 ? 1 : -1);
      assert.equal(response.nodeEndpoints.length, version >= 16 ? 1 : 0, `version ${version}`);
    }
  });

  test("a replica id that is not assigned to the partition", async () => {
    const rig = await recordRig({ orders: 1 });
    await rig.append("orders", batch());
    const client = new Client(rig);
    for (const [epoch, error] of [
      [-1, "NOT_LEADER_OR_FOLLOWER"],
      [LEADER_EPOCH, "UNKNOWN_LEADER_EPOCH"],
      [LEADER_EPOCH - 1, "FENCED_LEADER_EPOCH"],
    ] as const) {
      const response = await client.one({ epoch }, { replicaId: 2 });
      assert.equal(errorByCode(response.errorCode), error);
    }
    assert.equal(rig.partition("orders").highWatermark, 1);
  });

  test("a partition whose log cannot be read, with KAFKA_STORAGE_ERROR", async () => {
    const rig = await recordRig({ orders: 1 }, { tailBytes: 0 });
    await rig.append("orders", batch());
    rig.disk.failAt(({ kind }) => kind === "readAt", "EIO");
    const response = await new Client(rig).one({});
    assert.equal(errorByCode(response.errorCode), "KAFKA_STORAGE_ERROR");
    assert.equal(rig.failures.length, 1);
  });
});

describe("a reader whose log diverges (KIP-320)", () => {
  test("gets the diverging epoch and its end offset, even when fetching past the log end offset", async () => {
    const rig = await recordRig({ orders: 1 });
    await rig.append("orders", batch());
    await rig.append("orders", batch());
    rig.partition("orders").applyMetadata(image({ leaderEpoch: 7, partitionEpoch: 9 }), 1);
    await rig.append("orders", batch());
    const client = new Client(rig);
    const cases: [RequestedPartition, { epoch: number; endOffset: number } | undefined][] = [
      [{ offset: 2, lastFetchedEpoch: LEADER_EPOCH }, undefined],
      [{ offset: 3, lastFetchedEpoch: 7 }, undefined],
      // The reader has records of epoch 3 that are not in this log.
      [
        { offset: 3, lastFetchedEpoch: LEADER_EPOCH },
        { epoch: LEADER_EPOCH, endOffset: 2 },
      ],
      [
        { offset: 9, lastFetchedEpoch: LEADER_EPOCH },
        { epoch: LEADER_EPOCH, endOffset: 2 },
      ],
      // The reader's epoch is not in this log, so it gets the largest epoch below it (KIP-279).
      [
        { offset: 2, lastFetchedEpoch: 5 },
        { epoch: LEADER_EPOCH, endOffset: 2 },
      ],
    ];
    for (const [requested, expected] of cases) {
      const response = await client.one(requested);
      const { epoch, endOffset } = response.divergingEpoch;
      const found = epoch === -1 ? undefined : { epoch, endOffset };
      assert.deepEqual(found, expected, JSON.stringify(requested));
      assert.equal(response.errorCode, 0);
      if (expected !== undefined) assert.deepEqual(offsetsOf(response), []);
    }
  });

  test("gets OFFSET_OUT_OF_RANGE when its last fetched epoch is newer than every epoch in the log", async () => {
    const rig = await recordRig({ orders: 1 });
    await rig.append("orders", batch());
    const response = await new Client(rig).one({ offset: 1, lastFetchedEpoch: 99 });
    assert.equal(errorByCode(response.errorCode), "OFFSET_OUT_OF_RANGE");
  });
});

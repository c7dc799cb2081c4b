import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { errorByCode } from "@naru/protocol";
import type { FetchRequestDraft, FetchResponse } from "@naru/protocol/messages/fetch";
import { DiskError } from "@naru/runtime";
import { batch, marker } from "../log/log.fixture.ts";
import { topicId } from "./api.fixture.ts";
import {
  Client,
  NEWEST,
  NEWEST_WITH_NAMES,
  offsetsOf,
  onlyOf,
  requestOf,
  type RequestedPartition,
} from "./fetch.fixture.ts";
import { recordRig, type RecordRig } from "./record.fixture.ts";

const READ_COMMITTED = 1;

describe("read_committed", () => {
  const of = (producerId: number, sequence: number): Uint8Array =>
    batch({ producerId, sequence, isTransactional: true });

  async function withTransactions(): Promise<RecordRig> {
    const rig = await recordRig({ orders: 1 });
    const origin = "coordinator";
    await rig.append("orders", of(1, 0), { origin }); // offset 0
    await rig.append("orders", of(2, 0), { origin }); // offset 1
    await rig.append("orders", marker("ABORT", { producerId: 1 }), { origin }); // offset 2
    await rig.append("orders", batch()); // offset 3
    return rig;
  }

  test("stops before the first open transaction", async () => {
    const rig = await withTransactions();
    const client = new Client(rig);
    const response = await client.one({}, { isolationLevel: READ_COMMITTED });
    assert.deepEqual(offsetsOf(response), [0]);
    assert.deepEqual([response.highWatermark, response.lastStableOffset], [4, 1]);
    const all = await client.one({});
    assert.deepEqual(offsetsOf(all), [0, 1, 2, 3]);
    assert.equal(all.abortedTransactions, null);
  });

  test("returns the aborted transactions in the fetched range", async () => {
    const rig = await withTransactions();
    await rig.append("orders", marker("COMMIT", { producerId: 2 }), { origin: "coordinator" });
    const client = new Client(rig);
    const response = await client.one({}, { isolationLevel: READ_COMMITTED });
    assert.deepEqual(offsetsOf(response), [0, 1, 2, 3, 4]);
    const aborted = response.abortedTransactions!.map(({ producerId, firstOffset }) => [
      producerId,
      firstOffset,
    ]);
    assert.deepEqual(aborted, [[1, 0]]);
    const behind = await client.one({ offset: 3 }, { isolationLevel: READ_COMMITTED });
    assert.deepEqual(behind.abortedTransactions, []);
  });

  test("waits while a transaction is open, and is woken by its marker (KAFKA-5376)", async () => {
    const rig = await recordRig({ orders: 1 });
    const client = new Client(rig);
    const more = { isolationLevel: READ_COMMITTED, maxWaitMs: 60_000, minBytes: 200 };
    const waiting = client.start(requestOf([{}], more));
    const origin = "coordinator";
    const large = batch({ producerId: 1, sequence: 0, isTransactional: true, valueBytes: 300 });
    await rig.append("orders", large, { origin });
    assert.equal(waiting.respondedAtMs(), undefined);
    await rig.append("orders", marker("ABORT", { producerId: 1 }), { origin });
    assert.ok(waiting.respondedAtMs() !== undefined, "the marker alone is smaller than minBytes");
    const response = onlyOf(await waiting.response);
    assert.equal(response.abortedTransactions!.length, 1);
  });
});

describe("a delayed Fetch", () => {
  test("completes after maxWaitMs if no records arrive", async () => {
    const rig = await recordRig({ orders: 1 });
    const startedMs = rig.clock.monotonicMs();
    const waiting = new Client(rig).start(requestOf([{}], { maxWaitMs: 500 }));
    await rig.clock.advance(499);
    assert.equal(waiting.respondedAtMs(), undefined);
    await rig.clock.advance(2);
    assert.equal(waiting.respondedAtMs(), startedMs + 500);
    assert.deepEqual(offsetsOf(onlyOf(await waiting.response)), []);
  });

  test("completes as soon as records become readable", async () => {
    const rig = await recordRig({ orders: 2 });
    const requested = [{}, { partition: 1 }];
    const waiting = new Client(rig).start(requestOf(requested, { maxWaitMs: 60_000 }));
    await rig.append("orders", batch(), { partition: 1, acks: 1 });
    const { responses } = await waiting.response;
    assert.deepEqual(
      responses.flatMap(({ partitions }) => partitions.map(offsetsOf)),
      [[], [0]],
    );
  });

  test("is woken by a sync that completes just after its first read", async () => {
    // The append uses acks=all, so the Fetch finds nothing readable and waits until the sync ends.
    const rig = await recordRig({ orders: 1 });
    rig
      .partition("orders")
      .append({ bytes: batch(), requiredAcks: -1, origin: "client", done() {} });
    const waiting = new Client(rig).start(requestOf([{}], { maxWaitMs: 60_000 }));
    assert.equal(rig.partition("orders").highWatermark, 0);
    await rig.clock.advance(100);
    assert.ok(waiting.respondedAtMs() !== undefined);
    assert.deepEqual(offsetsOf(onlyOf(await waiting.response)), [0]);
  });

  test("counts minBytes across all its partitions", async () => {
    const rig = await recordRig({ orders: 2 });
    const bytes = batch({ valueBytes: 100 });
    const minBytes = 2 * bytes.length;
    const requested = [{}, { partition: 1 }];
    const waiting = new Client(rig).start(requestOf(requested, { maxWaitMs: 60_000, minBytes }));
    await rig.append("orders", bytes);
    assert.equal(waiting.respondedAtMs(), undefined);
    await rig.append("orders", bytes, { partition: 1 });
    const { responses } = await waiting.response;
    assert.equal(responses.flatMap(({ partitions }) => partitions.flatMap(offsetsOf)).length, 2);
  });

  test("does not wait for more bytes than a response can hold", async () => {
    const rig = await recordRig({ orders: 1 });
    await rig.append("orders", batch());
    const client = new Client(rig);
    const waiting = client.start(
      requestOf([{}], { maxWaitMs: 60_000, minBytes: 5_000, maxBytes: 50 }),
    );
    await rig.clock.advance(1);
    assert.ok(waiting.respondedAtMs() !== undefined);
  });

  test("completes immediately when the broker stops leading the partition", async () => {
    const rig = await recordRig({ orders: 1 });
    const waiting = new Client(rig).start(requestOf([{}], { maxWaitMs: 60_000 }));
    rig.partition("orders").retire();
    await rig.clock.advance(1);
    const response = onlyOf(await waiting.response);
    assert.equal(errorByCode(response.errorCode), "NOT_LEADER_OR_FOLLOWER");
  });

  test("is cancelled when its client disconnects", async () => {
    const rig = await recordRig({ orders: 1 });
    const waiting = new Client(rig).start(requestOf([{}], { maxWaitMs: 60_000 }));
    await rig.clock.settle();
    waiting.closed();
    await assert.rejects(waiting.response, /no response is sent/);
    await rig.append("orders", batch());
  });

  test("does not wait when any of its partitions has an error", async () => {
    const rig = await recordRig({ orders: 1 });
    const requested = [{}, { partition: 9 }];
    const waiting = new Client(rig).start(requestOf(requested, { maxWaitMs: 60_000 }));
    await rig.clock.settle();
    assert.ok(waiting.respondedAtMs() !== undefined);
  });
});

describe("a fetch session (KIP-227)", () => {
  test("lists only changed partitions in requests and responses", async () => {
    const rig = await recordRig({ orders: 2, payments: 1 });
    await rig.append("orders", batch());
    const client = new Client(rig);
    const all = [{}, { partition: 1 }, { topic: "payments" }];
    const first = await client.fetch(requestOf(all, { sessionEpoch: 0 }), NEWEST);
    const { sessionId } = first;
    assert.notEqual(sessionId, 0);
    assert.equal(first.responses.flatMap(({ partitions }) => partitions).length, 3);
    const next = (
      epoch: number,
      requested: readonly RequestedPartition[],
      more: Partial<FetchRequestDraft> = {},
    ) => client.fetch(requestOf(requested, { sessionId, sessionEpoch: epoch, ...more }), NEWEST);

    // The client has read everything, so the response is empty.
    assert.deepEqual((await next(1, [{ offset: 1 }])).responses, []);
    await rig.append("payments", batch());
    const news = await next(2, []);
    assert.deepEqual(
      news.responses.map((topic) => topic.topicId),
      [topicId("p")],
    );

    // A forgotten partition is no longer in the responses.
    const forgottenTopicsData = [{ topicId: topicId("p"), partitions: [0] }];
    await rig.append("payments", batch());
    assert.deepEqual((await next(3, [], { forgottenTopicsData })).responses, []);

    // A changed log start offset is also reported.
    rig.partition("orders").log.raiseLogStartOffset(1);
    assert.equal((await next(4, [])).responses.length, 1);
  });

  test("rejects an unknown session id, a wrong epoch and a switch from topic ids to names", async () => {
    const rig = await recordRig({ orders: 1 });
    const client = new Client(rig);
    const { sessionId } = await client.fetch(requestOf([{}], { sessionEpoch: 0 }), NEWEST);
    const errorOf = async (id: number, sessionEpoch: number, version = NEWEST): Promise<string> =>
      errorByCode(
        (await client.fetch(requestOf([], { sessionId: id, sessionEpoch }), version)).errorCode,
      );
    assert.equal(await errorOf(sessionId + 1, 1), "FETCH_SESSION_ID_NOT_FOUND");
    assert.equal(await errorOf(sessionId, 2), "INVALID_FETCH_SESSION_EPOCH");
    assert.equal(await errorOf(sessionId, 1, NEWEST_WITH_NAMES), "FETCH_SESSION_TOPIC_ID_ERROR");
    assert.equal(await errorOf(sessionId, 1), "NONE");
  });
});

describe("overlapping requests in one session", () => {
  async function overlapping(): Promise<{ slow: FetchResponse; fast: FetchResponse }> {
    // Disable the hot tail, so that reads go to the disk and are asynchronous.
    const config = { maxMessageBytes: 900_000 };
    const rig = await recordRig({ orders: 3 }, { tailBytes: 0, config });
    const large = batch({ valueBytes: 300_000 });
    for (const partition of [0, 1, 2, 0, 1, 2]) await rig.append("orders", large, { partition });
    const client = new Client(rig);
    const all = [0, 1, 2].map((partition) => ({ partition }));
    const { sessionId } = await client.fetch(requestOf(all, { sessionEpoch: 0 }), NEWEST);
    const slow = client.start(requestOf([], { sessionId, sessionEpoch: 1 }), NEWEST);
    const forgottenTopicsData = [{ topicId: topicId("o"), partitions: [1] }];
    const next = { sessionId, sessionEpoch: 2, forgottenTopicsData };
    const fast = client.start(requestOf([], next), NEWEST);
    return await rig.clock.run(
      (async () => ({ slow: await slow.response, fast: await fast.response }))(),
    );
  }

  test("the newer request succeeds and the older one gets INVALID_FETCH_SESSION_EPOCH", async () => {
    const { slow, fast } = await overlapping();
    assert.equal(errorByCode(slow.errorCode), "INVALID_FETCH_SESSION_EPOCH");
    assert.equal(fast.errorCode, 0);
    const indexes = fast.responses.flatMap(({ partitions }) =>
      partitions.map(({ partitionIndex }) => partitionIndex),
    );
    assert.deepEqual(new Set(indexes), new Set([0, 2]));
  });
});

describe("a delayed Fetch that fails", () => {
  async function waiting(): Promise<{
    rig: RecordRig;
    fetch: ReturnType<Client["start"]>;
  }> {
    const rig = await recordRig({ orders: 1 });
    const request = requestOf([{}], { maxWaitMs: 500, isolationLevel: READ_COMMITTED });
    const fetch = new Client(rig).start(request);
    await rig.clock.advance(1);
    return { rig, fetch };
  }

  test("returns KAFKA_STORAGE_ERROR for a partition whose transaction index cannot be read", async () => {
    const { rig, fetch } = await waiting();
    rig.partition("orders").log.abortedTransactions = () => {
      throw new DiskError("cannot be read", { code: "EIO", path: "/x" });
    };
    await rig.clock.advance(1_000);
    const response = onlyOf(await fetch.response);
    assert.equal(errorByCode(response.errorCode), "KAFKA_STORAGE_ERROR");
    assert.equal(rig.failures.length, 1);
  });

  test("rejects its promise with the exception if reading a partition throws unexpectedly", async () => {
    for (const isWoken of [false, true]) {
      const { rig, fetch } = await waiting();
      const partition = rig.partition("orders");
      rig.replicas.byName = () => {
        throw new Error("a bug");
      };
      if (isWoken) {
        partition.append({ bytes: batch(), requiredAcks: 1, origin: "client", done() {} });
        await rig.clock.advance(1);
      } else await rig.clock.advance(1_000);
      await assert.rejects(fetch.response, /a bug/);
    }
  });
});

import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { ZERO_UUID } from "@naru/protocol";
import type { FetchRequest } from "@naru/protocol/messages/fetch";
import { planFetch, type FetchPlan } from "./fetch-plan.ts";
import { FetchSessionCache } from "./fetch-session-cache.ts";

const VERSION = 12;
const EVICTION_MS = 120_000;

function request(
  session: { id: number; epoch: number },
  partitions: readonly { index: number; fetchOffset: number }[],
  forgotten: readonly number[] = [],
): FetchRequest {
  return {
    clusterId: null,
    replicaId: -1,
    replicaState: { replicaId: -1, replicaEpoch: -1 },
    maxWaitMs: 500,
    minBytes: 1,
    maxBytes: 1_000_000,
    isolationLevel: 0,
    sessionId: session.id,
    sessionEpoch: session.epoch,
    topics: [
      {
        topic: "orders",
        topicId: ZERO_UUID,
        partitions: partitions.map(({ index, fetchOffset }) => ({
          partition: index,
          currentLeaderEpoch: -1,
          fetchOffset,
          lastFetchedEpoch: -1,
          logStartOffset: -1,
          partitionMaxBytes: 1_000_000,
          replicaDirectoryId: ZERO_UUID,
          highWatermark: -1,
        })),
      },
    ],
    forgottenTopicsData:
      forgotten.length === 0
        ? []
        : [{ topic: "orders", topicId: ZERO_UUID, partitions: [...forgotten] }],
    rackId: "",
  };
}

function setUp(slots: number) {
  const runtime = simulatedRuntime({ seed: 1 });
  const cache = new FetchSessionCache({
    clock: runtime.clock,
    random: runtime.random,
    slots,
  });
  return { runtime, cache };
}

function open(cache: FetchSessionCache, count = 2): FetchPlan & { id: number } {
  const partitions = Array.from({ length: count }, (_, index) => ({ index, fetchOffset: 0 }));
  const plan = planFetch(request({ id: 0, epoch: 0 }, partitions), VERSION, cache);
  assert.ok(typeof plan !== "string");
  return { ...plan, id: plan.session?.id ?? 0 };
}

describe("fetch sessions", () => {
  test("epoch 0 creates a session, and the next request lists only changed partitions", () => {
    const { cache } = setUp(10);
    const { id, kind } = open(cache);
    assert.equal(kind, "full");
    const next = planFetch(
      request({ id, epoch: 1 }, [{ index: 1, fetchOffset: 7 }]),
      VERSION,
      cache,
    );
    assert.ok(typeof next !== "string");
    assert.equal(next.kind, "incremental");
    assert.deepEqual(
      [...next.partitions.values()].map(({ index, fetchOffset }) => [index, fetchOffset]),
      [
        [0, 0],
        [1, 7],
      ],
    );
  });

  test("a partition in forgottenTopicsData is no longer read, and removing the last one closes the session", () => {
    const { cache } = setUp(10);
    const { id } = open(cache);
    const next = planFetch(request({ id, epoch: 1 }, [], [0]), VERSION, cache);
    assert.ok(typeof next !== "string");
    assert.deepEqual(
      [...next.partitions.values()].map(({ index }) => index),
      [1],
    );
    const last = planFetch(request({ id, epoch: 2 }, [], [1]), VERSION, cache);
    assert.ok(typeof last !== "string");
    assert.equal(last.kind, "sessionless");
    assert.equal(cache.size, 0);
  });

  test("an unknown id, a wrong epoch and a switch to topic ids each return their own error", () => {
    const { cache } = setUp(10);
    const { id } = open(cache);
    assert.equal(
      planFetch(request({ id: id + 1, epoch: 1 }, []), VERSION, cache),
      "FETCH_SESSION_ID_NOT_FOUND",
    );
    assert.equal(
      planFetch(request({ id, epoch: 2 }, []), VERSION, cache),
      "INVALID_FETCH_SESSION_EPOCH",
    );
    assert.equal(
      planFetch(request({ id, epoch: 1 }, []), 13, cache),
      "FETCH_SESSION_TOPIC_ID_ERROR",
    );
  });

  test("epoch -1 closes the session and performs a sessionless fetch", () => {
    const { cache } = setUp(10);
    const { id } = open(cache);
    const plan = planFetch(
      request({ id, epoch: -1 }, [{ index: 0, fetchOffset: 0 }]),
      VERSION,
      cache,
    );
    assert.ok(typeof plan !== "string");
    assert.equal(plan.kind, "sessionless");
    assert.equal(cache.size, 0);
  });

  test("when the session cache is full, new fetches are sessionless until an old session can be evicted", async () => {
    const { runtime, cache } = setUp(1);
    const first = open(cache);
    assert.equal(open(cache).kind, "sessionless");
    await runtime.clock.advance(EVICTION_MS + 1);
    assert.equal(open(cache).kind, "full");
    assert.equal(cache.use(first.id), undefined);
  });

  test("a partition is included only if it has records, an error or a changed high watermark", () => {
    const { cache } = setUp(10);
    const { session, partitions } = open(cache, 1);
    const [requested] = partitions.values();
    assert.ok(session !== undefined && requested !== undefined);
    const quiet = {
      partitionIndex: 0,
      errorCode: 0,
      highWatermark: 5,
      logStartOffset: 0,
      abortedTransactions: null,
      records: null,
    };
    assert.equal(session.shouldInclude(requested, quiet), true);
    assert.equal(session.shouldInclude(requested, quiet), false);
    assert.equal(session.shouldInclude(requested, { ...quiet, highWatermark: 6 }), true);
    assert.equal(
      session.shouldInclude(requested, { ...quiet, highWatermark: 6, records: new Uint8Array(9) }),
      true,
    );
    assert.equal(session.shouldInclude(requested, { ...quiet, errorCode: 1 }), true);
    assert.equal(session.shouldInclude(requested, { ...quiet, highWatermark: 6 }), true);
  });

  test("a partition that returned records is read last next time, so that none starves", () => {
    const { cache } = setUp(10);
    const { session, partitions } = open(cache, 3);
    const [first] = partitions.values();
    assert.ok(session !== undefined && first !== undefined);
    session.shouldInclude(first, {
      partitionIndex: 0,
      errorCode: 0,
      highWatermark: 5,
      abortedTransactions: null,
      records: new Uint8Array(9),
    });
    assert.deepEqual(
      session.activity.startRead([], { fetchedMs: 0, receivedMs: 0 }).map(({ index }) => index),
      [1, 2, 0],
    );
  });
});

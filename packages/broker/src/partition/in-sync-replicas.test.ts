import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { InSyncReplicas } from "./in-sync-replicas.ts";

const LAG_MS = 30_000;
const own = { brokerId: 1, brokerEpoch: 10 };
const active = new Map([2, 3].map((id) => [id, { epoch: 10 + id, isActive: true }]));

function led(isr: readonly number[], startOffset = 0): InSyncReplicas {
  const replicas = new InSyncReplicas(1);
  replicas.setMinInsync(2);
  replicas.applyMetadata({ replicas: [1, 2, 3], isr }, { startOffset, nowMs: 0 });
  return replicas;
}

function fetched(replicas: InSyncReplicas, id: number, offset: number, nowMs = 0): void {
  replicas.fetched({ replicaId: id, offset, brokerEpoch: 10 + id, nowMs }, 100);
}

function changeOf(
  replicas: InSyncReplicas,
  { nowMs = 0, highWatermark = 0, brokers = active } = {},
): readonly number[] | undefined {
  const change = replicas.change({
    nowMs,
    highWatermark,
    leaderEndOffset: 100,
    lagTimeMaxMs: LAG_MS,
    own,
    broker: (id) => brokers.get(id),
  });
  return change?.map(({ brokerId }) => brokerId);
}

describe("in-sync replicas", () => {
  test("the high watermark is the lowest log end offset in the ISR", () => {
    const replicas = led([1, 2, 3]);
    assert.equal(replicas.highWatermark(100), undefined);
    fetched(replicas, 2, 70);
    fetched(replicas, 3, 60);
    assert.equal(replicas.highWatermark(100), 60);
    assert.equal(replicas.highWatermark(50), 50);
  });

  test("a follower that lags for longer than replica.lag.time.max.ms leaves the ISR", () => {
    const replicas = led([1, 2, 3]);
    fetched(replicas, 2, 100, LAG_MS);
    fetched(replicas, 3, 50, LAG_MS);
    assert.equal(changeOf(replicas, { nowMs: LAG_MS }), undefined);
    assert.deepEqual(changeOf(replicas, { nowMs: LAG_MS + 1 }), [1, 2]);
  });

  test("a follower that always reaches the leader's end offset of its previous fetch stays in the ISR", () => {
    const replicas = led([1, 2, 3]);
    fetched(replicas, 3, 100);
    for (let nowMs = 0; nowMs < 3 * LAG_MS; nowMs += 1_000) {
      const leaderEndOffset = 100 + nowMs;
      const offset = leaderEndOffset - 1_000;
      for (const replicaId of [2, 3]) {
        replicas.fetched({ replicaId, offset, brokerEpoch: 12, nowMs }, leaderEndOffset);
      }
    }
    assert.equal(changeOf(replicas, { nowMs: 3 * LAG_MS }), undefined);
  });

  test("a follower joins the ISR when it reaches the high watermark and the leader epoch's start offset", () => {
    const replicas = led([1, 2], 80);
    fetched(replicas, 2, 100);
    fetched(replicas, 3, 79);
    assert.equal(changeOf(replicas, { highWatermark: 70 }), undefined);
    fetched(replicas, 3, 80);
    assert.equal(changeOf(replicas, { highWatermark: 90 }), undefined);
    fetched(replicas, 3, 80);
    assert.deepEqual(changeOf(replicas, { highWatermark: 70 }), [1, 2, 3]);
  });

  test("a replica counts for the high watermark as soon as its addition to the ISR is proposed", () => {
    const replicas = led([1, 2]);
    fetched(replicas, 2, 100);
    fetched(replicas, 3, 60);
    assert.equal(replicas.highWatermark(100), 100);
    replicas.proposed([own, { brokerId: 2, brokerEpoch: 12 }, { brokerId: 3, brokerEpoch: 13 }]);
    assert.equal(replicas.highWatermark(100), 60);
    replicas.rejected();
    assert.equal(replicas.highWatermark(100), 100);
  });

  test("a fenced broker, or one that fetched with a stale broker epoch, is not added to the ISR", () => {
    const replicas = led([1, 2]);
    fetched(replicas, 2, 100);
    fetched(replicas, 3, 100);
    const fenced = new Map(active).set(3, { epoch: 13, isActive: false });
    assert.equal(changeOf(replicas, { brokers: fenced }), undefined);
    fetched(replicas, 3, 100);
    const newer = new Map(active).set(3, { epoch: 99, isActive: true });
    assert.equal(changeOf(replicas, { brokers: newer }), undefined);
    assert.equal(changeOf(replicas), undefined, "unfencing alone adds no follower");
    fetched(replicas, 3, 100);
    assert.deepEqual(changeOf(replicas), [1, 2, 3]);
  });

  test("a removed follower rejoins only through a fetch that was received after its removal", () => {
    const replicas = led([1, 2, 3]);
    const fetch = { replicaId: 3, offset: 100, brokerEpoch: 13, nowMs: 5, receivedMs: 5 };
    replicas.fetched(fetch, 100);
    replicas.applyMetadata({ replicas: [1, 2, 3], isr: [1, 2] });
    assert.equal(changeOf(replicas), undefined);
    replicas.fetched({ ...fetch, nowMs: 505 }, 100);
    assert.equal(changeOf(replicas), undefined, "the same long poll has ended");
    fetched(replicas, 3, 100, 506);
    assert.deepEqual(changeOf(replicas), [1, 2, 3]);
  });

  test("a follower that fetches without progress does not join the ISR at a stalled high watermark", () => {
    const replicas = led([1]);
    for (const nowMs of [2 * LAG_MS, 3 * LAG_MS]) {
      fetched(replicas, 2, 90, nowMs);
      assert.equal(changeOf(replicas, { nowMs, highWatermark: 90 }), undefined);
    }
  });

  test("in a new leader epoch, the high watermark waits until the followers have fetched again", () => {
    const replicas = led([1, 2, 3]);
    fetched(replicas, 2, 100);
    fetched(replicas, 3, 100);
    replicas.applyMetadata({ replicas: [1, 2, 3], isr: [1, 2, 3] }, { startOffset: 100, nowMs: 5 });
    assert.equal(replicas.highWatermark(100), undefined);
  });
});

test("a sole in-sync leader adds its first follower only after syncing its own log", () => {
  const replicas = new InSyncReplicas(1);
  replicas.applyMetadata({ replicas: [1, 2], isr: [1] }, { startOffset: 0, nowMs: 0 });
  replicas.fetched({ replicaId: 2, offset: 10, brokerEpoch: 7, nowMs: 0 }, 4);
  const view = {
    nowMs: 0,
    highWatermark: 10,
    lagTimeMaxMs: 30_000,
    own: { brokerId: 1, brokerEpoch: 7 },
    broker: () => ({ epoch: 7, isActive: true }),
  };
  assert.equal(replicas.change({ ...view, leaderEndOffset: 4 }), undefined);
  replicas.fetched({ replicaId: 2, offset: 10, brokerEpoch: 7, nowMs: 0 }, 10);
  assert.equal(replicas.change({ ...view, leaderEndOffset: 10 })?.length, 2);
});

test("a replica that is being added counts for min.insync.replicas once it can be elected", () => {
  const replicas = new InSyncReplicas(1);
  replicas.setMinInsync(2);
  replicas.setAdding({ adding: [2, 3], isr: [1], elr: [] });
  replicas.applyMetadata({ replicas: [1, 2, 3], isr: [1] });
  assert.equal(replicas.isEnough, true);
  replicas.applyMetadata({ replicas: [1, 2, 3], isr: [1, 2] });
  replicas.applyMetadata({ replicas: [1, 2, 3], isr: [1] });
  assert.equal(replicas.isEnough, false);
  replicas.setAdding({ adding: [2, 3], isr: [1], elr: [2] });
  assert.equal(replicas.isEnough, false);
});

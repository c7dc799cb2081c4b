import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { InSyncReplicas } from "./in-sync-replicas.ts";

const LAG_MS = 30_000;
const own = { brokerId: 1, brokerEpoch: 10 };
const active = new Map([2, 3].map((id) => [id, { epoch: 10 + id, isActive: true }]));

function led(isr: readonly number[], startOffset = 0): InSyncReplicas {
  const replicas = new InSyncReplicas(1);
  replicas.setMinIsr(2);
  replicas.applyMetadata({ replicas: [1, 2, 3], isr }, { startOffset, nowMs: 0 });
  return replicas;
}

function fetched(replicas: InSyncReplicas, id: number, offset: number, nowMs = 0): void {
  replicas.recordFetch({ replicaId: id, offset, brokerEpoch: 10 + id, nowMs }, 100);
}

function changeOf(
  replicas: InSyncReplicas,
  { nowMs = 0, highWatermark = 0, brokers = active } = {},
): readonly number[] | undefined {
  const change = replicas.evaluate({
    nowMs,
    highWatermark,
    leaderEndOffset: 100,
    lagTimeMaxMs: LAG_MS,
    leader: own,
    broker: (id) => brokers.get(id),
  });
  return change?.map(({ brokerId }) => brokerId);
}

describe("in-sync replicas", () => {
  test("the high watermark is the lowest log end offset in the ISR", () => {
    const replicas = led([1, 2, 3]);
    assert.equal(replicas.highWatermarkLimit(100), undefined);
    fetched(replicas, 2, 70);
    fetched(replicas, 3, 60);
    assert.equal(replicas.highWatermarkLimit(100), 60);
    assert.equal(replicas.highWatermarkLimit(50), 50);
  });

  test("a follower that lags for longer than replica.lag.time.max.ms leaves the ISR", () => {
    const replicas = led([1, 2, 3]);
    fetched(replicas, 2, 100, LAG_MS);
    fetched(replicas, 3, 50, LAG_MS);
    assert.equal(changeOf(replicas, { nowMs: LAG_MS }), undefined);
    assert.deepEqual(changeOf(replicas, { nowMs: LAG_MS + 1 }), [1, 2]);
  });

  test("a follower stays in the ISR if each fetch reaches the leader's end offset as of the previous fetch", () => {
    const replicas = led([1, 2, 3]);
    fetched(replicas, 3, 100);
    for (let nowMs = 0; nowMs < 3 * LAG_MS; nowMs += 1_000) {
      const leaderEndOffset = 100 + nowMs;
      const offset = leaderEndOffset - 1_000;
      for (const replicaId of [2, 3]) {
        replicas.recordFetch({ replicaId, offset, brokerEpoch: 12, nowMs }, leaderEndOffset);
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
    assert.equal(replicas.highWatermarkLimit(100), 100);
    replicas.setProposal([own, { brokerId: 2, brokerEpoch: 12 }, { brokerId: 3, brokerEpoch: 13 }]);
    assert.equal(replicas.highWatermarkLimit(100), 60);
    replicas.clearProposal();
    assert.equal(replicas.highWatermarkLimit(100), 100);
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
    replicas.recordFetch(fetch, 100);
    replicas.applyMetadata({ replicas: [1, 2, 3], isr: [1, 2] });
    assert.equal(changeOf(replicas), undefined);
    replicas.recordFetch({ ...fetch, nowMs: 505 }, 100);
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
    assert.equal(replicas.highWatermarkLimit(100), undefined);
  });
});

test("a sole in-sync leader adds its first follower only after syncing its own log", () => {
  const replicas = new InSyncReplicas(1);
  replicas.applyMetadata({ replicas: [1, 2], isr: [1] }, { startOffset: 0, nowMs: 0 });
  replicas.recordFetch({ replicaId: 2, offset: 10, brokerEpoch: 7, nowMs: 0 }, 4);
  const view = {
    nowMs: 0,
    highWatermark: 10,
    lagTimeMaxMs: 30_000,
    leader: { brokerId: 1, brokerEpoch: 7 },
    broker: () => ({ epoch: 7, isActive: true }),
  };
  assert.equal(replicas.evaluate({ ...view, leaderEndOffset: 4 }), undefined);
  replicas.recordFetch({ replicaId: 2, offset: 10, brokerEpoch: 7, nowMs: 0 }, 10);
  assert.equal(replicas.evaluate({ ...view, leaderEndOffset: 10 })?.length, 2);
});

test("a replica that is being added counts for min.insync.replicas once it can be elected", () => {
  const replicas = new InSyncReplicas(1);
  replicas.setMinIsr(2);
  replicas.setAddingReplicas({ adding: [2, 3], isr: [1], elr: [] });
  replicas.applyMetadata({ replicas: [1, 2, 3], isr: [1] });
  assert.equal(replicas.isUnderMinIsr, false);
  replicas.applyMetadata({ replicas: [1, 2, 3], isr: [1, 2] });
  replicas.applyMetadata({ replicas: [1, 2, 3], isr: [1] });
  assert.equal(replicas.isUnderMinIsr, true);
  replicas.setAddingReplicas({ adding: [2, 3], isr: [1], elr: [2] });
  assert.equal(replicas.isUnderMinIsr, true);
});

describe("a follower's lag", () => {
  const START_MS = 10 * LAG_MS;

  function electedLater(isr: readonly number[]): InSyncReplicas {
    const replicas = new InSyncReplicas(1);
    replicas.applyMetadata({ replicas: [1, 2], isr }, { startOffset: 0, nowMs: START_MS });
    return replicas;
  }

  /** Asserts that broker 2 leaves the ISR exactly replica.lag.time.max.ms after `caughtUpMs`. */
  function assertCaughtUpAt(replicas: InSyncReplicas, caughtUpMs: number): void {
    assert.equal(changeOf(replicas, { nowMs: caughtUpMs + LAG_MS }), undefined);
    assert.deepEqual(changeOf(replicas, { nowMs: caughtUpMs + LAG_MS + 1 }), [1]);
  }

  // Each fetch is a fetch offset and the leader's end offset. They are one millisecond apart.
  for (const [since, fetches, caughtUpMs] of [
    ["the election, if it never fetches", [], 0],
    [
      "the election, if it never catches up",
      [
        [5, 10],
        [9, 20],
      ],
      0,
    ],
    [
      "a fetch at the leader's end offset",
      [
        [5, 10],
        [20, 20],
      ],
      2,
    ],
    [
      "the previous fetch, if it has reached that end offset",
      [
        [5, 10],
        [10, 20],
      ],
      1,
    ],
    [
      "the last time that it was caught up",
      [
        [10, 10],
        [10, 20],
        [19, 30],
      ],
      1,
    ],
  ] as const) {
    test(`is measured from ${since}`, () => {
      const replicas = electedLater([1, 2]);
      for (const [index, [offset, leaderEndOffset]] of fetches.entries()) {
        const nowMs = START_MS + index + 1;
        replicas.recordFetch({ replicaId: 2, offset, brokerEpoch: 12, nowMs }, leaderEndOffset);
      }
      assertCaughtUpAt(replicas, START_MS + caughtUpMs);
    });
  }

  test("is zero while it has all records, however long ago it fetched", () => {
    const replicas = electedLater([1, 2]);
    fetched(replicas, 2, 100, START_MS);
    assert.equal(changeOf(replicas, { nowMs: 2 * START_MS }), undefined);
  });

  test("is not reset by a leader election if the follower is outside the ISR", () => {
    const replicas = electedLater([1]);
    fetched(replicas, 2, 99, START_MS);
    assert.equal(changeOf(replicas, { nowMs: START_MS }), undefined);
  });

  for (const [ageMs, isr] of [
    [LAG_MS, [1, 2]],
    [LAG_MS + 1, undefined],
  ] as const) {
    test(`${isr ? "allows" : "prevents"} joining the ISR if the last fetch was ${ageMs} ms ago`, () => {
      const replicas = electedLater([1]);
      fetched(replicas, 2, 100, START_MS);
      assert.deepEqual(changeOf(replicas, { nowMs: START_MS + ageMs, highWatermark: 100 }), isr);
    });
  }
});

describe("the high watermark", () => {
  /** Broker 3 fetches at offset 40 when the leader is at 60, and then as given. */
  function catchingUp({ offset = 60, brokerEpoch = 13 } = {}): InSyncReplicas {
    const replicas = led([1, 2]);
    fetched(replicas, 2, 100);
    replicas.recordFetch({ replicaId: 3, offset: 40, brokerEpoch, nowMs: 5 }, 60);
    replicas.recordFetch({ replicaId: 3, offset, brokerEpoch: 13, nowMs: 6 }, 100);
    return replicas;
  }

  const fenced = new Map(active).set(3, { epoch: 13, isActive: false });
  for (const [when, fetch, view, limit] of [
    ["waits for it while it keeps up", {}, { nowMs: 5 + LAG_MS }, 60],
    ["stops waiting after replica.lag.time.max.ms", {}, { nowMs: 6 + LAG_MS }, 100],
    ["does not wait if it falls behind", { offset: 59 }, {}, 100],
    ["does not wait if it has restarted", { brokerEpoch: 3 }, {}, 100],
    ["does not wait if it is fenced", {}, { brokers: fenced }, 100],
    ["does not wait if it is not registered", {}, { brokers: new Map() }, 100],
  ] as const) {
    test(when, () => {
      const replicas = catchingUp(fetch);
      assert.equal(changeOf(replicas, { highWatermark: 90, ...view }), undefined);
      assert.equal(replicas.highWatermarkLimit(100), limit);
    });
  }

  test("stops waiting for a follower as soon as the controller has removed it from the ISR", () => {
    const replicas = catchingUp();
    replicas.applyMetadata({ replicas: [1, 2, 3], isr: [1, 2, 3] });
    changeOf(replicas);
    replicas.applyMetadata({ replicas: [1, 2, 3], isr: [1, 2] });
    assert.equal(replicas.highWatermarkLimit(100), 100);
  });

  test("does not wait for a follower outside the ISR that a pending proposal omits", () => {
    const replicas = catchingUp();
    replicas.setProposal([own]);
    assert.equal(replicas.highWatermarkLimit(100), 100);
  });
});

describe("an ISR proposal", () => {
  test("can replace one follower with another", () => {
    const replicas = led([1, 2]);
    fetched(replicas, 3, 100, 2 * LAG_MS);
    assert.deepEqual(changeOf(replicas, { nowMs: 2 * LAG_MS }), [1, 3]);
  });

  test("is not made while another one is pending", () => {
    const replicas = led([1, 2, 3]);
    replicas.setProposal([own]);
    assert.equal(changeOf(replicas, { nowMs: 2 * LAG_MS }), undefined);
  });

  test("includes a follower that fetched before unrelated metadata arrived", () => {
    const replicas = led([1, 2]);
    fetched(replicas, 3, 100);
    replicas.applyMetadata({ replicas: [1, 2, 3], isr: [1, 2] });
    assert.deepEqual(changeOf(replicas), [1, 2, 3]);
  });
});

test("a follower at offset 0 limits the high watermark to 0", () => {
  const replicas = led([1, 2]);
  fetched(replicas, 2, 0);
  assert.equal(replicas.highWatermarkLimit(100), 0);
});

test("a broker that is not a replica is not tracked", () => {
  const replicas = led([1, 2, 3]);
  replicas.applyMetadata({ replicas: [1, 2], isr: [1, 2] });
  replicas.recordFetch({ replicaId: 3, offset: 9, startOffset: 5, brokerEpoch: 13, nowMs: 0 }, 100);
  assert.deepEqual(
    [1, 2, 3].filter((id) => replicas.isFollower(id)),
    [2],
  );
  assert.deepEqual([replicas.startOffsetOf(3), replicas.highWatermarkWaitsFor(3)], [-1, false]);
});

test("a follower's log start offset is -1 until a fetch reports it", () => {
  const replicas = led([1, 2, 3]);
  assert.equal(replicas.startOffsetOf(2), -1);
  fetched(replicas, 2, 9);
  assert.equal(replicas.startOffsetOf(2), -1);
  replicas.recordFetch({ replicaId: 2, offset: 9, startOffset: 5, brokerEpoch: 12, nowMs: 0 }, 100);
  assert.equal(replicas.startOffsetOf(2), 5);
});

test("holdersOf returns the in-sync followers whose logs cover an offset, highest end offset first", () => {
  const replicas = new InSyncReplicas(1);
  replicas.applyMetadata({ replicas: [1, 2, 3, 4, 5], isr: [1, 2, 3, 4] });
  for (const [replicaId, startOffset, offset] of [
    [2, 0, 20],
    [3, 10, 30],
    [4, 0, 15],
    [5, 0, 40],
  ] as const) {
    replicas.recordFetch({ replicaId, startOffset, offset, brokerEpoch: 1, nowMs: 0 }, 40);
  }
  const holders = [9, 10, 20, 21, 31].map((offset) => replicas.followersCovering(offset));
  assert.deepEqual(holders, [[2, 4], [3, 2, 4], [3, 2], [3], []]);
});

test("allFetchedAfter is true only if a later fetch was received from every in-sync follower", () => {
  const replicas = new InSyncReplicas(1);
  replicas.applyMetadata({ replicas: [1, 2, 3, 4], isr: [1, 2, 3] });
  fetched(replicas, 2, 100, 9);
  replicas.recordFetch(
    { replicaId: 3, offset: 100, brokerEpoch: 13, nowMs: 9, receivedMs: 5 },
    100,
  );
  assert.deepEqual([replicas.allFetchedAfter(4), replicas.allFetchedAfter(5)], [true, false]);
});

test("min.insync.replicas is capped at the replica count, excluding replicas that are still being added", () => {
  const replicas = new InSyncReplicas(1);
  replicas.setMinIsr(9);
  replicas.applyMetadata({ replicas: [1, 2, 3, 4, 5], isr: [1, 2] });
  assert.equal(replicas.effectiveMinIsr, 5);
  replicas.setAddingReplicas({ adding: [2, 3, 4, 5], isr: [1, 2], elr: [3] });
  assert.equal(replicas.effectiveMinIsr, 3);
});

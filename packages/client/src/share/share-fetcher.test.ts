// Goal: a lock is renewed, confirmed or lost at the right time, and no request is sent in vain.
// Method: a scripted leader on a network without latency, in virtual time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { batch } from "../consumer/scripted-log.fixture.ts";
import { intervalsOf } from "../scripted-broker.fixture.ts";
import { topic } from "../serdes/topic.ts";
import { acquired, failing, outcomeOf, startFetcher } from "./scripted-share-leader.fixture.ts";

test("no connection is opened until there is an assignment and a demand for records", async () => {
  const { cluster, fetcher, assign, fetch } = await startFetcher();
  await cluster.pass(1_000);
  assert.equal(fetcher.isFetching, false);
  assign();
  await fetch({});
  assert.equal(cluster.connectionCount, 1, "only the connection for metadata");
  assert.equal(fetcher.isConnected(), false);
});

test("acquired records are buffered with their serde, delivery count and lock", async () => {
  const value = { serialize: String, deserialize: (bytes: Uint8Array) => `v${String(bytes)}` };
  const { cluster, buffer, fetcher, monitor, assign, fetch } = await startFetcher({
    serdes: topic("t", { value }),
  });
  const acquiredRecords = [{ firstOffset: 5, lastOffset: 6, deliveryCount: 4 }];
  assign(0, 1);
  await fetch({ delayMs: 30, partitions: { 0: { ...acquired(5, 2), acquiredRecords } } });
  assert.equal(fetcher.isFetching, true);
  await cluster.pass(30);
  const records = buffer.take(9);
  assert.deepEqual(
    records.map((each) => [each.lock.offset, each.value, each.deliveryCount, each.lock.isHeld]),
    [
      [5, "v0", 4, true],
      [6, "v1", 4, true],
    ],
  );
  assert.deepEqual(
    fetcher.locks,
    records.map(({ lock }) => lock),
  );
  const metrics = monitor.metrics(1);
  assert.deepEqual(
    [metrics["fetch-total"], metrics["fetch-latency-max"], metrics["bytes-consumed-total"]],
    [1, 30, batch(5, 2).length],
  );
  buffer.check();
});

test("one request is in flight at a time, and the next one carries all acknowledgements", async () => {
  const { cluster, leader, fetch, acquire } = await startFetcher();
  const [a, b, c] = await acquire(0, 3);
  await fetch({ delayMs: 40 });
  for (const lock of [c, a, b]) {
    lock!.acknowledge(lock === c ? "release" : "accept");
    await cluster.pass(5);
  }
  await cluster.pass(100);
  assert.deepEqual(leader.requests.slice(2), ["acknowledge 2, t-0 accept 0-1 release 2-2"]);
  assert.equal(intervalsOf(leader.arrivalsMs)[1], 40);
});

test("a fetch waits at most 50 ms while locks are held in any partition", async () => {
  for (const [fetchMaxWaitMs, expectedMs] of [
    [500, [500, 50, 50, 500]],
    [20, [20, 20, 20, 20]],
  ] as const) {
    const { leader, assign, fetch, acquire } = await startFetcher({ fetchMaxWaitMs });
    assign(0, 1);
    const [lock] = await acquire(0);
    await fetch({});
    lock!.acknowledge("accept");
    await fetch({}, {});
    assert.deepEqual(
      leader.fetches.map(({ maxWaitMs }) => maxWaitMs),
      expectedMs,
    );
  }
});

test("a compacted offset is acknowledged as a gap, and a corrupt batch is reported and released", async () => {
  for (const checkCrcs of [true, false]) {
    const { leader, buffer, fetch } = await startFetcher({ checkCrcs });
    const records = batch(1, 1);
    // The stored checksum is at byte 17.
    records[17]! ^= 1;
    await fetch({ partitions: { 0: { ...acquired(0, 2), records } } });
    const released = checkCrcs ? " release 1-1" : "";
    assert.equal(leader.requests[1], `acknowledge 1, t-0 gap 0-0${released}`);
    if (checkCrcs) assert.throws(() => buffer.check(), { code: "CORRUPT_MESSAGE", partition: 0 });
  }
});

test("locks are renewed after a third of the lock duration, separately from acknowledgements", async () => {
  const { cluster, leader, monitor, assign, acquire } = await startFetcher();
  assign(0, 1);
  const [a, b, c] = await acquire(0, 3);
  await cluster.pass(3_500);
  assert.deepEqual(intervalsOf(leader.arrivalsMs), [1_000, 1_000, 1_000]);
  assert.deepEqual([b!.isHeld, monitor.metrics(1)["locks-renewed-total"]], [true, 9]);
  cluster.sim.clock.schedule(0, () => {
    b!.term = c!.term = { ...b!.term, renewAtMs: 0 };
    a!.acknowledge("accept");
  });
  await cluster.pass(1);
  assert.deepEqual(leader.requests.slice(3), [
    "renew 3, t-0 renew 0-2",
    "renew 4, t-0 renew 1-2",
    "acknowledge 5, t-0 accept 0-0",
  ]);
  assert.deepEqual(cluster.warnings, []);
});

test("renewals stop at maxLockRenewalMs, and the lock expires one lock duration after the last one", async () => {
  const { cluster, leader, acquire } = await startFetcher({ maxLockRenewalMs: 1_500 });
  const [lock] = await acquire(0);
  await cluster.pass(3_998);
  assert.equal(outcomeOf(lock!), "acquired");
  await cluster.pass(2);
  assert.equal(outcomeOf(lock!), "INVALID_RECORD_STATE");
  assert.equal(leader.requests.length, 2);
});

test("a rejected renewal is logged and not repeated, and the lock is held until it expires", async () => {
  const { cluster, leader, monitor, acquire } = await startFetcher();
  const [lock] = await acquire(0);
  leader.replies.push(failing("INVALID_REQUEST"));
  await cluster.pass(2_998);
  assert.equal(lock!.isHeld, true);
  assert.match(
    cluster.warnings.join(),
    /^share group g: lock renewal failed\. t-0: INVALID_REQUEST/,
  );
  await cluster.pass(2);
  assert.equal(lock!.isHeld, false);
  assert.deepEqual([leader.requests.length, monitor.renewedCount], [2, 0]);
});

test("a lock expires while a request is in flight", async () => {
  const { cluster, fetch, acquire } = await startFetcher();
  const [lock] = await acquire(0);
  await fetch({ fault: "silent" });
  await cluster.pass(3_000);
  assert.equal(outcomeOf(lock!), "INVALID_RECORD_STATE");
});

test("the acknowledgement of a lock that expired since the last check is not sent", async () => {
  const { cluster, leader, buffer, fetch } = await startFetcher({ maxLockRenewalMs: 0 });
  await fetch({ acquisitionLockTimeoutMs: 1_050, partitions: { 0: acquired(0) } });
  const [record] = buffer.take(1);
  await cluster.pass(1_050);
  record!.lock.acknowledge("accept");
  await assert.rejects(cluster.run(record!.lock.result()), { code: "INVALID_RECORD_STATE" });
  assert.equal(leader.requests.length, 1);
});

test("the sink is notified after each request, and every 100 ms while locks are held", async () => {
  const { cluster, sink, assign, acquire } = await startFetcher({ hasSink: true });
  const changesWithin = async (ms: number): Promise<number> => {
    sink.changedCount = 0;
    await cluster.pass(ms);
    return sink.changedCount;
  };
  assign(0, 1);
  for (const offset of [0, 2]) {
    const locks = [...(await acquire(offset)), ...(await acquire(offset + 1))];
    assert.equal(await changesWithin(300), 3);
    for (const lock of locks) lock.acknowledge("accept");
    assert.equal(await changesWithin(1), 1);
    await cluster.pass(100);
    assert.equal(await changesWithin(1_000), 0);
  }
});

test("an empty fetch starts no lock-expiry timer, and a fetch with records reports one change", async () => {
  const { cluster, sink, fetch, acquire } = await startFetcher({ hasSink: true });
  await fetch({});
  sink.changedCount = 0;
  await cluster.pass(1_000);
  await acquire(0);
  assert.equal(sink.changedCount, 1);
});

test("with a sink, the request after a full fetch waits briefly for acknowledgements", async () => {
  for (const [hasSink, count, expectedMs] of [
    [true, 3, 50],
    [true, 2, 40],
    [false, 3, 40],
  ] as const) {
    const { cluster, leader, assign, fetch } = await startFetcher({ hasSink });
    assign(0, 1);
    await fetch({});
    await fetch({ delayMs: 40, partitions: { 0: acquired(0, count), 1: {} } }, {});
    await cluster.pass(60);
    assert.equal(intervalsOf(leader.arrivalsMs)[1], expectedMs);
  }
});

test("locks survive a revocation and an unknown leader, but not a new leader", async () => {
  const { cluster, client, leader, assign, acquire } = await startFetcher();
  const [lock] = await acquire(0);
  for (const [leaderId, expected] of [
    [1, "acquired"],
    [-1, "acquired"],
    [2, "NOT_LEADER_OR_FOLLOWER"],
  ] as const) {
    assert.equal(leader.requests.length, 1);
    cluster.topics.set("t", { leaders: [leaderId] });
    await cluster.run(client.updates.update(["t"]));
    assign();
    await cluster.pass(1);
    assert.equal(outcomeOf(lock!), expected);
  }
  assert.equal(leader.requests.at(-1), "acknowledge -1");
});

test("a session stays open while any revoked partition has a lock", async () => {
  const { cluster, leader, assign, acquire } = await startFetcher();
  assign(0, 1);
  const [lock] = await acquire(0);
  assign();
  await cluster.pass(1);
  lock!.acknowledge("accept");
  await cluster.pass(1);
  assert.deepEqual(leader.requests.slice(1), ["acknowledge 1, t-0 accept 0-0", "acknowledge -1"]);
});

test("locks are lost when their connection closes, and are not acknowledged in the next session", async () => {
  const { cluster, leader, fetch, acquire } = await startFetcher();
  const [lock] = await acquire(0);
  cluster.sim.links.crash("broker1");
  await cluster.listen(1, "broker1");
  await cluster.pass(1);
  assert.equal(lock!.isHeld, false);
  lock!.acknowledge("accept");
  await fetch({});
  assert.equal(outcomeOf(lock!), "CONNECTION_FAILED");
  assert.deepEqual(leader.requests, ["fetch 0, t-0", "fetch 0, t-0"]);
});

test("close sends the acknowledgements, releases the other records and ends the session", async () => {
  const { cluster, leader, fetcher, acquire } = await startFetcher();
  const locks = await acquire(0, 2);
  locks[0]!.acknowledge("accept");
  await cluster.run(Promise.all([fetcher.close(), fetcher.close()]));
  assert.deepEqual(leader.requests.slice(1), [
    "acknowledge 1, t-0 accept 0-0 release 1-1",
    "acknowledge -1",
  ]);
  assert.deepEqual(locks.map(outcomeOf), ["confirmed", "CLOSED"]);
});

test("close resolves at once without a session", async () => {
  const { cluster, leader, fetcher } = await startFetcher();
  await cluster.run(fetcher.close());
  fetcher.destroy();
  assert.deepEqual(leader.requests, []);
});

test("destroy fails the acknowledgement in flight, and leaves no error or timer behind", async () => {
  const { cluster, client, leader, fetcher, buffer, fetch, acquire } = await startFetcher();
  const [lock] = await acquire(0);
  await fetch(failing("UNKNOWN_SERVER_ERROR"));
  leader.replies.push({ fault: "silent" });
  lock!.acknowledge("accept");
  const closed = fetcher.close();
  await cluster.pass(1);
  fetcher.destroy();
  assert.equal(outcomeOf(lock!), "CLOSED");
  await cluster.run(closed);
  await cluster.pass(1);
  buffer.check();
  client.close();
  const closedMs = cluster.nowMs;
  await cluster.sim.clock.runUntilIdle();
  assert.equal(cluster.nowMs, closedMs);
});

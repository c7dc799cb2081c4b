// The cost and the decisions of the cross-check. test/stale-broker.test.ts has real brokers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { apis } from "@naru/protocol";
import { AFTER, BEFORE, Fixture, PARTITION } from "./cross-check.fixture.ts";
import { metadataCall } from "./metadata-call.ts";

const MINUTE_MS = 60_000;

test("a lookup learns the new leader, although the stale broker responds first", async () => {
  const fixture = await Fixture.start();
  fixture.reportOf = (nodeId) => (nodeId === 1 ? BEFORE : { ...AFTER, delayMs: 100 });

  await fixture.lookupMs();

  assert.equal(fixture.leaderId, 2);
  assert.deepEqual(fixture.log, [
    "info metadata: the cluster no longer lists broker 1 (broker1:9092).",
  ]);
});

test("later metadata requests avoid the stale broker, although it is the bootstrap server", async () => {
  const fixture = await Fixture.start();
  fixture.reportOf = (nodeId) => (nodeId === 1 ? BEFORE : AFTER);
  await fixture.lookupMs();

  await fixture.brokers.run(fixture.client.refresh(["t"]));

  assert.deepEqual([...fixture.client.metadata.brokers.keys()], [2, 3]);
});

test("the third response exposes two brokers that are isolated together", async () => {
  const fixture = await Fixture.start();
  const current = { brokers: [3], leaderId: 3, leaderEpoch: 5, delayMs: 300 };
  fixture.reportOf = (nodeId) => (nodeId === 3 ? current : BEFORE);

  await fixture.lookupMs();

  assert.equal(fixture.leaderId, 3);
});

test("a check adopts the new addresses of brokers that have moved", async () => {
  const fixture = await Fixture.start();
  fixture.hostOf = (nodeId) => (nodeId === 3 ? "moved" : `broker${nodeId}`);

  await fixture.lookupMs();

  assert.equal(fixture.client.metadata.brokers.get(3)!.host, "moved");
});

test("a lagging broker changes neither the leader nor the broker list", async () => {
  const fixture = await Fixture.start();
  const lagging = { brokers: [1, 2, 3, 4], leaderId: 3, leaderEpoch: 3 };
  fixture.reportOf = (nodeId) => (nodeId === 1 ? lagging : BEFORE);

  await fixture.lookupMs();

  assert.deepEqual([fixture.leaderId, fixture.client.metadata.brokers.size], [1, 3]);
});

test("without leader epochs, as in Kafka 2.1, a leader that others omit is not current", async () => {
  const fixture = await Fixture.start(3, {}, ({ brokers }) =>
    brokers.versions.set(apis.Metadata.key, { min: 1, max: 7 }),
  );
  const { metadata } = fixture.client;
  const view = metadata.partition("t", 0);
  await fixture.resetMs();
  assert.equal(metadata.isLeaderCurrent("t", view), true);

  fixture.reportOf = (nodeId) => (nodeId === 1 ? BEFORE : AFTER);
  await fixture.resetMs();
  assert.equal(metadata.isLeaderCurrent("t", view), false);
});

test("a lookup takes one round trip, and concurrent lookups share it", async () => {
  const fixture = await Fixture.start(30);
  await fixture.lookupMs();
  fixture.brokers.roundTripMs = 40;
  fixture.brokers.requests.length = 0;

  const lookups = Array.from({ length: 48 }, () =>
    fixture.client.crossCheck.confirmLeaders([PARTITION]),
  );
  const startMs = fixture.brokers.nowMs;
  await fixture.brokers.run(Promise.all(lookups));

  assert.deepEqual([fixture.brokers.nowMs - startMs, fixture.brokers.requests.length], [40, 3]);
});

test("a lookup does not rely on requests that were sent before it", async () => {
  const fixture = await Fixture.start();
  fixture.reportOf = () => ({ ...BEFORE, delayMs: 100 });
  void fixture.client.crossCheck.confirmLeaders([PARTITION]);
  await fixture.brokers.pass(50);

  fixture.reportOf = (nodeId) => (nodeId === 1 ? BEFORE : AFTER);
  await fixture.lookupMs();

  assert.equal(fixture.leaderId, 2);
});

for (const brokerCount of [3, 30]) {
  test(`a busy client of ${brokerCount} brokers sends at most 12 requests a minute, on 3 connections`, async () => {
    const fixture = await Fixture.start(brokerCount);

    await fixture.use(4 * MINUTE_MS);

    assert.equal(fixture.brokers.requests.length, 45);
    assert.equal(fixture.brokers.connectionCount, 3);
    assert.deepEqual(fixture.log, []);
  });
}

test("a new client leaves a stale bootstrap server after 2 s", async () => {
  const fixture = await Fixture.start();
  fixture.reportOf = (nodeId) => (nodeId === 1 ? BEFORE : AFTER);

  await fixture.use(2_000);
  await fixture.brokers.pass(100);

  assert.deepEqual([...fixture.client.metadata.brokers.keys()], [2, 3]);
});

test("a client that is no longer used sends nothing", async () => {
  const fixture = await Fixture.start();
  await fixture.use(5_000);
  fixture.brokers.requests.length = 0;

  await fixture.brokers.pass(4 * MINUTE_MS);

  assert.deepEqual(fixture.brokers.requests, []);
});

const withoutChecks: Record<string, () => Promise<Fixture>> = {
  "one broker": () => Fixture.start(1),
  "metadataCrossCheck set to false": () => Fixture.start(3, { metadataCrossCheck: false }),
};

for (const [name, start] of Object.entries(withoutChecks)) {
  test(`no request is added with ${name}`, async () => {
    const fixture = await start();

    await fixture.lookupMs();
    await fixture.resetMs();
    await fixture.use(MINUTE_MS);

    assert.deepEqual([fixture.brokers.requests, fixture.log], [[], []]);
  });
}

test("nothing waits or warns behind a proxy that gives all brokers one address", async () => {
  const fixture = await Fixture.start(3, {}, (each) => (each.hostOf = () => "broker1"));
  fixture.brokers.roundTripMs = 40;

  assert.deepEqual([await fixture.lookupMs(), await fixture.resetMs()], [0, 0]);
  await fixture.use(MINUTE_MS);

  assert.deepEqual([fixture.brokers.requests.length, fixture.log], [4, []]);
});

for (const brokerCount of [3, 30]) {
  test(`behind a tunnel to one of ${brokerCount} brokers, only the first lookup waits`, async () => {
    const fixture = await Fixture.start(brokerCount);
    fixture.hide(...Array.from({ length: brokerCount - 1 }, (_, index) => index + 2));

    const waitsMs = [];
    for (let count = 0; count < 20; count += 1) {
      waitsMs.push(await fixture.lookupMs());
      await fixture.use(7_000);
    }

    assert.deepEqual(waitsMs.filter(Boolean), [2_000]);
    assert.match(fixture.log.join("\n"), /^info metadata: only broker 1 responded.*false\.$/);
  });
}

test("a lookup with a short timeout keeps half of it", async () => {
  const fixture = await Fixture.start();
  fixture.hide(2, 3);

  assert.equal(await fixture.lookupMs(1_000), 500);
});

test("a hidden broker is awaited again once it has responded", async () => {
  const fixture = await Fixture.start();
  fixture.hide(2, 3);
  await fixture.lookupMs();
  fixture.brokers.sim.links.heal();
  await fixture.use(MINUTE_MS);

  fixture.reportOf = (nodeId) => (nodeId === 1 ? BEFORE : { ...AFTER, delayMs: 1_000 });
  await fixture.lookupMs();

  assert.equal(fixture.leaderId, 2);
});

const hiccups: Record<string, (fixture: Fixture) => void> = {
  "two brokers were unreachable": (fixture) => fixture.hide(2, 3),
  "two brokers were slow": (fixture) =>
    (fixture.reportOf = (nodeId) => (nodeId === 1 ? BEFORE : { ...BEFORE, delayMs: 3_000 })),
};

for (const [name, start] of Object.entries(hiccups)) {
  test(`after an idle minute, a lookup has forgotten that ${name}`, async () => {
    const fixture = await Fixture.start();
    await fixture.lookupMs();
    start(fixture);
    await fixture.lookupMs();
    fixture.brokers.sim.links.heal();
    await fixture.brokers.pass(MINUTE_MS);

    fixture.reportOf = (nodeId) => (nodeId === 1 ? BEFORE : { ...AFTER, delayMs: 100 });
    await fixture.lookupMs();

    assert.equal(fixture.leaderId, 2);
  });
}

test("a lookup waits although all brokers were slow in the previous round", async () => {
  const fixture = await Fixture.start();
  fixture.reportOf = () => ({ ...BEFORE, delayMs: 3_000 });
  await fixture.lookupMs();
  await fixture.brokers.pass(2_000);

  fixture.reportOf = (nodeId) => (nodeId === 1 ? BEFORE : { ...AFTER, delayMs: 100 });
  await fixture.lookupMs();

  assert.equal(fixture.leaderId, 2);
});

test("a client that closes during a check logs nothing", async () => {
  const fixture = await Fixture.start();
  fixture.hide(2, 3);
  fixture.brokers.sim.clock.schedule(5_000, () => fixture.client.close());

  assert.deepEqual([await fixture.resetMs(), fixture.log], [5_000, []]);
});

test("a reset waits for slow brokers", async () => {
  const fixture = await Fixture.start();
  fixture.reportOf = (nodeId) => (nodeId === 1 ? BEFORE : { ...AFTER, delayMs: 8_000 });

  assert.deepEqual([await fixture.resetMs(), fixture.leaderId], [8_000, 2]);
});

test("behind a tunnel, a reset continues after the connection timeout, and warns once", async () => {
  const fixture = await Fixture.start();
  fixture.hide(2, 3);

  assert.equal(await fixture.resetMs(), 10_000);
  await fixture.resetMs();

  assert.match(fixture.log.join("\n"), /^warn metadata: only broker 1.*Continuing with a reset.*$/);
});

test("a reset is postponed if no broker responds", async () => {
  const fixture = await Fixture.start();
  fixture.hide(1, 2, 3);

  await assert.rejects(fixture.resetMs(), { retriable: true, message: /no broker responded/ });
});

test("a lower epoch with another leader applies once the brokers agree, as after a restore", async () => {
  const fixture = await Fixture.start();
  const restored = { ...BEFORE, leaderId: 3, leaderEpoch: 1 };
  const refreshOften = async () => {
    for (let count = 0; count < 5; count += 1)
      await fixture.brokers.run(fixture.client.refresh(["t"]));
    await fixture.use(20_000);
  };

  fixture.reportOf = (nodeId) => (nodeId === 1 ? restored : BEFORE);
  await refreshOften();
  assert.equal(fixture.leaderId, 1);

  fixture.reportOf = () => restored;
  await refreshOften();
  assert.equal(fixture.leaderId, 3);
});

test("a request to a silent broker is abandoned only once the cluster omits that broker", async () => {
  const fixture = await Fixture.start();
  const { brokers, client } = fixture;
  let current = BEFORE;
  fixture.reportOf = (nodeId) => (nodeId === 1 ? { ...BEFORE, delayMs: MINUTE_MS } : current);
  const outcome = client.requestNode(1, metadataCall, { topics: [] }).catch((error) => error);
  await brokers.pass(19_000);

  current = AFTER;
  const omittedMs = brokers.nowMs;

  assert.match(String(await brokers.run(outcome)), /no longer lists this broker/);
  assert.equal(brokers.nowMs - omittedMs, 1_000);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { apis } from "@naru/protocol";
import { outcomeOf, startFetcher } from "./scripted-share-leader.fixture.ts";
import { ShareSession } from "./share-session.ts";
import { shareSettings } from "./share-consumer-options.ts";

test("a session lists only changed partitions and acknowledgements, with consecutive epochs", async () => {
  const { cluster, leader, assign, fetch, acquire } = await startFetcher();
  const [a, b] = await acquire(0, 2);
  await fetch({});
  assign(0, 1);
  await fetch({});
  a!.acknowledge("accept");
  await fetch({});
  b!.acknowledge("reject");
  await cluster.pass(1);
  assign(0);
  await fetch({}, {});
  assign(0, 1);
  await fetch({});
  assign();
  await cluster.pass(1);
  assert.equal(cluster.closedCount, 1);
  assign(1);
  await fetch({});
  assert.deepEqual(leader.requests, [
    "fetch 0, t-0",
    "fetch 1",
    "fetch 2, t-1",
    "fetch 3, t-0 accept 0-0",
    "acknowledge 4, t-0 reject 1-1",
    "fetch 5, forget t-1",
    "fetch 6",
    "fetch 7, t-1",
    "acknowledge -1",
    "fetch 0, t-1",
  ]);
  assert.deepEqual([a!, b!].map(outcomeOf), ["confirmed", "confirmed"]);
  assert.deepEqual(cluster.warnings, []);
});

test("a revoked partition is removed from the session once, and acknowledged with ShareAcknowledge", async () => {
  const { leader, assign, fetch, acquire } = await startFetcher();
  const [lock] = await acquire(0);
  assign(1);
  await fetch({}, {});
  lock!.acknowledge("release");
  leader.replies.push({});
  await fetch({});
  assert.deepEqual(leader.requests.slice(1), [
    "fetch 1, t-1, forget t-0",
    "fetch 2",
    "acknowledge 3, t-0 release 0-0",
    "fetch 4",
  ]);
});

test("a fetch carries the member, the limits and the acquire mode (KIP-1206)", async () => {
  for (const [mode, shareAcquireMode] of [
    ["batch_optimized", 0],
    ["record_limit", 1],
  ] as const) {
    const options = { shareAcquireMode: mode, fetchMinBytes: 7, fetchMaxBytes: 900 };
    const { leader, fetch } = await startFetcher(options);
    await fetch({});
    const limits = { minBytes: 7, maxBytes: 900, maxRecords: 3, batchSize: 3, shareAcquireMode };
    const [request] = leader.fetches;
    assert.deepEqual(request, { ...request, groupId: "g", memberId: "m", ...limits });
  }
});

test("fetchMaxBytes 0 is sent as 1, so that each fetch still returns a batch", async () => {
  const { leader, fetch } = await startFetcher({ fetchMaxBytes: 0 });
  await fetch({});
  assert.equal(leader.fetches[0]!.maxBytes, 1);
});

test("a fetch times out after request.timeout.ms plus its maximum wait", async () => {
  const { cluster, fetcher, fetch } = await startFetcher({ fetchMaxWaitMs: 500 });
  await fetch({ fault: "silent" });
  await cluster.pass(10_498);
  assert.equal(fetcher.isFetching, true);
  await cluster.pass(2);
  assert.equal(fetcher.isFetching, false);
});

test("a broker with only the preview of share groups is reported as unsupported", async () => {
  const { cluster, leader, buffer, fetch } = await startFetcher();
  cluster.versions.set(apis.ShareFetch.key, { min: 1, max: 1 });
  await fetch({});
  assert.throws(() => buffer.check(), /does not support share groups/);
  cluster.scripts.delete(apis.ShareFetch.key);
  await cluster.pass(100);
  assert.throws(() => buffer.check(), /does not support share groups/);
  assert.deepEqual(leader.requests, []);
});

test("closing a session sends nothing before its first fetch, and ignores a failure", async () => {
  const { cluster, client, leader } = await startFetcher();
  const settings = shareSettings({ groupId: "g", topics: ["t"] });
  const connection = await client.connection(1);
  const session = new ShareSession({ cluster: client, settings, memberId: "m" }, connection);
  await cluster.run(session.close());
  await cluster.run(session.fetch([], { maxRecords: 1, maxWaitMs: 0 }));
  leader.replies.push({ fault: "hang-up" });
  await cluster.run(session.close());
  assert.deepEqual(leader.requests, ["fetch 0", "acknowledge -1"]);
});

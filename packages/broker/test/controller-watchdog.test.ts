import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import { metricsRoutes } from "../src/metrics/metrics-routes.ts";
import { poll } from "../src/server/combined-node/node-context.ts";
import { IDS, keyStore, WatchedQuorum } from "./watched-quorum.fixture.ts";

const STORE = "/keys/server.pem";
const [expired, old, renewed] = await Promise.all([keyStore(11), keyStore(9), keyStore(0)]);

function scenario(name: string, script: (quorum: WatchedQuorum) => Promise<void>): void {
  test(name, slow, () => {
    const quorum = new WatchedQuorum();
    return quorum.sim.run(() => quorum.start(old).then(() => script(quorum)));
  });
}

function expiryOf(quorum: WatchedQuorum, name: string): number {
  const series = `naru_certificate_expiry_timestamp_seconds{listener="SSL",process="${name}"}`;
  return Number(quorum.metric(series));
}

scenario("a hung leader is reported, and restarted once", async (quorum) => {
  quorum.responding.delete(1);
  await quorum.wait(25);
  assert.equal(quorum.metric('naru_quorum_voter_in_sync{voter="1"}'), "0");
  assert.equal(quorum.metric('naru_quorum_voter_lag_records{voter="1"}'), "6");
  assert.deepEqual(quorum.restarts, []);

  await quorum.wait(200);
  assert.deepEqual(quorum.restarts, [1]);
  assert.equal(quorum.metric('naru_quorum_voter_in_sync{voter="1"}'), "1");
  assert.equal(quorum.metric('naru_controller_restarts_total{reason="hang"}'), "1");
});

scenario("without a leader, only the hung controllers are restarted", async (quorum) => {
  for (const id of [2, 3]) quorum.responding.delete(id);
  await quorum.wait(20);
  assert.equal(quorum.metric("naru_quorum_voters"), undefined);

  await quorum.wait(100);
  assert.deepEqual(new Set(quorum.restarts), new Set([2, 3]));
  assert.equal(quorum.metric("naru_quorum_voters"), "3");
});

scenario(
  "controllers whose logs grow are kept, although they cannot be reached",
  async (quorum) => {
    quorum.responding.clear();
    await quorum.write(STORE, renewed);

    for (let bytes = 1; bytes < 20; bytes += 1) {
      await quorum.write("/data/__cluster_metadata-0/0.log", "x".repeat(bytes));
      await quorum.wait(10);
    }
    assert.deepEqual(quorum.restarts, []);
  },
);

scenario("a paused machine does not restart its controller", async (quorum) => {
  quorum.responding.delete(3);
  await quorum.wait(8);
  quorum.machines[2]!.pause();
  await quorum.wait(100);
  quorum.machines[2]!.resume();
  quorum.responding.add(3);

  await quorum.wait(60);
  assert.deepEqual(quorum.restarts, []);
});

scenario("a controller that starts slowly gets more time on each attempt", async (quorum) => {
  quorum.startupMs = 300_000;
  quorum.responding.delete(3);

  await quorum.wait(700);
  assert.deepEqual(quorum.restarts, [3, 3]);
  assert.ok(quorum.responding.has(3));
});

for (const startupMs of [1_000, 8_000, 50_000]) {
  scenario(
    `controllers that start in ${startupMs} ms load new certificates in turn`,
    async (quorum) => {
      quorum.startupMs = startupMs;
      await quorum.write(STORE, renewed);

      await quorum.wait(300);
      assert.deepEqual(
        quorum.restarts.toSorted((a, b) => a - b),
        IDS,
      );
      assert.equal(quorum.fewestResponding, 2);
      assert.equal(expiryOf(quorum, "kafka"), expiryOf(quorum, "naru"));
    },
  );
}

scenario(
  "the voters of a bare majority keep their certificates, and report that",
  async (quorum) => {
    quorum.isolated.add(3);
    await quorum.write(STORE, renewed);

    await quorum.wait(120);
    assert.deepEqual(quorum.restarts, [3]);
    assert.ok(expiryOf(quorum, "kafka") < expiryOf(quorum, "naru"));
    assert.match(quorum.warnings.join(), /needs a restart/);
  },
);

scenario("an expired, incomplete or changing key store restarts nothing", async (quorum) => {
  for (const text of [expired, renewed.slice(0, -100), ""]) {
    await quorum.write(STORE, text);
    await quorum.wait(60);
  }

  const certificate = renewed.slice(renewed.indexOf("-----BEGIN CERTIFICATE"));
  for (let count = 1; count < 30; count += 1) {
    await quorum.write(STORE, renewed + certificate.repeat(count % 4));
    await quorum.wait(1);
  }
  assert.deepEqual(quorum.restarts, []);
});

scenario("a controller on a full disk is not stopped for a new certificate", async (quorum) => {
  await quorum.write(STORE, renewed);
  for (const { disk } of quorum.machines) disk.space = () => ({ totalBytes: 1e9, usableBytes: 0 });

  await quorum.wait(90);
  assert.deepEqual(quorum.restarts, []);
});

scenario("/readyz has the reason of a startup wait, except for a foreign Host", async (quorum) => {
  const context = quorum.contexts[0]!;
  const respond = metricsRoutes(context.metrics!, "127.0.0.1");
  const readyz = (hostName: string): string =>
    [...respond({ path: "/readyz", query: new URLSearchParams(), hostName }).chunks].join("");

  let result: string | object = "n2 is down.";
  const waiting = poll(context, "the other nodes", async () => result);
  await quorum.wait(1);
  assert.equal(readyz("localhost"), "starting\nWaiting for the other nodes. n2 is down.\n");
  assert.equal(readyz("rebound.example"), "starting\n");

  result = {};
  await waiting;
  assert.equal(readyz("localhost"), "starting\n");
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster, type ClusterOptions } from "./index.ts";
import { withShop } from "./shop.fixture.ts";

const refusals: readonly [ClusterOptions, RegExp][] = [
  [{ brokers: 0 }, /^brokers: found 0, expected an integer from 1 to 99\.$/],
  [{ brokers: 100, time: "virtual" }, /^brokers: found 100/],
  [{ time: "fake" as "real" }, /^time: found "fake", expected "real" or "virtual"\.$/],
  [{ seed: 7 }, /^seed: .* time: "virtual"/],
  [{ time: "virtual", dataDir: "/nowhere" }, /^dataDir: .* simulated disks/],
  [{ dataDir: "/dev/null/nowhere", writeBackMs: 1 }, /^writeBackMs: .* dataDir/],
];

for (const [options, message] of refusals) {
  test(`a cluster with ${JSON.stringify(options)} is rejected`, () =>
    assert.rejects(startCluster(options), { message }));
}

test("disconnect rejects an unknown node", () =>
  withShop({}, async ({ cluster }) => {
    assert.throws(() => cluster.disconnect([0], [1]), /found 0, expected 1, 2, 3, "controller"/);
  }));

test("cluster.values() rejects for a missing topic, and does not create it", () =>
  withShop({}, async ({ cluster, kafka }) => {
    await assert.rejects(cluster.values("odrers"), { code: "UNKNOWN_TOPIC_OR_PARTITION" });
    assert.equal((await kafka.admin().listTopics()).length, 1);
  }));

test("two concurrent starts of a broker start it only once", () =>
  withShop({}, async ({ cluster, untilInSync }) => {
    const broker = cluster.brokers[0]!;
    await broker.kill();
    await Promise.all([broker.start(), cluster.heal()]);
    await untilInSync(3);
  }));

test("killing a broker during startup rejects the start, and the broker can be restarted", () =>
  withShop({}, async ({ cluster, untilInSync }) => {
    const broker = cluster.brokers[0]!;
    await broker.kill();
    await Promise.all([assert.rejects(broker.start(), /killed during startup/), broker.kill()]);
    assert.equal(broker.isRunning, false);
    await broker.start();
    await untilInSync(3);
  }));

test("a broker that is stopped during startup does not keep running", () =>
  withShop({}, async ({ cluster }) => {
    const broker = cluster.brokers[0]!;
    await broker.kill();
    await Promise.all([broker.start(), broker.stop()]);
    assert.equal(broker.isRunning, false);
  }));

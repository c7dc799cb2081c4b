import assert from "node:assert/strict";
import { test } from "node:test";
import { StaleBroker, THREE_BROKERS } from "@naru/harness/simulation/stale-broker";
import { startMonitor } from "@naru/monitor";
import { startCluster } from "@naru/testing";

test("a running monitor and a new one report the lag on the current leader", async () => {
  await using cluster = await startCluster(THREE_BROKERS);
  const stale = new StaleBroker(cluster);
  const start = (name: string) => startMonitor(stale.connect(name), { history: false });

  await cluster.run(async () => {
    await stale.placeCoordinators(2);
    await stale.createTopic("t", 1);
    const offsets = [{ topic: "t", partition: 0, offset: 0 }];
    await stale.connect("app").admin().alterConsumerGroupOffsets("g", offsets);
    await using running = await start("running");

    await stale.isolate();
    await stale.send("t", "abc");

    await using started = await start("started");
    assert.equal(started.group("g")?.lag, 3);
    await stale.wait(40_000);
    assert.equal(running.group("g")?.lag, 3);
  });
});

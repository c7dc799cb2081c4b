import assert from "node:assert/strict";
import { test } from "node:test";
import { ScriptedCluster } from "../scripted-broker.fixture.ts";
import type { Cluster } from "./cluster.ts";

/** Returns the duration of a metadata request, in tenths of a second. */
async function timeRefresh(brokers: ScriptedCluster, client: Cluster): Promise<number> {
  const startMs = brokers.sim.clock.monotonicMs();
  await brokers.run(client.refresh([]));
  return Math.floor((brokers.sim.clock.monotonicMs() - startMs) / 100);
}

test("each unresponsive bootstrap host delays the first request by half a second", async () => {
  const brokers = await ScriptedCluster.start();
  for (const host of ["dead1", "dead2"]) brokers.sim.links.unplug(host);
  const client = brokers.client({ bootstrapServers: "dead1:9092,dead2:9092,broker1:9092" });
  assert.equal(await timeRefresh(brokers, client), 10);
  client.close();
});

test("an unreachable broker in the metadata is avoided, even after its backoff has ended", async () => {
  const brokers = await ScriptedCluster.start({ brokerCount: 2 });
  brokers.sim.links.partition(["localhost"], ["broker1"]);
  const client = brokers.client({ bootstrapServers: "broker1:9092,broker2:9092" });
  assert.equal(await timeRefresh(brokers, client), 5);
  assert.equal(await timeRefresh(brokers, client), 0);
  await brokers.run(brokers.sim.clock.after(60_000));
  assert.equal(await timeRefresh(brokers, client), 0);
  client.close();
});

test("a slow host is still used if the others fail", async () => {
  const brokers = await ScriptedCluster.start();
  const { clock, links } = brokers.sim;
  links.partition(["localhost"], ["broker1"]);
  clock.schedule(3_000, () => links.heal());
  const client = brokers.client({ bootstrapServers: "broker1:9092,nobody:9092" });
  assert.equal(await timeRefresh(brokers, client), 30);
  client.close();
});

test("if all hosts are dead, the request fails after about one connection timeout", async () => {
  const brokers = await ScriptedCluster.start();
  for (const host of ["dead1", "dead2"]) brokers.sim.links.unplug(host);
  const client = brokers.client({ bootstrapServers: "dead1:9092,dead2:9092" });
  const startMs = brokers.sim.clock.monotonicMs();
  await assert.rejects(brokers.run(client.refresh([])), /no bootstrap server responded/);
  assert.equal(brokers.sim.clock.monotonicMs() - startMs, 10_500);
  client.close();
});

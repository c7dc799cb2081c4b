import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { clientMachine } from "./client-machine.ts";
import { startCluster, type Cluster } from "./index.ts";

const machines = {
  "of the cluster": (cluster: Cluster) => cluster.clientMachine("shop"),
  "on any runtime": (cluster: Cluster) => clientMachine(cluster.runtime("shop")),
};

for (const [kind, machineOf] of Object.entries(machines)) {
  test(`a consumer on a killed machine ${kind} stays a member until its session times out`, async () => {
    await using cluster = await startCluster({ time: "virtual", brokers: 1 });
    await cluster.createTopic("orders");
    const options = { bootstrapServers: cluster.bootstrapServers, logger: silentLogger };
    const machine = machineOf(cluster);
    const kafka = new Kafka({ ...options, runtime: machine.runtime });
    const admin = new Kafka({ ...options, runtime: cluster.runtime("admin") }).admin();
    const memberCountAfter = async (ms: number): Promise<number | undefined> => {
      await cluster.advance(ms);
      return (await cluster.run(admin.describeConsumerGroups(["g"])))[0]?.members.length;
    };
    const consumer = kafka.consumer({ groupId: "g", topics: ["orders"], sessionTimeoutMs: 10_000 });
    await cluster.run(consumer.poll());
    machine.kill();
    assert.deepEqual([await memberCountAfter(5_000), await memberCountAfter(6_000)], [1, 0]);
  });
}

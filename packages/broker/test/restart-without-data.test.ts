// Clients keep their producer IDs and leader epochs when a broker restarts without its data.
import assert from "node:assert/strict";
import { test } from "node:test";
import { metadataCall } from "@naru/protocol/messages/metadata";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { startBroker } from "../src/server/start-broker.ts";
import { startController } from "../src/server/start-controller.ts";
import { connect, orders } from "./crash-workload.ts";
import { withSimulatedBroker } from "./world.ts";

for (const isRemote of [false, true]) {
  test(`each start of ${isRemote ? "a dedicated" : "an embedded"} controller issues other producer IDs`, () => {
    const sim = simulatedRuntime({ seed: 1 });
    const node = {
      runtime: sim.node("broker"),
      host: "broker",
      insecureListen: true,
      hasRandomProducerIds: true,
    };
    const remote = {
      "process.roles": "broker",
      "controller.quorum.bootstrap.servers": "broker:9093",
    };

    const firstId = async (dataDir: string): Promise<number> => {
      await using _controller = isRemote
        ? await startController({
            ...node,
            dataDir: `${dataDir}-controller`,
            config: { "node.id": 100 },
          })
        : undefined;
      await using broker = await startBroker({ ...node, dataDir, config: isRemote ? remote : {} });
      return await (await connect(sim, broker)).initProducerId();
    };
    return sim.run(async () => assert.notEqual(await firstId("/first"), await firstId("/second")));
  });
}

test("the only broker completes a waiting fetch at shutdown, and sends no Metadata with a later epoch", () =>
  withSimulatedBroker(async ({ client, broker, machine, sim }) => {
    await client.createTopic(orders.topic);
    const fetched = client.fetch(orders, 0, { maxWaitMs: 30_000 });
    await sim.clock.after(100);
    machine.disk.slowBy(100);

    const closed = broker.close();
    assert.equal((await fetched).error, "NOT_LEADER_OR_FOLLOWER");
    await assert.rejects(client.wire.call(metadataCall, { topics: null }));
    await closed;
  }));

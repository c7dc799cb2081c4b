import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { startBrokerOn } from "@naru/harness/simulation/simulated-broker";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { programs } from "./programs.ts";

for (const [name, program] of Object.entries(programs)) {
  test(`requestTimeoutMs of the client limits the ${name} program's wait on dead connections`, async () => {
    const sim = simulatedRuntime({ seed: 1 });
    const values = new Set<string>();

    await sim.run(async () => {
      const { bootstrapServers } = await startBrokerOn(sim.node("broker"), {
        "offsets.topic.num.partitions": 1,
        "transaction.state.log.num.partitions": 1,
        "share.coordinator.state.topic.num.partitions": 1,
      });
      const client = {
        bootstrapServers,
        runtime: sim.node("app"),
        logger: silentLogger,
        requestTimeoutMs: 1_500,
      };
      await new Kafka(client).admin().createTopic({ name });
      const send = await program({
        name,
        client,
        fetch: { fetchMaxWaitMs: 500 },
        session: {},
        onValue: (value) => values.add(String(value)),
        onError: assert.ifError,
      });
      await sim.clock.after(15_000);
      await send("0");
      await sim.clock.after(5_000);

      sim.links.silence("app", "broker");
      void send("1");
      await sim.clock.after(10_000);
    });

    assert.deepEqual([...values], ["0", "1"]);
  });
}

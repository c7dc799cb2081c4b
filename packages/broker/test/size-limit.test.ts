import assert from "node:assert/strict";
import { test } from "node:test";
import { batchOf } from "./test-client.ts";
import { valuesOf, withSimulatedBroker } from "./world.ts";

const exempt = {
  compacted: { "cleanup.policy": "compact" },
  windowed: { "cleanup.policy": "compact,delete" },
  forever: { "retention.ms": "-1" },
  "app-counts-changelog": {},
  "orders.DLT": {},
};

test("the size limit deletes no record of an exempt topic", () =>
  withSimulatedBroker(
    async (world) => {
      const { client, sim } = world;
      const timestamp = sim.clock.nowMs();
      for (const [topic, configs] of Object.entries({ ...exempt, idle: {}, orders: {} })) {
        await client.createTopic(topic, { configs });
        await client.produce({ topic, partition: 0 }, batchOf(["old"], { key: "k", timestamp }));
      }

      const large = batchOf(["x".repeat(1_000_000)], { timestamp });
      for (let count = 0; count < 34; count += 1)
        await client.produce({ topic: "orders", partition: 0 }, large, 1);
      await sim.clock.after(3_000);

      assert.equal(await client.offset({ topic: "idle", partition: 0 }, -2), 1);
      for (const topic of Object.keys(exempt))
        assert.deepEqual(await valuesOf(world, { topic, partition: 0 }), ["old"], topic);
    },
    { config: { "naru.retention.total.bytes": 33_554_432, "log.retention.ms": 86_400_000 } },
  ));

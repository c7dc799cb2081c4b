import assert from "node:assert/strict";
import { test } from "node:test";
import { withTestCluster, topic } from "./test-cluster.ts";

for (const idempotent of [false, true]) {
  test(`a send to a partition that a recreated topic lacks fails promptly (idempotent: ${idempotent})`, () =>
    withTestCluster(async (world) => {
      const producer = world.kafka.producer({ idempotent });
      const messages = Array.from("abcdefgh", (key) => ({ key, value: key }));
      const send = () => producer.send({ topic, messages });
      await producer.connect();
      await send();

      await world.kafka.admin().deleteTopics({ topics: [topic] });
      await world.kafka.admin().createTopics({ topics: [{ topic, numPartitions: 1 }] });
      const failedMs = await world.measureMs(() =>
        assert.rejects(send(), /partition count is now 1/),
      );

      assert.ok(failedMs < 2_000, `failed after ${failedMs} ms`);
      await send();
    }));
}

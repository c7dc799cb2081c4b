import assert from "node:assert/strict";
import { test } from "node:test";
import { StaleBroker, THREE_BROKERS } from "@naru/harness/simulation/stale-broker";
import { startCluster } from "@naru/testing";
import { collectInto, groupId, TestCluster, topic } from "./test-cluster.ts";

test("offsets come from current brokers, unless metadataCrossCheck is false", async () => {
  await using cluster = await startCluster(THREE_BROKERS);
  const stale = new StaleBroker(cluster);
  const world = new TestCluster(cluster);
  const commit = (offset: number) =>
    stale
      .connectToOthers()
      .admin()
      .alterConsumerGroupOffsets(groupId, [{ topic, partition: 0, offset }]);

  await cluster.run(async () => {
    await stale.placeCoordinators(1);
    await stale.createTopic(topic, 1);
    await stale.send(topic, "abc");
    await commit(1);
    await stale.isolate();
    await stale.send(topic, "def");
    await commit(4);

    const endOf = async (metadataCrossCheck: boolean) =>
      (await world.newKafka({ metadataCrossCheck }).admin().fetchTopicOffsets(topic))[0]!.high;
    assert.deepEqual([await endOf(true), await endOf(false)], ["6", "3"]);
    assert.deepEqual(await world.committedOffsets(), ["4"]);

    const values: string[] = [];
    await world.startConsumer(collectInto(values));
    await world.until(() => values.length >= 2);
    assert.deepEqual(values, ["e", "f"]);
  });
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { sample, slow } from "@naru/harness/test-size";
import { withShop } from "./shop.fixture.ts";

test("without the controller, a new producer can write, but no topic can be created", () =>
  withShop({}, async ({ cluster, order }) => {
    await cluster.controller.kill();
    await order("book");
    assert.deepEqual(await cluster.values("orders"), ["book"]);
    await assert.rejects(cluster.createTopic("later"), /No controller can be reached/);
    await cluster.controller.start();
    await cluster.createTopic("later");
  }));

test(
  "a broker failure while the controller is down blocks acks=all until the controller returns",
  slow,
  () =>
    withShop({}, async ({ cluster, order }) => {
      await cluster.controller.kill();
      await cluster.brokers[2]!.kill();
      const ordering = order("book");
      assert.equal(await Promise.race([ordering, cluster.advance(50_000)]), undefined);
      await cluster.controller.start();
      await ordering;
      assert.deepEqual(await cluster.values("orders"), ["book"]);
    }),
);

for (const fault of sample(["kill", "pause"])) {
  test(`a broker serves only the new records of a topic that was recreated during the broker's ${fault}`, () =>
    withShop({}, async ({ cluster, kafka, order, untilInSync }) => {
      await order("old");
      await cluster.brokers[1]![fault]();
      await untilInSync(2);
      await kafka.admin().deleteTopics(["orders"]);
      await cluster.createTopic("orders", { replicasAssignments: [[1, 2, 3]] });
      await order("new");
      await cluster.heal();
      await untilInSync(3);
      await cluster.brokers[0]!.stop();
      assert.deepEqual(await cluster.values("orders"), ["new"]);
    }));
}

test("a follower whose records expired while it was down resumes at the leader's log start offset", () =>
  withShop(
    { config: { "log.retention.check.interval.ms": 1_000 } },
    async ({ cluster, order, untilInSync }) => {
      await order("on all");
      await cluster.brokers[1]!.stop();
      await order("on two");
      cluster.jump(8 * 86_400_000);
      await cluster.advance(35_000);
      await order("new");
      await cluster.heal();
      await untilInSync(3);
      await cluster.brokers[0]!.stop();
      assert.deepEqual(await cluster.values("orders"), ["new"]);
    },
  ));

test("a cluster's first consumer group can start while a broker is down", () =>
  withShop({}, async ({ cluster, kafka, order }) => {
    await cluster.brokers[0]!.kill();
    await order("book");
    const consumer = kafka.consumer({
      groupId: "g",
      enableAutoCommit: true,
      topics: ["orders"],
      autoOffsetReset: "earliest",
    });
    const values = [];
    for await (const { value } of consumer.records({ until: "end" })) values.push(String(value));
    assert.deepEqual(values, ["book"]);
  }));

for (const [isControlled, leader] of [
  [true, 2],
  [false, 1],
] as const) {
  const config = {
    "controlled.shutdown.enable": isControlled,
    "naru.fence.on.lost.connection": false,
  };
  test(`with controlled.shutdown.enable=${isControlled}, broker ${leader} leads right after broker 1 stops`, () =>
    withShop({ config }, async ({ cluster }) => {
      await cluster.brokers[0]!.stop();
      await cluster.until((state) => state.topic("orders").partitions[0]?.leader === leader, {
        timeoutMs: 100,
      });
    }));
}

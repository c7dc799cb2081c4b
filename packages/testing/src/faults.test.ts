import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import { withShop } from "./shop.fixture.ts";

test("an injected disk failure stops a broker, heal() restarts it, and the cluster still closes without error", () =>
  withShop({}, async ({ cluster, order, untilInSync }) => {
    const follower = cluster.brokers[1]!;
    follower.disk.fail();
    await order("book");
    assert.equal(follower.isRunning, false);
    await cluster.heal();
    await untilInSync(3);
  }));

test("disconnecting the brokers from the clients blocks sends, even after a node is paused and resumed", () =>
  withShop({}, async ({ cluster, order }) => {
    cluster.disconnect([1, 2, 3], ["clients"]);
    cluster.controller.pause();
    cluster.controller.resume();
    const ordering = order("book");
    await cluster.advance(5_000);
    assert.deepEqual(await cluster.values("orders"), []);
    await cluster.heal();
    await ordering;
  }));

test("the cluster state comes from brokers that can reach the controller", slow, () =>
  withShop({}, async ({ cluster, untilLedBy }) => {
    cluster.disconnect([1], ["controller"]);
    await untilLedBy(2);
    for (let poll = 0; poll < 20; poll += 1)
      assert.equal((await cluster.leader("orders", 0)).id, 2);
    await assert.rejects(
      cluster.until(() => false, { timeoutMs: 100 }),
      /orders-0: leader 2.*1 cut off from controller/s,
    );
  }),
);

test("a controller that was paused for longer than the session timeout fences no broker", () =>
  withShop({}, async ({ cluster, kafka }) => {
    await cluster.createTopic("each", { replicasAssignments: [[1], [2], [3]] });
    cluster.controller.pause();
    await cluster.advance(20_000);
    cluster.controller.resume();
    await cluster.advance(5_000);
    const ends = await kafka
      .admin()
      .listOffsets([0, 1, 2].map((partition) => ({ topic: "each", partition })));
    assert.deepEqual(
      ends.map(({ leaderEpoch }) => leaderEpoch),
      [0, 0, 0],
    );
  }));

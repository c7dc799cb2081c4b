import assert from "node:assert/strict";
import { test } from "node:test";
import { inWorld } from "./world.ts";

test("a broker yields to the event loop while it becomes the leader of many partitions", () =>
  inWorld(async ({ client, machine, sim }) => {
    let [count, countMax] = [0, 0];
    machine.disk.failAt(({ kind, path }) => {
      if (kind !== "open" || !path.endsWith("leader-epoch-checkpoint.tmp")) return false;
      if (count === 0) sim.clock.schedule(0, () => (count = 0));
      count += 1;
      countMax = Math.max(countMax, count);
      return false;
    }, "EIO");
    await client.createTopic("orders", { partitions: 300 });
    assert.equal(countMax, 200);
  }));

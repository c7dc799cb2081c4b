// `naru free-space` deletes the records of a replicated topic on stopped brokers.
import assert from "node:assert/strict";
import { StoppedLogs } from "@naru/broker/tools";
import { ORDERS, ordersTest, type OrdersRig } from "./orders.fixture.ts";
import { BROKERS } from "./simulated-cluster.ts";

const setup = { topic: { "segment.ms": "1000" } };

async function freeSpace({ cluster }: OrdersRig, name: string, bytes: number): Promise<void> {
  cluster.kill(name);
  const free = cluster.disk(name).failAt(({ kind }) => kind === "append", "ENOSPC");

  const logs = new StoppedLogs(cluster.machine(name), "/data");
  for (const deletion of await logs.plan("orders", bytes)) await logs.delete(deletion);
  logs.release();
  free();
}

for (const names of [["b1"], BROKERS]) {
  for (const [bytes, deletedCount] of [
    [1, 2],
    [Infinity, 6],
  ] as const) {
    ordersTest(
      `deleting ${deletedCount} records on ${names.join()} keeps all later ones`,
      setup,
      async (rig) => {
        await rig.sendSegments(2, 2, 2);
        for (const name of names) await freeSpace(rig, name, bytes);

        await rig.start(...names);
        await rig.send(2);

        await rig.assertEverywhere(rig.acknowledged.slice(deletedCount));
        assert.deepEqual(rig.logged(/may have more records|were committed/), []);
      },
    );
  }
}

for (const restartCount of [0, 1, 2]) {
  ordersTest(
    `a replica that was emptied past uncommitted records fetches their successors (${restartCount} restarts)`,
    setup,
    async (rig) => {
      const { links } = rig.cluster.sim;
      await rig.send(2);
      links.partition(["b1"], ["b2", "b3"]);
      const producer = rig.kafka.producer({ acks: 1, enableIdempotence: false });
      for (const value of ["x", "y"]) await producer.send({ ...ORDERS, value });

      await freeSpace(rig, "b1", Infinity);
      await rig.wait();
      await rig.send(3);
      for (let count = 0; count < restartCount; count += 1) {
        await rig.start("b1");
        await rig.stop("b1");
      }

      links.heal();
      await rig.start("b1");
      await rig.assertEverywhere(rig.acknowledged.slice(2));
    },
  );
}

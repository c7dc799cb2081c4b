// overlayfs cannot rename a directory that belongs to a container image.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { SimulatedDisk } from "@naru/runtime/simulated";
import { backUp } from "./backup.fixture.ts";
import { orders } from "./crash-workload.ts";
import { killAndRestart, fillSegments, withSimulatedBroker, valuesOf } from "./world.ts";

const LOG = "/data/orders-0";

function preventRename(disk: SimulatedDisk): void {
  disk.failAt(({ kind, path }) => kind === "rename" && path === LOG, "EXDEV");
}

test("a topic whose directory cannot be renamed is deleted and recreated", () =>
  withSimulatedBroker(async (world) => {
    await fillSegments(world, orders);
    preventRename(world.machine.disk);

    await world.client.deleteTopic(orders.topic);
    await world.client.createTopic(orders.topic);
    await world.send(orders, "new");
    await world.broker.close();

    assert.deepEqual(await valuesOf(await world.restart(), orders), ["new"]);
  }));

test("the remains of an interrupted deletion are moved to a stray directory", () =>
  withSimulatedBroker(async (world) => {
    const { disk } = world.machine;
    await fillSegments(world, orders);
    preventRename(disk);
    disk.failAt(({ kind, path }) => kind === "unlink" && path.endsWith("03.log"), "EIO");
    await world.client.deleteTopic(orders.topic).catch(() => {});
    await assert.rejects(world.broker.closed, { code: "EIO" });
    const remains = backUp(disk, LOG).map(({ content }) => content);

    const restarted = (await killAndRestart(world, preventRename)).machine.disk;
    const stray = restarted.list("/data").find(({ name }) => name.endsWith("-stray"));
    assert.deepEqual(
      backUp(restarted, `/data/${stray?.name}`).map(({ content }) => content),
      remains,
    );
    assert.equal(restarted.stat(LOG), undefined);
  }));

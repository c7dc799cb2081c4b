import assert from "node:assert/strict";
import { test } from "node:test";
import { segmentsIn } from "../src/log/segment-files.ts";
import { orders } from "./crash-workload.ts";
import { withSimulatedBroker, valuesOf, type BrokerFixture } from "./world.ts";

const STOPPED = /Stopping the broker: .* was removed while it was in use/;

async function writeAndRemove(world: BrokerFixture, logName: string): Promise<void> {
  await world.client.createTopic(orders.topic);
  await world.send(orders, "before");
  await world.sim.clock.after(2_100);

  const { disk } = world.machine;
  await disk.unlink(segmentsIn(disk, `/data/${logName}`)[0]!.path);
}

async function valuesAfterPowerLoss(world: BrokerFixture): Promise<string[]> {
  // A shutdown that writes to a removed metadata log rejects.
  await world.broker.close().catch((error: unknown) => assert.match(String(error), /was removed/));
  return await valuesOf(await world.restart(world.machine.crash().disk), orders);
}

for (const logName of ["orders-0", "__cluster_metadata-0"]) {
  test(`a removed segment of ${logName} stops the broker, and no record is lost`, () =>
    withSimulatedBroker(async (world) => {
      await writeAndRemove(world, logName);
      await world.send(orders, "after");
      await world.sim.clock.after(1_000);

      assert.match(world.lines.join(), STOPPED);
      assert.deepEqual(await valuesAfterPowerLoss(world), ["before", "after"]);
    }));

  test(`a shutdown restores a segment of ${logName} that was just removed`, () =>
    withSimulatedBroker(async (world) => {
      await writeAndRemove(world, logName);

      assert.deepEqual(await valuesAfterPowerLoss(world), ["before"]);
      assert.match(world.lines.join(), /was restored from the open file/);
    }));
}

test("a removed segment of an idle partition is detected within a minute", () =>
  withSimulatedBroker(async (world) => {
    await writeAndRemove(world, "orders-0");
    await world.sim.clock.after(60_000);

    assert.match(world.lines.join(), STOPPED);
    assert.deepEqual(await valuesAfterPowerLoss(world), ["before"]);
  }));

test("a removed data directory stops the broker, and is not recreated", () =>
  withSimulatedBroker(async (world) => {
    await writeAndRemove(world, "orders-0");
    await world.machine.disk.removeFolder("/data");
    await world.sim.clock.after(1_000);
    await world.broker.close();

    assert.match(world.lines.join(), STOPPED);
    assert.equal(world.machine.disk.stat("/data"), undefined);
  }));

// A new log is not synced when it is created, and an unchanged log is not synced when it is closed.
// Each test ends a history with a power loss, and checks several possible states of the disk.
import assert from "node:assert/strict";
import { test } from "node:test";

import { SimulatedRandom } from "@naru/runtime/simulated";

import { readTopicId } from "../src/log/partition-metadata.ts";
import { killAndRestart, withSimulatedBroker, valuesOf, type BrokerFixture } from "./world.ts";

const OUTCOME_COUNT = 8;
const PARTITION = { topic: "orders", partition: 1 };
const DIRECTORY = "/data/orders-1";

const steps = {
  write: async (world) => void (await world.send(PARTITION, "book")),
  "write with acks=1": async (world) => void (await world.send(PARTITION, "book", 1)),
  "checkpoint the offsets": (world) => world.sim.clock.after(61_000),
  "slow down the data directory": async ({ sim, machine: { disk } }) => {
    const syncFolder = disk.syncFolder.bind(disk);
    disk.syncFolder = (path) =>
      sim.clock.after(path === "/data" ? 1_000 : 0).then(() => syncFolder(path));
  },
  kill: (world) => killAndRestart(world),
  stop: (world) => world.broker.close(),
  start: (world) => world.restart(),
} satisfies Record<string, (world: BrokerFixture) => Promise<BrokerFixture | void>>;

const histories: (keyof typeof steps)[][] = [
  ["slow down the data directory", "write"],
  ["checkpoint the offsets"],
  ["stop"],
  ["kill", "write"],
  ["write with acks=1", "kill", "stop"],
  ["write", "stop", "start", "stop"],
  ["write", "stop", "start", "write with acks=1", "stop"],
];

for (const history of histories) {
  test(`a power loss does no damage after: create, ${history.join(", ")}`, () =>
    withSimulatedBroker(async (first) => {
      await first.client.createTopic("orders", { partitions: 2 });
      let world = first;
      for (const step of history) world = (await steps[step](world)) ?? world;
      world.machine.crash();

      const expected = history.filter((step) => step.startsWith("write")).map(() => "book");
      for (let outcome = 0; outcome < OUTCOME_COUNT; outcome += 1) {
        const disk = world.machine.disk.crash(new SimulatedRandom(outcome));
        // Apache Kafka does not start if this file exists without its content.
        const hasMetadata = disk.stat(`${DIRECTORY}/partition.metadata`) !== undefined;
        assert.equal(readTopicId(disk, DIRECTORY) !== undefined, hasMetadata);

        const after = await world.restart(disk);
        assert.deepEqual(await valuesOf(after, PARTITION), expected);
        assert.doesNotMatch(after.lines.join("\n"), /missing|Rebuilding|older snapshot|stray/);
        await after.broker.close();
      }
    }));
}

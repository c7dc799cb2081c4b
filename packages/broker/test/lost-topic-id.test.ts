import assert from "node:assert/strict";
import { test } from "node:test";

import type { Disk } from "@naru/runtime";

import { replaceFile } from "../src/log/checkpoint-file.ts";
import { withSimulatedBroker, valuesOf, type BrokerFixture } from "./world.ts";

const PARTITION = { topic: "orders", partition: 0 };
const DIRECTORY = "/data/orders-0";
const FILE = `${DIRECTORY}/partition.metadata`;

const damages = {
  missing: (disk: Disk) => disk.unlink(FILE),
  empty: (disk: Disk) => replaceFile(disk, FILE, Buffer.alloc(0)),
  overwritten: (disk: Disk) => replaceFile(disk, FILE, Buffer.alloc(10_000, "x")),
};

async function end({ broker, machine, sim }: BrokerFixture, ending: string) {
  await sim.clock.after(61_000);
  if (ending === "stop") await broker.close();
  return machine.kill().disk;
}

async function recreate({ client }: BrokerFixture, partitions: number): Promise<void> {
  await client.deleteTopic("orders");
  await client.createTopic("orders", { partitions });
}

for (const [state, damage] of Object.entries(damages)) {
  for (const [proof, { isRecreated, partitions, ending }] of Object.entries({
    "the metadata log": { isRecreated: false, partitions: 1, ending: "kill" },
    "another partition": { isRecreated: true, partitions: 2, ending: "kill" },
    "a clean shutdown": { isRecreated: true, partitions: 1, ending: "stop" },
  })) {
    test(`${proof} proves a topic ID whose file is ${state}`, () =>
      withSimulatedBroker(async (world) => {
        await world.client.createTopic("orders", { partitions });
        if (isRecreated) await recreate(world, partitions);
        await world.send(PARTITION, "book");
        const disk = await end(world, ending);
        await damage(disk);

        const after = await world.restart(disk);
        assert.equal((await after.send(PARTITION, "pen")).baseOffset, 1);
        assert.deepEqual(await valuesOf(after, PARTITION), ["book", "pen"]);
        assert.doesNotMatch(after.lines.join("\n"), /lost|stray/);
      }));
  }
}

for (const isExpired of [false, true]) {
  test(`without proof, a log ${isExpired ? "whose records expired" : "with records"} stops every start until it is repaired`, () =>
    withSimulatedBroker(async (world) => {
      await world.client.createTopic("orders");
      await recreate(world, 1);
      await world.send(PARTITION, "book");
      if (isExpired) await world.client.setTopicConfig("orders", "retention.ms", "1");
      const disk = await end(world, "kill");
      await damages.empty(disk);

      await assert.rejects(world.restart(disk), { code: "DAMAGED" });
      const message = await world.restart(disk).then(() => "", String);
      const [, text, path] = /printf '(.*)' > '(.*)'/.exec(message)!;
      await replaceFile(disk, path!, Buffer.from(text!.replace("\\n", "\r\n")));

      const after = await world.restart(disk);
      assert.deepEqual(await valuesOf(after, PARTITION), isExpired ? [] : ["book"]);
      assert.equal((await after.send(PARTITION, "pen")).baseOffset, 1);
    }));
}

for (const ending of ["stop", "kill"]) {
  for (const partitions of [0, 1, 2]) {
    test(`after a ${ending}, a deleted topic is not revived if its name now has ${partitions} partitions`, () =>
      withSimulatedBroker(async (world) => {
        const segment = `${DIRECTORY}/00000000000000000000.log`;
        await world.client.createTopic("orders");
        await world.send(PARTITION, "deleted");
        const deleted = world.machine.disk.readWhole(segment, 1_000);
        await (partitions === 0 ? world.client.deleteTopic("orders") : recreate(world, partitions));

        const disk = await end(world, ending);
        disk.makeFolder(DIRECTORY);
        await replaceFile(disk, segment, deleted);
        await damages.empty(disk);

        if (partitions === 0)
          return assert.match((await world.restart(disk)).lines.join(), /-stray/);
        await assert.rejects(world.restart(disk), /move its directory out/);
        disk.rename(DIRECTORY, "/moved");
        assert.deepEqual(await valuesOf(await world.restart(disk), PARTITION), []);
      }));
  }
}

// A single node reports lost records, and serves the remaining records.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { silentLogger, type Disk } from "@naru/runtime";
import { offsetFileName } from "../src/log/file-names.ts";
import { isJournalLost } from "../src/log/journal/replay-journal.ts";
import { orders } from "./crash-workload.ts";
import { JOURNAL, JournalRig } from "./journal.fixture.ts";
import {
  killAndRestart,
  fillSegments,
  withSimulatedBroker,
  valuesOf,
  type BrokerFixture,
} from "./world.ts";

const segment = (offset: number) => `/data/orders-0/${offsetFileName(offset, ".log")}`;
const losses = ({ lines }: BrokerFixture) =>
  lines.filter((line) => line.includes("records are lost"));
const remove = (offset: number) => (disk: Disk) => disk.unlink(segment(offset));
const shorten = (offset: number, keptBatches: number) => (disk: Disk) => {
  const file = disk.open(segment(offset), { mode: "existing" });
  file.truncate(Math.floor((file.bytes / 3) * keptBatches));
};
const setRecoveryPoint = (disk: Disk, offset: number) => {
  const file = disk.open("/data/recovery-point-offset-checkpoint", { mode: "any" });
  file.truncate(0);
  file.append([Buffer.from(`0\n1\norders 0 ${offset}\n`)]);
};
const clientOf = ({ broker, sim }: BrokerFixture) =>
  new Kafka({ ...broker.clientOptions(), runtime: sim, logger: silentLogger });

const damages = [
  ["a missing first segment", remove(0), "345678", /offset 0 to 2 are missing/],
  ["a missing middle segment", remove(3), "012678", /offsets 3 to 5 are missing/],
  ["an emptied segment", shorten(3, 0), "012678", /offsets 3 to 5 are missing/],
  ["a segment cut between batches", shorten(3, 1), "0123678", /offsets 4 to 5 are missing/],
  ["a segment cut inside its last batch", shorten(3, 2.95), "01234678", /offsets 5 to 5 are/],
] as const;

for (const [name, damage, left, message] of damages) {
  for (const end of ["a clean shutdown", "a kill", "a kill with an old recovery point"]) {
    test(`${name} is reported after ${end}, and the remaining records are readable`, () =>
      withSimulatedBroker(async (world) => {
        await fillSegments(world, orders);
        if (end === "a clean shutdown") await world.broker.close();
        const second = await killAndRestart(world, (disk) => {
          if (end.endsWith("point")) setRecoveryPoint(disk, 6);
          return damage(disk);
        });
        assert.match(losses(second).join(), message);
        assert.deepEqual(await second.send(orders, "9"), { error: "NONE", baseOffset: 9 });
        assert.equal((await valuesOf(await killAndRestart(second), orders)).join(""), `${left}9`);
      }));
  }
}

for (const [name, damage, left, message] of damages.slice(1)) {
  test(`committed records after ${name} above the recovery point are served`, () =>
    withSimulatedBroker(async (world) => {
      await fillSegments(world, orders);
      await world.sim.clock.after(5_000);
      const second = await killAndRestart(world, (disk) => {
        setRecoveryPoint(disk, 3);
        return damage(disk);
      });

      assert.match(losses(second).join(), message);
      assert.equal((await valuesOf(await killAndRestart(second), orders)).join(""), left);
    }));

  test(`the segment after ${name} above all checkpoints is reported, and never deleted`, () =>
    withSimulatedBroker(
      async (world) => {
        await fillSegments(world, orders);
        const bytes = world.machine.disk.readWhole(segment(6), 1_000);
        const second = await killAndRestart(world, (disk) => {
          setRecoveryPoint(disk, 3);
          return damage(disk);
        });
        await world.sim.clock.after(60_000);

        const { disk } = second.machine;
        const kept = disk.list("/data").find((file) => file.name.endsWith(".detached.log"));
        assert.deepEqual(disk.readWhole(`/data/${kept?.name}`, 1_000), bytes);
        assert.match(second.lines.join(), /orders-0: the log has a gap.*Set aside 1 segment/);
        assert.equal((await valuesOf(second, orders)).join(""), left.replace("678", ""));
      },
      {
        config: {
          "naru.saved.records.retention.ms": 0,
          "replica.high.watermark.checkpoint.interval.ms": 60_000,
        },
      },
    ));
}

test("a last segment that ends inside a durable batch does not prevent startup", () =>
  withSimulatedBroker(async (world) => {
    await fillSegments(world, orders);
    await world.broker.close();
    const again = await killAndRestart(world, shorten(6, 1.95));
    assert.match(losses(again).join(), /ends at offset 7, but had reached offset 9/);
    const { records } = await again.client.fetchAll(orders);
    // The last offset is a transaction marker.
    assert.deepEqual([...records.keys()], [0, 1, 2, 3, 4, 5, 6, 8]);
  }));

for (const batchIndex of [0, 2]) {
  test(`a corrupt length in batch ${batchIndex} is not mistaken for a truncated file`, () =>
    withSimulatedBroker(async (world) => {
      await fillSegments(world, orders);
      const restart = killAndRestart(world, (disk) => {
        setRecoveryPoint(disk, 9);
        const file = disk.open(segment(6), { mode: "existing" });
        file.writeAt(Uint8Array.of(1), (file.bytes / 3) * batchIndex + 9);
      });
      await assert.rejects(restart, { code: "CORRUPT_LOG" });
    }));
}

test("a transaction does not stay open after the segment with its commit marker is lost", () =>
  withSimulatedBroker(async (world) => {
    await world.client.createTopic("orders", { configs: { "segment.ms": "1000" } });
    await clientOf(world)
      .producer({ transactionalId: "t" })
      .transaction(async (transaction) => {
        await transaction.send({ ...orders, value: "first" });
        await world.sim.clock.after(1_500);
      });
    await world.sim.clock.after(1_500);
    await world.send(orders, "last");
    const again = await killAndRestart(world, (disk) => {
      setRecoveryPoint(disk, 2);
      return remove(1)(disk);
    });
    const consumer = clientOf(again).consumer({
      topics: ["orders"],
      isolationLevel: "read_committed",
      autoOffsetReset: "earliest",
    });
    const values = [];
    for await (const { value } of consumer.records({ until: "end" })) values.push(String(value));
    assert.deepEqual(values, ["first", "last"]);
  }));

test("a group coordinator loads a log with a truncated segment", () =>
  withSimulatedBroker(
    async (world) => {
      await world.client.createTopic("orders");
      const admin = clientOf(world).admin();
      for (const offset of [1, 2, 3]) {
        await admin.alterConsumerGroupOffsets("billing", [{ ...orders, offset }]);
        await world.sim.clock.after(1_500);
      }
      const again = await killAndRestart(world, (disk) => {
        const path = segment(1).replace("orders", "__consumer_offsets");
        disk.open(path, { mode: "existing" }).truncate(70);
      });
      assert.match(losses(again).join(), /__consumer_offsets-0: offsets 1 to 1/);
      await world.sim.clock.after(60_000);
      const [committed] = await clientOf(again).admin().listConsumerGroupOffsets("billing");
      assert.equal(committed?.offset, 3);
    },
    { config: { "log.roll.ms": 1_000, "offsets.topic.num.partitions": 1 } },
  ));

for (const policy of ["compact", "delete"]) {
  test(`gaps from compaction are not reported as data loss, with cleanup.policy=${policy} afterwards`, () =>
    withSimulatedBroker(async (world) => {
      const configs = {
        "cleanup.policy": "compact",
        "segment.ms": "1000",
        "segment.bytes": "1048576",
      };
      await world.client.createTopic("orders", { configs });
      const producer = clientOf(world).producer({ enableIdempotence: false });
      for (let count = 0; count < 4; count += 1) {
        await producer.send({ ...orders, key: "k", value: "x".repeat(600_000) });
      }
      await world.sim.clock.after(20_000);
      await world.client.setTopicConfig("orders", "cleanup.policy", policy);
      const again = await killAndRestart(world);
      assert.deepEqual([...(await again.client.fetchAll(orders)).records.keys()], [2, 3]);
      assert.deepEqual(losses(again), []);
    }));
}

for (const keptBytes of [26, 4_096, 10_000, 1_048_576]) {
  test(`a journal that was truncated to ${keptBytes} bytes counts as lost`, async () => {
    const rig = new JournalRig({ journalBytes: 67_108_864 });
    await rig.sim.run(async () => {
      await rig.startJournaling();
      await rig.rounds(5, { valueBytes: 100_000 });
      rig.losePower();
      rig.disk.open(JOURNAL, { mode: "existing" }).truncate(keptBytes);
      await rig.start();
      assert.equal(isJournalLost(rig.disk, "/data"), true);
    });
  });
}

test("the records of a directory with another topic ID are not reported as lost", () =>
  withSimulatedBroker(async (world) => {
    await fillSegments(world, orders);
    await world.broker.close();
    const again = await killAndRestart(world, (disk) => {
      const file = disk.open("/data/orders-0/partition.metadata", { mode: "existing" });
      file.truncate(0);
      file.append([Buffer.from("version: 0\ntopic_id: rs0qX5o5RCS7TOnx9kv9iw")]);
    });

    assert.deepEqual(losses(again), []);
    assert.match(again.lines.join(), /kept as \*-stray.*Attaching a stray or old log/);
  }));

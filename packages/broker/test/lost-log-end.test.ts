// A partition without another replica does not reuse the offsets of records that it has lost.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { batchesIn, errorByCode } from "@naru/protocol";
import { offsetForLeaderEpochCall } from "@naru/protocol/messages/offset-for-leader-epoch";
import { silentLogger, type Disk } from "@naru/runtime";
import { replaceFile } from "../src/log/checkpoint-file.ts";
import { offsetFileName } from "../src/log/file-names.ts";
import { orders } from "./crash-workload.ts";
import { batchOf } from "./test-client.ts";
import { fillSegments, killAndRestart, withSimulatedBroker, type BrokerFixture } from "./world.ts";

const DIRECTORY = "/data/orders-0";
const segment = (offset: number): string => `${DIRECTORY}/${offsetFileName(offset, ".log")}`;
const losses = ({ lines }: BrokerFixture): string[] =>
  lines.filter((line) => line.includes("records are lost"));
const clientOf = ({ broker, sim }: BrokerFixture): Kafka =>
  new Kafka({ ...broker.clientOptions(), runtime: sim, logger: silentLogger });

async function removeFiles(disk: Disk, suffix: string, directory = DIRECTORY): Promise<void> {
  for (const { name } of disk.list(directory))
    if (name.endsWith(suffix)) await disk.unlink(`${directory}/${name}`);
}

function shorten(disk: Disk, keptFraction: number): void {
  const file = disk.open(segment(6), { mode: "existing" });
  file.truncate(Math.floor(file.bytes * keptFraction));
}

async function consumeAll(world: BrokerFixture, groupId?: string): Promise<string> {
  await using consumer = clientOf(world).consumer({
    ...(groupId !== undefined && { groupId, enableAutoCommit: true }),
    topics: ["orders"],
    isolationLevel: "read_committed",
    autoOffsetReset: "earliest",
  });
  let values = "";
  for await (const { value } of consumer.records({ until: "end" })) values += String(value);
  return values;
}

const damages: [name: string, damage: (disk: Disk) => unknown, left: string][] = [
  ["its last segment", (disk) => disk.unlink(segment(6)), "012345"],
  ["its last batch", (disk) => shorten(disk, 2 / 3), "01234567"],
  ["the end of a file", (disk) => shorten(disk, 0.5), "0123456"],
  ["all its segments", (disk) => removeFiles(disk, ".log"), ""],
  ["all its files", (disk) => removeFiles(disk, ""), ""],
  ["its directory", (disk) => disk.removeFolder(DIRECTORY), ""],
];

for (const [name, damage, left] of damages) {
  for (const end of ["a clean shutdown", "a kill"]) {
    test(`a log that loses ${name} after ${end} continues at its checkpointed offset`, () =>
      withSimulatedBroker(async (world) => {
        await fillSegments(world, orders);
        await (end === "a kill" ? world.sim.clock.after(65_000) : world.broker.close());

        const second = await killAndRestart(world, damage);
        assert.match(losses(second).join(), /orders-0: .*offset 9/);
        assert.equal(losses(second).length, 1);
        assert.equal(await consumeAll(second), left);

        const third = await second.restart(second.machine.crash().disk);
        assert.deepEqual(await third.send(orders, "9"), { error: "NONE", baseOffset: 9 });
        assert.equal(await consumeAll(third), `${left}9`);
      }));
  }
}

test("a log continues after more lost offsets than one batch can span", () =>
  withSimulatedBroker(async (world) => {
    await fillSegments(world, orders);
    await world.broker.close();

    const second = await killAndRestart(world, (disk) =>
      replaceFile(
        disk,
        "/data/recovery-point-offset-checkpoint",
        Buffer.from("0\n1\norders 0 5000000000\n"),
      ),
    );
    assert.equal((await second.send(orders, "9")).baseOffset, 5_000_000_000);
    assert.equal(await consumeAll(await killAndRestart(second)), "0123456789");
  }));

test("after a kill, the checkpointed high watermark counts too", () =>
  withSimulatedBroker(async (world) => {
    await world.client.createTopic("orders");
    await world.send(orders, "0", 1);
    await world.send(orders, "1");
    await world.sim.clock.after(6_000);

    const second = await killAndRestart(world, (disk) => removeFiles(disk, ".log"));
    assert.equal((await second.send(orders, "2")).baseOffset, 2);
  }));

for (const offset of [7, 9]) {
  for (const leaderEpoch of [undefined, 0]) {
    test(`a group at offset ${offset} with leader epoch ${leaderEpoch} gets each new record`, () =>
      withSimulatedBroker(
        async (world) => {
          await fillSegments(world, orders);
          const committed = { ...orders, offset, ...(leaderEpoch === 0 && { leaderEpoch }) };
          await clientOf(world).admin().alterConsumerGroupOffsets("billing", [committed]);
          await world.broker.close();

          const second = await killAndRestart(world, (disk) => disk.removeFolder(DIRECTORY));
          for (const value of "abcdefghijkl") await second.send(orders, value);
          assert.equal(await consumeAll(second, "billing"), "abcdefghijkl");
        },
        { config: { "offsets.topic.num.partitions": 1 } },
      ));
  }
}

test("the leader epoch of the lost records ends at the checkpointed offset", () =>
  withSimulatedBroker(async (world) => {
    await fillSegments(world, orders);
    await world.broker.close();
    const second = await killAndRestart(world, (disk) => disk.unlink(segment(6)));
    await second.send(orders, "9");

    const partitions = [{ partition: 0, currentLeaderEpoch: -1, leaderEpoch: 0 }];
    const request = { replicaId: -1, topics: [{ topic: "orders", partitions }] };
    const { topics } = await second.client.wire.call(offsetForLeaderEpochCall, request);
    const { errorCode, endOffset } = topics[0]!.partitions[0]!;
    assert.deepEqual([errorByCode(errorCode), endOffset], ["NONE", 9]);
  }));

test("an idempotent producer continues its sequence after the lost batches", () =>
  withSimulatedBroker(async (world) => {
    await world.client.createTopic("orders");
    const producerId = await world.client.initProducerId();
    const send = ({ client, sim }: BrokerFixture, baseSequence: number): Promise<unknown> => {
      const options = { timestamp: sim.clock.nowMs(), sequence: { producerId, baseSequence } };
      return client.produce(orders, batchOf(["x"], options));
    };
    for (const sequence of [0, 1, 2]) await send(world, sequence);
    await world.broker.close();

    const second = await killAndRestart(world, (disk) => {
      const file = disk.open(segment(0), { mode: "existing" });
      file.truncate(file.bytes / 3);
    });
    assert.deepEqual(await send(second, 3), { error: "NONE", baseOffset: 3 });
  }));

test("a transaction whose marker was lost is aborted, also after another crash", () =>
  withSimulatedBroker(async (world) => {
    await world.client.createTopic("orders", { configs: { "segment.ms": "1000" } });
    const sendWith = (at: BrokerFixture, value: string): Promise<void> =>
      clientOf(at)
        .producer({ transactionalId: "t" })
        .transaction(async (transaction) => {
          await transaction.send({ ...orders, value });
          await at.sim.clock.after(1_500);
          if (value === "a") throw new Error("abort");
        });
    await assert.rejects(sendWith(world, "a"), /abort/);
    await world.sim.clock.after(500);
    await world.broker.close();

    const second = await killAndRestart(world, (disk) => disk.unlink(segment(1)));
    assert.match(
      second.lines.join(),
      /aborted the transaction of producer 0 that began at offset 0/,
    );
    await sendWith(second, "b");
    await second.sim.clock.after(500);
    assert.equal(await consumeAll(second), "b");
    assert.equal(await consumeAll(await killAndRestart(second)), "b");
  }));

test("a transaction stays open if no snapshot shows that it has ended", () =>
  withSimulatedBroker(async (world) => {
    await world.client.createTopic("orders", { configs: { "segment.ms": "1000" } });
    await clientOf(world)
      .producer({ transactionalId: "t" })
      .transaction(async (transaction) => {
        await transaction.send({ ...orders, value: "a" });
        await world.sim.clock.after(1_500);
      });
    await world.sim.clock.after(6_000);

    const second = await killAndRestart(world, (disk) => disk.unlink(segment(1)));
    assert.match(losses(second).join(), /A transaction is open at offset 0/);
    assert.equal(await consumeAll(second), "");
  }));

test("a lookup by time finds the records that follow a shortened segment", () =>
  withSimulatedBroker(async (world) => {
    await world.client.createTopic("orders");
    await world.send(orders, "0");
    await world.sim.clock.after(1_000);
    const lostMs = world.sim.clock.nowMs();
    await world.send(orders, "1");
    await world.broker.close();

    const second = await killAndRestart(world, (disk) => {
      const file = disk.open(segment(0), { mode: "existing" });
      file.truncate(file.bytes / 2);
    });
    // Apache Kafka searches only the first segment whose time index has a later timestamp.
    const timeIndex = second.machine.disk.readWhole(segment(0).replace(".log", ".timeindex"), 100);
    assert.ok(Number(Buffer.from(timeIndex).readBigInt64BE(timeIndex.length - 12)) < lostMs);
    assert.equal(await second.client.offset(orders, lostMs), 1);
  }));

test("the lost range ends with a control record, which KafkaJS needs to advance", () =>
  withSimulatedBroker(async (world) => {
    await fillSegments(world, orders);
    await world.broker.close();
    const second = await killAndRestart(world, (disk) => disk.unlink(segment(6)));

    const batches = [...batchesIn(second.machine.disk.readWhole(segment(6), 1_000))];
    assert.deepEqual(
      batches.map(({ baseOffset, lastOffset, count, isControl }) => [
        baseOffset,
        lastOffset,
        count,
        isControl,
      ]),
      [
        [6, 7, 0, false],
        [8, 8, 1, true],
      ],
    );
  }));

test("a group coordinator loads and compacts a log that has lost its end", () =>
  withSimulatedBroker(
    async (world) => {
      await world.client.createTopic("orders");
      const commit = async (at: BrokerFixture, offset: number): Promise<void> => {
        const admin = clientOf(at).admin();
        await admin.alterConsumerGroupOffsets("billing", [{ ...orders, offset }]);
        await at.sim.clock.after(1_500);
      };
      const committed = async (at: BrokerFixture): Promise<number | undefined> =>
        (await clientOf(at).admin().listConsumerGroupOffsets("billing"))[0]?.offset;
      for (const offset of [1, 2, 3]) await commit(world, offset);
      await world.broker.close();

      const directory = "/data/__consumer_offsets-0";
      const second = await killAndRestart(world, (disk) => removeFiles(disk, "2.log", directory));
      assert.equal(await committed(second), 2);
      for (const offset of [4, 5]) await commit(second, offset);
      await second.sim.clock.after(90_000);

      const log = await second.client.fetchAll({ topic: "__consumer_offsets", partition: 0 });
      assert.deepEqual([...log.records.keys()], [3, 4]);
      assert.equal(await committed(await killAndRestart(second)), 5);
    },
    { config: { "log.roll.ms": 1_000, "offsets.topic.num.partitions": 1 } },
  ));

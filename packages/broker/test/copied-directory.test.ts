// Starts a broker on a directory into which several states of a data directory were copied.
import assert from "node:assert/strict";
import { suite, test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { sample, slow } from "@naru/harness/test-size";
import { pairs } from "../src/log/cleaner/cleaner.fixture.ts";
import { backUp, extract, type Backup } from "./backup.fixture.ts";
import { withSimulatedBroker, type BrokerFixture } from "./world.ts";

const MARKER = "/data/.kafka_cleanshutdown";
const compacted = {
  "cleanup.policy": "compact",
  "segment.ms": "1000",
  "min.cleanable.dirty.ratio": "0",
};

const copy = ({ machine }: BrokerFixture): Backup => backUp(machine.disk, "/data");
const only = (backup: Backup, names: RegExp): Backup =>
  backup.filter(({ path }) => names.test(path));
const without = (backup: Backup, names: RegExp): Backup =>
  backup.filter(({ path }) => !names.test(path));

/** Writes to two partitions at once, which makes both use the journal. */
async function write(
  { client, sim }: BrokerFixture,
  { count = 6, topic = "t", value = "v" } = {},
): Promise<void> {
  for (let index = 0; index < count; index += 1) {
    const sends = [0, 1].map((partition) =>
      client.produce(
        { topic, partition },
        pairs([["key", value]], { timestamp: sim.clock.nowMs() }),
      ),
    );
    for (const { error } of await Promise.all(sends)) assert.equal(error, "NONE");
    await sim.clock.after(10);
  }
}

async function create(
  world: BrokerFixture,
  configs: Record<string, string> = {},
  topic = "t",
): Promise<void> {
  await world.client.createTopic(topic, { partitions: 2, configs });
  await write(world, { topic });
  assert.ok(
    world.machine.disk.list(`/data/${topic}-0`).some(({ name }) => name.startsWith("naru-journal")),
  );
}

async function recreate(world: BrokerFixture): Promise<void> {
  await world.client.deleteTopic("t");
  await world.client.createTopic("t", { partitions: 2 });
  await write(world, { value: "recreated" });
}

async function roll(world: BrokerFixture): Promise<void> {
  await world.sim.clock.after(1_500);
  await write(world, { count: 2 });
}

async function compact(world: BrokerFixture): Promise<void> {
  await roll(world);
  await world.sim.clock.after(16_000);
  assert.match(world.lines.join(), /t-0: compacted offsets/);
}

async function recordsOf({ client }: BrokerFixture): Promise<[number, string][]> {
  return [...(await client.fetchAll({ topic: "t", partition: 0 })).records];
}

async function stop(world: BrokerFixture): Promise<Backup> {
  await world.broker.close();
  return copy(world);
}

/** Replaces the data directory with these copies, one over another, and starts a broker. */
async function startOn(world: BrokerFixture, ...copies: Backup[]): Promise<BrokerFixture> {
  const { disk } = world.machine.kill();
  await disk.removeFolder("/data");
  for (const each of copies) {
    await extract(disk, each);
    await world.sim.clock.after(1_000);
  }

  const before = backUp(disk, "/data");
  return await world.restart(disk).catch((error: unknown) => {
    // A diff of the journal is too expensive to compute.
    assert.ok(isDeepStrictEqual(backUp(disk, "/data"), before), `files changed: ${String(error)}`);
    throw error;
  });
}

suite("a copy in two passes", () => {
  const changes = {
    writes: write,
    compaction: compact,
    "the deletion of another topic": (world: BrokerFixture) => world.client.deleteTopic("other"),
    "a recreation of the topic": recreate,
  };

  for (const [change, hasMarker] of [
    ["writes", true],
    ["compaction", true],
    ["the deletion of another topic", true],
    ["compaction", false],
    ["a recreation of the topic", false],
  ] as const) {
    test(`${hasMarker ? "with" : "without"} hidden files has the final records after ${change}`, () =>
      withSimulatedBroker(async (world) => {
        await create(world, compacted);
        if (change.includes("another")) await create(world, {}, "other");
        const first = copy(world);
        await changes[change](world);
        const records = await recordsOf(world);
        const second = await stop(world);

        const moved = await startOn(world, first, hasMarker ? second : without(second, /\/\./));
        assert.deepEqual(await recordsOf(moved), records);
        assert.deepEqual(only(copy(moved), /\/t-0\/.*log$/), only(second, /\/t-0\/.*log$/));
        assert.match(moved.lines.join(), /renamed to \/data\/naru-journal\.\d+\.stale/);
        assert.doesNotMatch(moved.lines.join(), /damaged|missing/);
      }));
  }

  for (const count of sample([3, 0, 1, 2, 4, 5])) {
    test(`replays nothing into a recreated topic with ${count} records of the same size`, () =>
      withSimulatedBroker(async (world) => {
        await create(world);
        const first = copy(world);
        await world.client.deleteTopic("t");
        await world.client.createTopic("t", { partitions: 2 });
        await write(world, { count, value: "w" });
        const records = await recordsOf(world);

        const moved = await startOn(world, first, without(await stop(world), /\/\./));
        assert.deepEqual(await recordsOf(moved), records);
        assert.doesNotMatch(moved.lines.join(), /damaged|missing|restored/);
      }));
  }

  test("does not replay an earlier generation after a kill", () =>
    withSimulatedBroker(async (world) => {
      await create(world, compacted);
      const first = copy(world);
      await compact(world);
      const records = await recordsOf(world);

      const moved = await startOn(
        world,
        only(first, /naru-journal/),
        without(copy(world), /recovery-point/),
      );
      assert.deepEqual(await recordsOf(moved), records);
      assert.doesNotMatch(moved.lines.join(), /restored|damaged|stale/);
    }));

  test("does not serve the segments that retention has deleted", () =>
    withSimulatedBroker(
      async (world) => {
        await create(world, { "segment.ms": "1000", "retention.bytes": "1" });
        const first = copy(world);
        await write(world, { count: 1 });
        await roll(world);
        await world.sim.clock.after(2_000);

        const moved = await startOn(world, first, await stop(world));
        assert.deepEqual(await recordsOf(moved), [
          [7, "v"],
          [8, "v"],
        ]);
        assert.doesNotMatch(moved.lines.join(), /are missing/);
      },
      { config: { "log.retention.check.interval.ms": 1_000, "log.initial.task.delay.ms": 0 } },
    ));

  test("is rejected if compaction has merged a segment", () =>
    withSimulatedBroker(async (world) => {
      await create(world, compacted);
      await roll(world);
      const first = copy(world);
      await compact(world);

      await assert.rejects(startOn(world, first, await stop(world)), /06.log overlaps .*--delete/);
    }));

  test("without a journal opens with a warning if segments overlap, also after a crash", slow, () =>
    withSimulatedBroker(async (world) => {
      await create(world, compacted);
      await roll(world);
      const first = without(copy(world), /naru-journal/);
      await compact(world);

      const moved = await startOn(world, first, await stop(world));
      assert.match(moved.lines.join(), /06.log overlaps .*Mixed copies/);

      await write(moved);
      const records = await recordsOf(moved);
      assert.deepEqual(await recordsOf(await startOn(moved, copy(moved))), records);
    }),
  );

  test("is rejected if a replaced segment overlaps no other", () =>
    withSimulatedBroker(async (world) => {
      await create(world, compacted);
      await roll(world);
      const first = copy(world);
      await compact(world);

      // A later pass can remove all records of the merged segment.
      const second = await stop(world);
      for (const file of only(second, /\/t-.\/0+\.log$/)) file.content = new Uint8Array();
      await assert.rejects(startOn(world, first, second), /06.log may be left over .*--delete/);
    }));

  test("is rejected if the first pass has left a swap file", () =>
    withSimulatedBroker(async (world) => {
      await create(world, compacted);
      const swap = { path: `/data/t-0/${"0".repeat(20)}.log.swap`, content: new Uint8Array() };

      await assert.rejects(
        startOn(world, copy(world), [swap], await stop(world)),
        /swap may be left over/,
      );
    }));
});

suite("a backup over a crashed broker that rolled no segment is rejected", () => {
  for (const [name, change] of Object.entries({
    "after writes": write,
    "after a checkpoint of the journal": (world: BrokerFixture) =>
      write(world).then(() => world.sim.clock.after(100_000)),
    "after a recreation of the topic": recreate,
    "after writes to a new topic": (world: BrokerFixture) => create(world, {}, "other"),
  })) {
    test(name, () =>
      withSimulatedBroker(async (world) => {
        await create(world);
        const backup = await stop(world);
        const newer = await world.restart();
        await change(newer);

        await assert.rejects(
          startOn(newer, copy(newer), backup),
          /naru-journal .*into an empty directory/,
        );
      }),
    );
  }

  test("by its age, if it no longer has the offsets of the journal", () =>
    withSimulatedBroker(async (world) => {
      await create(world, compacted);
      await compact(world);
      const backup = await stop(world);
      const newer = await world.restart();
      await recreate(newer);

      await assert.rejects(
        startOn(newer, backup, only(copy(newer), /naru-journal/)),
        /naru-journal or/,
      );
    }));
});

suite("a leftover clean shutdown marker", () => {
  test("is ignored in an emptied directory", () =>
    withSimulatedBroker(async (world) => {
      await create(world);

      const fresh = await startOn(world, only(await stop(world), /\/\./));
      assert.equal((await fresh.client.topics()).size, 0);
      assert.match(fresh.lines.join(), new RegExp(`Ignoring ${MARKER}.* new data directory`));
    }));

  for (const hasJournal of [true, false]) {
    test(`is ignored beside a snapshot ${hasJournal ? "with" : "without"} a journal`, () =>
      withSimulatedBroker(async (world) => {
        await create(world);
        const snapshot = hasJournal ? copy(world) : without(copy(world), /naru-journal/);
        const records = await recordsOf(world);
        await write(world);

        const restored = await startOn(world, only(await stop(world), /\/\./), snapshot);
        assert.deepEqual(await recordsOf(restored), records);
        assert.match(restored.lines.join(), new RegExp(`Ignoring ${MARKER}.* unclean shutdown`));
      }));
  }

  test("is not assumed for an interrupted second pass after only metadata changes", () =>
    withSimulatedBroker(async (world) => {
      await create(world);
      const running = copy(world);

      const topLevel = only(await stop(world), /^\/data\/[^/]*$/);
      await assert.rejects(startOn(world, running, topLevel), /but ended at offset/);
    }));

  const mixes: Record<string, (running: Backup, stopped: Backup) => Backup[]> = {
    "a shortened metadata log": (running, stopped) => [stopped, only(running, /__cluster/)],
    "a shortened metadata log and a stale journal": (running, stopped) => [
      stopped,
      only(running, /__cluster|naru-journal/),
    ],
    "a shortened metadata log and no producer snapshots": (running, stopped) => [
      without(stopped, /snapshot$/),
      only(running, /__cluster/),
    ],
    "a snapshot over newer data": (running, stopped) => [stopped, running],
    "an interrupted second pass": (running, stopped) => [running, only(stopped, /^\/data\/[^/]*$/)],
  };
  for (const [name, mix] of Object.entries(mixes)) {
    test(`is not assumed for ${name}`, () =>
      withSimulatedBroker(async (world) => {
        await create(world);
        const running = copy(world);
        await write(world);

        const copies = mix(running, await stop(world));
        await assert.rejects(startOn(world, ...copies), /but ended at offset .*may be left over/);
      }));
  }
});

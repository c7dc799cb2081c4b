// Tests operations that affect many partitions at once, by counting file descriptors and disk
// calls.
import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import { produceCall } from "@naru/protocol/messages/produce";
import type { DiskCall, SimulatedDisk } from "@naru/runtime/simulated";
import { batchOf } from "./test-client.ts";
import { withSimulatedBroker, valuesOf, type BrokerFixture } from "./world.ts";

const COUNT = 200;
const DAY_MS = 86_400_000;
const indexes = Array.from({ length: COUNT }, (_, index) => index);
const config = { "log.retention.check.interval.ms": 5_000, "log.retention.ms": -1 };

/** Creates a topic, and gives each partition a record old enough to trigger a segment roll. */
async function fill(world: BrokerFixture): Promise<void> {
  await world.client.createTopic("orders", { partitions: COUNT });
  await sendToAll(world, "old", world.sim.clock.nowMs() - 8 * DAY_MS);
}

async function sendToAll(
  { client }: BrokerFixture,
  value: string,
  timestamp: number,
): Promise<void> {
  const records = batchOf([value], { timestamp });
  const topic = { name: "orders", partitionData: indexes.map((index) => ({ index, records })) };
  const request = { acks: -1, timeoutMs: 30_000, topicData: [topic] };
  const { responses } = await client.wire.call(produceCall, request, 12);
  assert.ok(responses[0]!.partitionResponses.every(({ errorCode }) => errorCode === 0));
}

function onCall(disk: SimulatedDisk, listener: (call: DiskCall) => unknown): void {
  disk.failAt((call) => {
    listener(call);
    return false;
  }, "EIO");
}

/** Returns a function that gives the peak of open files and directory syncs since its last call. */
function watchDescriptors(disk: SimulatedDisk): () => number {
  let [peak, syncCount] = [0, 0];
  const syncFolder = disk.syncFolder.bind(disk);
  disk.syncFolder = (path) => {
    syncCount += 1;
    return syncFolder(path).finally(() => (syncCount -= 1));
  };
  onCall(disk, () => (peak = Math.max(peak, disk.openFileCount + syncCount)));
  return () => {
    const result = peak;
    peak = 0;
    return result;
  };
}

test(
  "operations on all partitions use one file descriptor per partition, plus at most 160",
  slow,
  () =>
    withSimulatedBroker(
      async (first) => {
        const { clock } = first.sim;
        const peak = watchDescriptors(first.machine.disk);
        const check = (work: string): void => {
          const extraCount = peak() - COUNT;
          assert.ok(extraCount <= 160, `${work} needed ${extraCount} more descriptors`);
        };
        await fill(first);
        check("creation");
        await sendToAll(first, "new", clock.nowMs());
        check("rolling");
        await first.broker.close();
        const world = await first.restart();
        check("a restart");
        await world.client.setTopicConfig("orders", "retention.ms", "1");
        await clock.after(30_000);
        check("retention");
        await world.client.deleteTopic("orders");
        await clock.after(1_000);
        assert.ok(world.machine.disk.openFileCount < 5);
      },
      { config, descriptorsMax: 400 },
    ),
);

test("segments that were closed before their sync survive a power loss", slow, () =>
  withSimulatedBroker(
    async (first) => {
      const { clock } = first.sim;
      await first.client.createTopic("orders", { partitions: COUNT });
      const old = batchOf(["old"], { timestamp: clock.nowMs() - 8 * DAY_MS });
      const partitions = indexes.map((partition) => ({ topic: "orders", partition }));
      for (const topicPartition of partitions) await first.client.produce(topicPartition, old, 1);
      await sendToAll(first, "new", clock.nowMs());
      const world = await first.restart(first.machine.kill().disk.crash());
      for (const topicPartition of partitions)
        assert.deepEqual(await valuesOf(world, topicPartition), ["old", "new"]);
    },
    { config, descriptorsMax: 400 },
  ),
);

test("with enough descriptors, a rolled segment stays open until its sync", () =>
  withSimulatedBroker(
    async (world) => {
      await fill(world);
      let reopenCount = 0;
      onCall(world.machine.disk, ({ kind, path }) => {
        if (kind === "open" && path.endsWith("0.log")) reopenCount += 1;
      });
      await sendToAll(world, "new", world.sim.clock.nowMs());
      assert.equal(reopenCount, 0);
    },
    { config, descriptorsMax: 8 * COUNT + 1_024 },
  ));

test("a retention pass writes the log start offsets once, before it deletes a segment", slow, () =>
  withSimulatedBroker(
    async (world) => {
      await fill(world);
      const renamed: string[] = [];
      onCall(world.machine.disk, ({ kind, path }) => {
        const name = /log-start-offset|\.log$/.exec(path)?.[0];
        if (kind === "rename" && name !== undefined) renamed.push(name);
      });
      await world.client.setTopicConfig("orders", "retention.ms", "1");
      await world.sim.clock.after(30_000);
      assert.deepEqual(renamed, ["log-start-offset", ...indexes.map(() => ".log")]);
    },
    { config },
  ),
);

test("a power loss during a retention pass is not reported as data loss", slow, () =>
  withSimulatedBroker(
    async (first) => {
      await fill(first);
      await first.sim.clock.after(61_000);
      await first.client.setTopicConfig("orders", "retention.ms", "1");
      const isDeleted = (line: string): boolean => line.includes("orders-100: deleted");
      while (!first.lines.some(isDeleted)) await first.sim.clock.after(20);
      const { lines, client } = await first.restart(first.machine.kill().disk.crash());
      assert.doesNotMatch(lines.join("\n"), /are lost/);
      for (const partition of indexes) {
        assert.equal(await client.offset({ topic: "orders", partition }, -2), 1);
      }
    },
    { config },
  ),
);

test("partitions that roll together share the writes of the recovery point checkpoint", () =>
  withSimulatedBroker(
    async (world) => {
      const path = "/data/recovery-point-offset-checkpoint";
      const { disk } = world.machine;
      await fill(world);
      let writeCount = 0;
      onCall(disk, (call) => {
        if (call.kind === "rename" && call.path.startsWith(path)) writeCount += 1;
      });
      await sendToAll(world, "new", world.sim.clock.nowMs());
      await world.sim.clock.after(1_000);
      assert.ok(writeCount <= 6, `${writeCount} writes`);
      const text = Buffer.from(disk.readWhole(path, 65_536)).toString();
      assert.equal(text.match(/^orders \d+ 2$/gm)?.length, COUNT);
    },
    { config },
  ));

test("a broker warns at topic creation and at startup when descriptors become scarce", () =>
  withSimulatedBroker(
    async (world) => {
      const warning = /hosts 170 replicas.* only 256 files.*ulimit -n/;
      await world.client.createTopic("few", { partitions: 100 });
      assert.doesNotMatch(world.lines.join("\n"), /ulimit/);
      await world.client.createTopic("more", { partitions: 70 });
      assert.match(world.lines.join("\n"), warning);
      await world.broker.close();
      assert.match((await world.restart()).lines.join("\n"), warning);
    },
    { descriptorsMax: 256 },
  ));

test("the event loop runs while a broker creates or loads many logs", () =>
  withSimulatedBroker(async (world) => {
    let [count, countMax] = [0, 0];
    onCall(world.machine.disk, ({ kind, path }) => {
      if (kind !== "open" || !path.endsWith(".log")) return;
      // oxlint-disable-next-line no-restricted-globals -- simulated timers run in random order.
      if (count === 0) setImmediate(() => (count = 0));
      count += 1;
      countMax = Math.max(countMax, count);
    });
    await world.client.createTopic("orders", { partitions: COUNT });
    await world.broker.close();
    await world.restart();
    assert.ok(countMax > 0 && countMax <= 100, `${countMax} logs in one iteration`);
  }));

// Goal: a hot or failing key delays only itself, and nothing is skipped.
import assert from "node:assert/strict";
import { test } from "node:test";
import { sample, slow } from "@naru/harness/test-size";
import { BUFFER_BYTES, HotPartition, type Entry } from "./hot-keys.fixture.ts";
import { COLLIDING_ROWS } from "./model/writer.ts";

/** Every second record has the key "hot", and each of the others has its own. */
const halfHot = (index: number): string => (index % 2 === 0 ? "hot" : `key-${index}`);
const isHot = ({ key }: Entry): boolean => key.startsWith("hot");

async function assertFinishes(partition: HotPartition, { mayRepeat = false } = {}): Promise<void> {
  partition.fails = () => false;
  for (let count = Infinity; partition.missing.length < count; await partition.sleep(40_000))
    count = partition.missing.length;
  if (mayRepeat) await partition.sleep(200_000);

  const { missing, overtakers, staleRows, repeatCount } = partition;
  assert.deepEqual([missing.length, overtakers.length, staleRows], [0, 0, []]);
  if (!mayRepeat) assert.equal(repeatCount, 0);
  assert.equal((await partition.commit()).metadata, "");
}

const kinds = {
  records: {},
  "key-ordered batches": { batch: true },
  "batches that fill": { batch: { maxRecords: 5, maxWaitMs: 20 } },
  "a dead-letter topic": { deadLetterTopic: true },
  "retry topics": { retry: undefined, retryableTopic: {} },
} as const;

for (const [kind, options] of sample(Object.entries(kinds))) {
  for (const isolateHotKeys of [undefined, false]) {
    const isOn = isolateHotKeys !== false;
    test(`with ${kind}, other keys ${isOn ? "pass" : "wait for"} an import`, () =>
      HotPartition.run(async (partition) => {
        const listener = await partition.join({ ...options, isolateHotKeys });
        await partition.send(1_500, () => "hot");
        const others = await partition.send(10, (index) => `key-${index}`);
        await partition.sleep(1_000);

        const { isolatedKeys, waitingRecords } = listener.state();
        assert.equal(isolatedKeys, isOn ? 1 : undefined);
        assert.equal(others.filter(({ doneCount }) => doneCount > 0).length, isOn ? 10 : 0);
        assert.ok(waitingRecords! * 400 < BUFFER_BYTES);
        if (!isOn) return;

        await assertFinishes(partition);
        assert.equal(listener.state().isolatedKeys, 0);
        assert.ok(listener.state().rereadBytes! > 1_000 * 15);
        assert.deepEqual(partition.warnings, []);
      }));
  }
}

test("keys that keep up are not isolated, and nothing is read again", () =>
  HotPartition.run(async (partition) => {
    await partition.send(2_000, (index) => `key-${index % 100}`);
    const listener = await partition.join();

    await assertFinishes(partition);
    assert.equal(listener.state().rereadBytes, 0);
  }));

test("a failing isolated key is reported as stuck, and holds the committed offset", () =>
  HotPartition.run(async (partition) => {
    await partition.send(1_000, halfHot);
    partition.fails = (entry) => entry === partition.entries[6];
    const listener = await partition.join({ stuckAfterMs: 5_000 });
    await partition.sleep(10_000);

    assert.deepEqual(partition.missingKeys, ["hot"]);
    assert.equal(listener.state().stuckPartitions![0]!.offset, 6);
    assert.equal((await partition.commit()).offset, 6);
    await assertFinishes(partition);
  }));

for (const isolateHotKeys of [true, false]) {
  test(`a next owner with isolateHotKeys: ${isolateHotKeys} repeats nothing, and delays no other key`, () =>
    HotPartition.run(async (partition) => {
      await partition.send(2_000, halfHot);
      const first = await partition.join();
      await partition.sleep(5_000);
      await first.stop();

      const next = await partition.join({ isolateHotKeys });
      const [live] = await partition.send(1, () => "live");
      await partition.sleep(100);
      assert.deepEqual([live!.doneCount, next.state().isolatedKeys], [1, 1]);
      await assertFinishes(partition);
    }));
}

for (const [kind, options] of Object.entries({
  "partition order": { ordering: "partition" },
  "an orderingKey": { orderingKey: ({ offset }: { offset: number }) => offset % 4 },
} as const)) {
  test(`a next owner with ${kind} skips no record of an isolated key`, () =>
    HotPartition.run(async (partition) => {
      await partition.send(1_000, (index) =>
        index % 2 === 0 ? `hot/${index % 4}` : `key-${index}`,
      );
      const first = await partition.join();
      await partition.sleep(3_000);
      await first.stop();
      assert.match((await partition.commit()).metadata, /^naru2k/);

      await partition.join({ ...options, isolateHotKeys: false });
      await assertFinishes(partition, { mayRepeat: true });
    }));
}

test("rows end at their last record if an owner that ignores the table crashes early", () =>
  HotPartition.run(async (partition) => {
    await partition.send(1_000, (index) => (index % 2 === 0 ? "hot" : `key-${index % 100}`));
    const first = await partition.join();
    await partition.sleep(3_000);
    await first.stop();

    const machine = partition.cluster.clientMachine("second");
    const consumer = { sessionTimeoutMs: 6_000 };
    await partition.join(
      { isolateHotKeys: false, ordering: "partition", consumer },
      machine.runtime,
    );
    await partition.sleep(500);
    machine.kill();
    assert.ok(partition.repeatCount > 0);

    await partition.join();
    await assertFinishes(partition, { mayRepeat: true });
  }));

test("a batch that fills waits for an isolated key's refill, but not for maxWaitMs", () =>
  HotPartition.run(async (partition) => {
    await partition.send(5_000, () => "hot");
    partition.fails = isHot;
    const batch = { maxRecords: 1_000, maxWaitMs: 60_000 };
    await partition.join({ batch, maxBufferedBytes: 1e6 });
    await partition.sleep(8_000);
    partition.fails = () => false;
    await partition.sleep(4_000);

    // Three quarters of the partition's share hold 464 records, and a refill ends at 3/4 of that.
    assert.ok(partition.missing.length < 500);
    assert.ok(
      partition.callSizes.slice(-5).every((size) => size > 345),
      partition.callSizes.join(),
    );
  }));

for (const [maxPollRecords, isolatedKeys] of [
  [20, 1],
  [100, 0],
]) {
  test(`isolation does not shrink batches of ${maxPollRecords} records`, () =>
    HotPartition.run(async (partition) => {
      partition.handlerMs = 1_000;
      await partition.send(3_000, () => "hot");
      const listener = await partition.join({ batch: true, consumer: { maxPollRecords } });
      await partition.sleep(20_000);

      assert.equal(listener.state().isolatedKeys, isolatedKeys);
      if (isolatedKeys) assert.deepEqual(new Set(partition.callSizes), new Set([maxPollRecords]));
    }));
}

test("a key is isolated despite its large batches if the partition has had other keys", () =>
  HotPartition.run(async (partition) => {
    partition.handlerMs = 1_000;
    await partition.join({ batch: true, consumer: { maxPollRecords: 100 } });
    await partition.send(1, () => "other");
    await partition.send(3_000, () => "hot");
    const [other] = await partition.send(1, () => "other");
    await partition.sleep(6_000);

    assert.equal(other!.doneCount, 1);
  }));

test("a close that times out names the running record, not the committed offset", () =>
  HotPartition.run(async (partition) => {
    await partition.send(1_000, () => "hot");
    partition.fails = isHot;
    const listener = await partition.join();
    await partition.sleep(1_500);

    await partition.send(1, () => "other");
    await partition.sleep(20);
    await listener.stop({ timeoutMs: 8 });
    assert.ok(partition.warnings.some((line) => line.includes("offset 1000 was still being")));
  }));

test("rows end at their last record if the previous owner had divided the isolated key", () =>
  HotPartition.run(async (partition) => {
    // The stuck row fills the next owner's memory. The other row continues beyond it.
    const rowAt = (index: number): string =>
      index % 4 === 0 || index >= 280 ? "hot/fast" : "hot/stuck";
    await partition.send(300, rowAt);
    await partition.send(1_000, (index) => `key-${index}`);
    partition.fails = ({ row }) => row === "hot/stuck";
    const orderingKey = ({ offset }: { offset: number }) => partition.entries[offset]!.row;
    const first = await partition.join({
      isolateHotKeys: false,
      orderingKey,
      maxBufferedBytes: 2e6,
    });
    await partition.sleep(10_000);
    await first.stop();

    await partition.send(300, (index) => (index === 1 ? "other" : "later-but-failing"));
    partition.fails = ({ row }) => row === "hot/stuck" || row.startsWith("later");
    const next = await partition.join({ maxBufferedBytes: 400_000 });
    await partition.sleep(10_000);
    assert.ok(next.state().isolatedKeys! > 0);
    await assertFinishes(partition, { mayRepeat: true });
  }));

test("a key with the hash of an isolated key is not read again if it was processed before", () =>
  HotPartition.run(async (partition) => {
    const [hot, other] = COLLIDING_ROWS[0];
    await partition.send(1_000, (index) => (index < 200 && index % 20 === 19 ? other : hot));
    partition.fails = ({ key }) => key === hot;
    const listener = await partition.join();
    await partition.sleep(3_000);

    assert.equal(listener.state().isolatedKeys, 1);
    await assertFinishes(partition);
  }));

test("a key is not isolated while a key with the same hash has an earlier record", () =>
  HotPartition.run(async (partition) => {
    const [hot, other] = COLLIDING_ROWS[0];
    await partition.send(1_000, (index) => (index === 0 ? other : hot));
    partition.fails = ({ key }) => key === other;
    const first = await partition.join();
    await partition.sleep(3_000);
    assert.equal(first.state().isolatedKeys, 0);
    await first.stop();

    await partition.join();
    await assertFinishes(partition);
  }));

for (const [kind, options] of Object.entries(kinds).slice(0, 2)) {
  test(
    `with ${kind}, full offset metadata stalls the partition instead of causing repeats`,
    slow,
    () =>
      HotPartition.run(async (partition) => {
        await partition.send(10_000, () => "hot");
        // The isolated key's records add ranges, also between records that have not started.
        const others = ["failing", "key"];
        await partition.send(40_000, (index) =>
          index % 10 === 0 ? `${others[(index / 10) % 2]}-${index}` : "hot",
        );
        partition.fails = ({ key }) => !key.startsWith("key");
        const slowRetries = { retry: { backoff: { delay: 20_000 } }, maxBufferedBytes: 8e6 };
        const first = await partition.join({ ...options, ...slowRetries });
        await partition.sleep(15_000);

        assert.partialDeepStrictEqual(first.state(), {
          isolatedKeys: 1,
          limitedPartitions: [{ bound: "offsetMetadata" }],
        });
        await first.stop();

        await partition.join({
          batch: true,
          consumer: { maxPollRecords: 500 },
          maxBufferedBytes: 8e6,
        });
        await assertFinishes(partition);
      }),
  );
}

test("no key is isolated if its position does not fit in the offset metadata", slow, () =>
  HotPartition.run(async (partition) => {
    await partition.send(81, (index) => (index === 0 ? "failing" : `hot-${index % 8}`));
    await partition.send(26_000, (index) =>
      index % 12 === 0 ? `failing-${index}` : `key-${index}`,
    );
    partition.fails = ({ key }) => !key.startsWith("key");
    const options = {
      concurrency: 500,
      retry: { backoff: { delay: 20_000 } },
      maxBufferedBytes: 2e7,
    };
    const first = await partition.join(options);
    await partition.sleep(10_000);

    assert.partialDeepStrictEqual(first.state(), {
      isolatedKeys: 0,
      limitedPartitions: [{ bound: "offsetMetadata" }],
    });
    await first.stop();

    await partition.join(options);
    await assertFinishes(partition);
  }),
);

test("a broker with a small metadata limit causes repeats, but no loss", () =>
  HotPartition.run(
    async (partition) => {
      await partition.send(1_000, halfHot);
      const first = await partition.join();
      await partition.sleep(3_000);
      await first.stop();

      await partition.join();
      await assertFinishes(partition, { mayRepeat: true });
      assert.ok(partition.repeatCount > 0);
    },
    { "offset.metadata.max.bytes": 20 },
  ));

for (const mayReset of [true, false]) {
  test(`deleted records of isolated keys are logged, and ${mayReset ? "skipped" : "stop the keys with autoOffsetReset none"}`, () =>
    HotPartition.run(async (partition) => {
      const entries = await partition.send(2_000, (index) =>
        index % 2 === 0 ? `hot-${index % 4}` : `key-${index}`,
      );
      await partition.kafka
        .admin()
        .alterConsumerGroupOffsets("g", [{ topic: "t", partition: 0, offset: 0 }]);
      const strict = { autoOffsetReset: "none" } as const;
      const listener = await partition.join(mayReset ? {} : { consumer: strict });
      await partition.sleep(5_000);

      await partition.kafka
        .admin()
        .deleteRecords([{ topic: "t", partition: 0, beforeOffset: 1_500 }]);
      for (const entry of entries.slice(0, 1_500)) entry.isGone = true;
      if (mayReset) await assertFinishes(partition);
      else await partition.sleep(50_000);

      assert.equal(partition.warnings.length, 1);
      assert.match(partition.warnings[0]!, mayReset ? /Resetting to offset 1500/ : /OUT_OF_RANGE/);
      assert.equal(partition.missing.length, mayReset ? 0 : 250);
      const { stoppedPartitions } = listener.state();
      assert.deepEqual(
        stoppedPartitions.map(({ offset }) => offset < 1_500),
        mayReset ? [] : [true],
      );
    }));
}

for (const owner of ["its owner", "the next owner"]) {
  for (const keptCount of [0, 600]) {
    test(`${owner} processes the records that replace an isolated key's, after offset ${keptCount}`, () =>
      HotPartition.run(async (partition) => {
        if (keptCount > 0) await partition.send(keptCount, halfHot);
        const lost = await partition.send(1_000, halfHot, { isSynced: false });
        const machine = partition.cluster.clientMachine("first");
        const first = await partition.join(
          { consumer: { sessionTimeoutMs: 6_000 } },
          machine.runtime,
        );
        await partition.sleep(6_000);
        assert.equal(first.state().isolatedKeys, 1);

        if (owner === "the next owner") machine.kill();
        await partition.cluster.brokers[0]!.losePower();
        await partition.cluster.brokers[0]!.start();
        for (const entry of lost) entry.isGone = true;
        await partition.send(1_000, halfHot);
        if (owner === "the next owner") await partition.join();

        await assertFinishes(partition, { mayRepeat: true });
        assert.ok(partition.repeatCount < 30);
      }));
  }
}

test("the next owner does not trust a key's position in a range that the log has replaced", () =>
  HotPartition.run(async (partition) => {
    const [stuck] = await partition.send(1, () => "stuck");
    const lost = await partition.send(600, () => "hot", { isSynced: false });
    partition.fails = (entry) => entry === stuck;
    const first = await partition.join();
    await partition.sleep(5_000);
    await first.stop();
    assert.match((await partition.commit()).metadata, /^naru2k/);

    await partition.cluster.brokers[0]!.losePower();
    await partition.cluster.brokers[0]!.start();
    for (const entry of lost) entry.isGone = true;
    await partition.send(600, () => "hot");
    await partition.join();
    await assertFinishes(partition);
  }));

test("an isolated key takes no replacement record while a full queue hides the truncation", () =>
  HotPartition.run(async (partition) => {
    await partition.send(1_000, () => "hot", { isSynced: false });
    await partition.send(5_000, (index) => `failing-${index % 100}`, { isSynced: false });
    partition.fails = ({ key, isGone }) => key !== "hot" && !isGone;
    await partition.join({ isolateHotKeys: 1, consumer: { maxPartitionFetchBytes: 20_000 } });
    await partition.sleep(5_000);

    await partition.cluster.brokers[0]!.losePower();
    await partition.cluster.brokers[0]!.start();
    const lost = [...partition.entries];
    await partition.send(1_000, () => "hot");
    await partition.sleep(20_000);

    for (const entry of lost) entry.isGone = true;
    await assertFinishes(partition, { mayRepeat: true });
  }));

test("the next owner keeps an inherited key until it has passed the ranges that hide it", () =>
  HotPartition.run(async (partition) => {
    await partition.send(500, (index) => `failing-${index}`);
    await partition.send(3_000, () => "hot");
    partition.fails = (entry) => !isHot(entry);
    const first = await partition.join({ maxBufferedBytes: 2e6 });
    await partition.sleep(3_000);
    assert.equal(first.state().isolatedKeys, 1);
    await first.stop();

    // The failing records fill its smaller buffer before it reaches the key.
    await partition.join();
    await partition.sleep(3_000);
    await assertFinishes(partition);
  }));

test("a paused partition reads no more than fits in its memory", () =>
  HotPartition.run(async (partition) => {
    await partition.send(3_000, () => "hot");
    const listener = await partition.join();
    await partition.sleep(2_000);

    listener.pause();
    await partition.sleep(1_000);
    const { rereadBytes } = listener.state();
    await partition.sleep(30_000);
    assert.equal(listener.state().rereadBytes, rereadBytes);

    listener.resume();
    await assertFinishes(partition);
  }));

// Restart scenarios in which users of other stream processors have reported hangs or lost state.
import assert from "node:assert/strict";
import { test } from "node:test";
import { serdes, topic } from "@naru/client";
import { stores, StreamsBuilder } from "@naru/streams";
import {
  atLeastOnce,
  countTopology,
  exactlyOnce,
  input,
  listOf,
  output,
  StreamsFixture,
  text,
} from "./test-cluster.ts";

test("a restore completes if the changelog ends in an aborted transaction or its start was deleted", () =>
  StreamsFixture.run(1, async (fixture) => {
    const { builder, counts } = countTopology();
    const changelog = { topic: "app-counts-changelog", partition: 0 };
    const options = { ...exactlyOnce, autoOffsetReset: "latest" } as const;
    const first = await fixture.start(builder, options);
    await fixture.send([["1", "a"]]);
    await first.close();
    const transaction = await fixture.kafka
      .producer({ transactionalId: "zombie" })
      .beginTransaction();
    await transaction.send({ ...changelog, key: "a", value: Buffer.alloc(8) });
    await transaction.abort();
    const second = await fixture.start(builder, options);
    assert.equal(await second.store(counts).get("a"), 1);
    await second.close();
    const admin = fixture.kafka.admin();
    await admin.incrementalAlterConfigs([
      { type: "topic", name: changelog.topic, set: { "cleanup.policy": "delete" } },
    ]);
    await admin.deleteRecords([{ ...changelog, beforeOffset: 3 }]);
    assert.equal(await (await fixture.start(builder, options)).store(counts).get("a"), null);
  }));

test("with exactly-once, a count survives a crash after a commit during a backlog", () =>
  StreamsFixture.run(1, async (fixture) => {
    await fixture.kafka.admin().createTopic({ name: "other", numPartitions: 1 });
    const builder = new StreamsBuilder();
    const counts = builder
      .stream([input, topic("other", text)])
      .groupByKey()
      .count({ store: "counts" });
    await fixture.send([["k", "queued", 9]], "other");
    await fixture.send([1, 2, 3].map((timestamp) => ["k", "processed", timestamp]));
    // The newest record waits for the empty input, so the task never becomes idle and flushes.
    await fixture.start(builder, { ...exactlyOnce, maxTaskIdleMs: 60_000 });
    await fixture.sim.clock.after(2_000);
    const committed = await fixture.kafka.admin().listConsumerGroupOffsets("app");
    assert.equal(committed.find((each) => each.topic === input.name)?.offset, 3);
    fixture.kill();
    const restarted = await fixture.start(builder, exactlyOnce);
    await fixture.sim.clock.after(2_000);
    assert.equal(await restarted.store(counts).get("k"), 4);
  }));

test("state is kept and consumption continues when retention has deleted the committed offset", () =>
  StreamsFixture.run(1, async (fixture) => {
    const first = await fixture.start(countTopology().builder);
    await fixture.send([["1", "a"]]);
    await first.close();
    await fixture.send([["2", "lost"]]);
    await fixture.kafka
      .admin()
      .deleteRecords([{ topic: input.name, partition: 0, beforeOffset: 2 }]);
    await fixture.start(countTopology().builder);
    await fixture.send([["3", "a"]]);
    assert.deepEqual(await fixture.results(), ["a=1", "a=2"]);
  }));

for (const topologyOptimization of ["none", "all"]) {
  // Java copies the bad record from the source topic into the store (KAFKA-8037).
  test(`${topologyOptimization}: a restored table excludes a record that failed to deserialize`, () =>
    StreamsFixture.run(1, async (fixture) => {
      await fixture.send(
        [
          ["k", "1"],
          ["k", "no JSON"],
        ],
        "prices",
      );
      const builder = new StreamsBuilder();
      const prices = builder.table(topic("prices", { ...text, value: serdes.json<number>() }));
      builder
        .stream(input)
        .join(prices, (_, price) => String(price))
        .to(output);
      for (const machine of ["one", "two"]) {
        await using _streams = await fixture.start(
          builder,
          { topologyOptimization, deserializationExceptionHandler: "continue" },
          machine,
        );
        await fixture.send([["k", ""]]);
      }
      assert.deepEqual(await fixture.results(), ["k=1", "k=1"]);
    }));
}

// Regression test for a bug in Java's `suppress` (KAFKA-7895).
test("a suppressed window emits one result despite restarts and late records", () =>
  StreamsFixture.run(1, async (fixture) => {
    const builder = new StreamsBuilder();
    builder
      .stream(input)
      .groupByKey()
      .windowedBy({ sizeMs: 10, graceMs: 0 })
      .count()
      .suppress({ until: "windowCloses" })
      .toStream(({ window }) => String(window.start))
      .mapValues(String)
      .to(output);
    for (const timestamp of [1, 2, 500_000, 3, 900_000]) {
      await using _streams = await fixture.start(builder);
      await fixture.send([["k", "", timestamp]]);
    }
    assert.deepEqual(await fixture.results(), ["0=2", "500000=1"]);
  }));

test("with at-least-once, a store keeps no state for a record whose output was never written", () =>
  StreamsFixture.run(1, async (fixture) => {
    const builder = new StreamsBuilder();
    const seen = stores.keyValue("seen");
    builder
      .stream(input)
      .processValues(
        (context) => ({
          process(record) {
            if (context.getStateStore(seen).putIfAbsent(record.key!, true) === null)
              context.forward(record);
          },
        }),
        { stores: [seen] },
      )
      .to(output);
    const limit = (bytes: string): Promise<void> =>
      fixture.kafka
        .admin()
        .incrementalAlterConfigs([
          { type: "topic", name: output.name, set: { "max.message.bytes": bytes } },
        ]);
    await limit("1");
    const { ended } = await fixture.start(builder, atLeastOnce);
    await Promise.all([assert.rejects(ended), fixture.send([["a", "first"]])]);
    await limit("1000");
    await fixture.start(builder, atLeastOnce);
    await fixture.send([["a", "duplicate"]]);
    assert.deepEqual(await fixture.results(), ["a=first"]);
  }));

test("a serde failure during a restore from a source topic fails the start and loses no row", () =>
  StreamsFixture.run(1, async (fixture) => {
    let isRegistryDown = false;
    const value = {
      serialize: (plain: string) => plain,
      deserialize: (bytes: Buffer) => (isRegistryDown ? assert.fail("no registry") : String(bytes)),
    };
    const builder = new StreamsBuilder();
    const table = builder.table(topic(input.name, { ...text, value }), { store: "rows" });
    const start = () => fixture.start(builder, { topologyOptimization: "all" });
    const first = await start();
    await fixture.send([["k", "1"]]);
    await first.close();
    isRegistryDown = true;
    await assert.rejects(start(), {
      code: "DESERIALIZATION_FAILED",
      message: /offset 0 failed: no registry/,
    });
    isRegistryDown = false;
    assert.equal(await (await start()).store(table).get("k"), "1");
  }));

// Regression test for a problem reported with Streamiz.
test("expired windows are restored, and reprocessed after an offset reset", () =>
  StreamsFixture.run(1, async (fixture) => {
    const builder = new StreamsBuilder();
    builder
      .stream(input)
      .groupByKey()
      .windowedBy({ sizeMs: 10, graceMs: 0 })
      .reduce((_old, value) => value)
      .toStream(({ key }) => key)
      .to(output);
    const first = await fixture.start(builder);
    await fixture.send([
      ["k", "old", 1],
      ["k", "new", 900_000],
    ]);
    await first.close();
    await fixture.kafka
      .admin()
      .alterConsumerGroupOffsets("app", [{ topic: input.name, partition: 0, offset: 0 }]);
    await fixture.start(builder);
    await fixture.sim.clock.after(2_000);
    assert.deepEqual(await fixture.results(), ["k=old", "k=new", "k=old", "k=new"]);
  }));

// Regression test for problems reported with Quix Streams and Streamiz.
test("tasks that move away and back during their restore lose no record", () =>
  StreamsFixture.run(2, async (fixture) => {
    const { builder, counts } = countTopology();
    const words = ["a", "b", "c", "d"];
    const send = () => fixture.send(words.map((word) => [word, word]));
    const first = await fixture.start(builder);
    await send();
    await first.close();
    // An open transaction blocks the restores.
    const transaction = await fixture.kafka
      .producer({ transactionalId: "open" })
      .beginTransaction();
    await transaction.send(
      [0, 1].map((partition) => ({
        topic: "app-counts-changelog",
        partition,
        key: "a",
        value: null,
      })),
    );
    const one = fixture.create(builder);
    const two = fixture.create(builder, {}, "two");
    const started = one.start();
    await send();
    const refused = assert.rejects(two.start(), { code: "NOT_RUNNING" });
    await fixture.sim.clock.after(10_000);
    assert.deepEqual([one.state(), two.tasks().length], ["REBALANCING", 2]);
    await Promise.all([two.close(), refused]);
    await send();
    await Promise.all([transaction.abort(), started, fixture.sim.clock.after(5_000)]);
    assert.deepEqual(
      await listOf(one.store(counts).all()),
      words.map((word) => [word, 3]),
    );
  }));

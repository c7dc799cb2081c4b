import assert from "node:assert/strict";
import { test } from "node:test";
import { topic, type Serde } from "@naru/client";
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

test("the cache merges a backlog's updates, and is flushed long before the commit", () =>
  StreamsFixture.run(1, async (fixture) => {
    const streams = await fixture.start(countTopology().builder, {
      ...atLeastOnce,
      commitIntervalMs: 30_000,
    });
    await fixture.send([
      ["1", "a"],
      ["2", "a"],
      ["3", "b"],
    ]);
    assert.deepEqual(await fixture.results(), ["a=2", "b=1"]);
    assert.equal(streams.metrics()["commit-total"], 0);
    await fixture.sim.clock.after(61_000);
    assert.deepEqual(
      await fixture.records("app-counts-repartition"),
      [],
      "committed records are purged",
    );
  }));

test("with at-least-once, a crash counts no record twice that was flushed a second earlier", () =>
  StreamsFixture.run(2, async (fixture) => {
    const { builder, counts } = countTopology();
    await fixture.start(builder, atLeastOnce);
    for (const key of ["1", "2", "3"]) await fixture.send([[key, "a"]]);
    fixture.kill();

    const again = await fixture.start(builder, atLeastOnce);
    await fixture.sim.clock.after(5_000);
    assert.equal(await again.store(counts).get("a"), 3);
  }));

test("a killed instance regains its tasks before its session expires, and its transaction is aborted", () =>
  StreamsFixture.run(2, async (fixture) => {
    const { builder, counts } = countTopology();
    await fixture.start(builder, {
      commitIntervalMs: 50_000,
    });
    await fixture.send([["1", "a"]]);
    fixture.kill();
    const again = fixture.create(builder, exactlyOnce);
    void again.start();
    await fixture.send([["2", "a"]]);
    assert.equal(again.state(), "RUNNING");
    assert.equal(await again.store(counts).get("a"), 2);
  }));

test("a static member that restarts with more topics gets a new assignment", () =>
  StreamsFixture.run(1, async (fixture) => {
    const copying = new StreamsBuilder();
    copying.stream(input).to(output);
    await fixture.start(copying);
    fixture.kill();
    assert.deepEqual((await fixture.start(countTopology().builder)).tasks(), ["0_0", "1_0"]);
  }));

test("a second instance takes half the tasks, the rest keep running, and KEY_ELSEWHERE names its server", () =>
  StreamsFixture.run(2, async (fixture) => {
    const { builder, counts } = countTopology();
    const one = await fixture.start(builder, { applicationServer: "one:80" });
    const words = Array.from({ length: 700 }, (_, index) => `w${index}`).sort();
    await fixture.send(words.map((word) => [word, word]));
    assert.deepEqual(
      await listOf(one.store(counts).all()),
      words.map((word) => [word, 1]),
    );
    assert.deepEqual(await listOf(one.store(counts).range("w98", "w99")), [
      ["w98", 1],
      ["w99", 1],
    ]);
    // It runs on the same machine, so it needs its own state directory and id.
    const two = fixture.create(builder, { applicationServer: "two:80" });
    const [, moved] = await Promise.all([two.start(), listOf(two.store(counts).all())]);
    assert.deepEqual(
      [one.tasks(), two.tasks()],
      [
        ["0_0", "1_0"],
        ["0_1", "1_1"],
      ],
    );
    assert.equal(one.metrics()["task-created-total"], 4);
    await assert.rejects(one.store(counts).get(moved[0]![0]), {
      code: "KEY_ELSEWHERE",
      applicationServer: "two:80",
    });
    await two.close();
    await fixture.sim.clock.after(5_000);
    assert.equal(await one.store(counts).get(moved[0]![0]), 1);
    await assert.rejects(two.store(counts).get("w1"), { code: "NOT_RUNNING" });
  }));

test("stream time survives a move to another machine, so a late record is still dropped", () =>
  StreamsFixture.run(1, async (fixture) => {
    const builder = new StreamsBuilder();
    const counts = builder
      .stream(input)
      .groupByKey()
      .windowedBy({ sizeMs: 100, graceMs: 0 })
      .count();
    const one = await fixture.start(builder);
    await fixture.send([
      ["k", "", 10],
      ["k", "", 510],
    ]);
    await one.close();
    const two = await fixture.start(builder, {}, "two");
    await fixture.send([
      ["k", "", 30],
      ["k", "", 520],
    ]);
    assert.equal(two.metrics()["dropped-records-total"], 1);
    assert.deepEqual(await listOf(two.store(counts).fetch("k", 100)), [
      [{ key: "k", window: { start: 500, end: 600 } }, 2],
    ]);
  }));

test("a task processes its partitions in timestamp order, and waits for unfetched records", () =>
  StreamsFixture.run(1, async (fixture) => {
    const times = Array.from({ length: 8 }, (_, index) => index * 10);
    for (const time of times) await fixture.send([["k", `price ${time}`, time]], "prices");
    await fixture.send(times.map((time) => ["k", "", time + 1]));
    const builder = new StreamsBuilder();
    builder
      .stream(input)
      .leftJoin(builder.table(topic("prices", text)), (_, price) => price)
      .to(output);
    // One batch per fetch, so that the table lags far behind the stream.
    await fixture.start(builder, {
      consumer: { maxPartitionFetchBytes: 1 },
      bufferedRecordsPerPartition: 2,
    });
    await fixture.sim.clock.after(5_000);
    assert.deepEqual(
      await fixture.results(),
      times.map((time) => `k=price ${time}`),
    );
  }));

test("maxTaskIdleMs waits for an empty partition, then proceeds without it", () =>
  StreamsFixture.run(1, async (fixture) => {
    await fixture.kafka.admin().createTopic({ name: "other", numPartitions: 1 });
    const builder = new StreamsBuilder();
    builder.stream([input, topic("other", text)]).to(output);
    await fixture.start(builder, { maxTaskIdleMs: 5_000 });
    await fixture.send([["k", "newer", 20]]);
    await fixture.send([["k", "older", 10]], "other");
    await fixture.sim.clock.after(5_000);
    assert.deepEqual(await fixture.results(), ["k=older", "k=newer"]);
  }));

test("a global table's topic causes a warning only if retention can delete its rows", () =>
  StreamsFixture.run(1, async (fixture) => {
    const builder = new StreamsBuilder();
    const topics = {
      compacted: { "cleanup.policy": "compact", "retention.ms": "86400000" },
      unlimited: { "retention.ms": "-1" },
      sized: { "retention.ms": "-1", "retention.bytes": "1000000000" },
      expiring: { "cleanup.policy": "compact,delete", "retention.ms": "86400000" },
    };
    for (const [name, configs] of Object.entries(topics)) {
      await fixture.kafka.admin().createTopic({ name, configs });
      builder.globalTable(topic(name, text));
    }
    builder.stream(input).to(output);

    await fixture.start(builder);

    assert.deepEqual(fixture.warnings.join().match(/\w+(?= serves as)/g), ["sized", "expiring"]);
  }));

test("a source topic that serves as changelog is restored only up to the committed offset", () =>
  StreamsFixture.run(1, async (fixture) => {
    const builder = new StreamsBuilder();
    builder
      .table(input)
      .groupBy(() => ["rows", ""])
      .count()
      .toStream()
      .mapValues(String)
      .to(output);
    const one = await fixture.start(builder, { topologyOptimization: "all" });
    await fixture.send([["a", "1"]]);
    await one.close();
    await fixture.send([
      ["a", "2"],
      ["b", "1"],
    ]);
    await fixture.start(builder, { topologyOptimization: "all" }, "two");
    await fixture.sim.clock.after(2_000);
    assert.equal((await fixture.results()).at(-1), "rows=2");
  }));

test("a global table is fully loaded before the first join, and stays up to date", () =>
  StreamsFixture.run(1, async (fixture) => {
    await fixture.kafka.admin().createTopic({ name: "names", numPartitions: 3 });
    await fixture.send([["x", "1"]]);
    await fixture.send(
      [
        ["1", "Ada"],
        ["2", "Bo"],
      ],
      "names",
    );
    const builder = new StreamsBuilder();
    const names = builder.globalTable(topic("names", text));
    builder
      .stream(input)
      .leftJoin(
        names,
        (_key, id) => id,
        (_id, name) => name,
      )
      .to(output);
    const streams = await fixture.start(builder);
    await fixture.send(
      [
        ["2", null],
        ["3", "Cy"],
      ],
      "names",
    );
    await fixture.send([
      ["y", "2"],
      ["z", "3"],
    ]);
    assert.deepEqual(await fixture.results(), ["x=Ada", "y=null", "z=Cy"]);
    assert.equal(await streams.store(names).get("3"), "Cy");
    await streams.close();
    await streams.ended;
  }));

test("asynchronous serdes work for source and sink topics, and preserve order", () =>
  StreamsFixture.run(1, async (fixture) => {
    const later = (value: string): Promise<string> =>
      fixture.sim.clock.after(Number(value)).then(() => value);
    const value: Serde<string> = {
      async: true,
      serialize: later,
      deserialize: (bytes) => later(bytes.toString()),
    };
    const builder = new StreamsBuilder();
    builder
      .stream(topic(input.name, { ...text, value }))
      .mapValues((ms) => `${ms}0`)
      .to(topic(output.name, { ...text, value }));
    await fixture.start(builder, exactlyOnce);
    await fixture.send([
      ["a", "9"],
      ["b", "1"],
    ]);
    assert.deepEqual(await fixture.results(), ["a=90", "b=10"]);
  }));

test("a wall-clock punctuator runs without input, and its writes are committed", () =>
  StreamsFixture.run(1, async (fixture) => {
    const ticks = stores.keyValue<string, number>("ticks");
    const builder = new StreamsBuilder();
    builder
      .stream(input)
      .process<string, string>(
        (context) => {
          const store = context.getStateStore(ticks);
          context.schedule(1_000, "wallClockTime", () => {
            store.put("n", (store.get("n") ?? 0) + 1);
            context.forward({ key: "n", value: String(store.get("n")) });
          });
          return { process() {} };
        },
        { stores: [ticks] },
      )
      .to(output);
    for (let life = 0; life < 2; life += 1) {
      await fixture.start(builder, exactlyOnce);
      await fixture.sim.clock.after(1_700);
      fixture.kill();
    }
    assert.deepEqual(await fixture.results(), ["n=1", "n=2"]);
  }));

test("a stateless topology consumes new partitions, and uses a custom partitioner", () =>
  StreamsFixture.run(1, async (fixture) => {
    await fixture.kafka.admin().createTopic({ name: "wide", numPartitions: 5 });
    await fixture.send([["old", "0"]]);
    const builder = new StreamsBuilder();
    builder.stream(input, { autoOffsetReset: "latest" }).to(topic("wide", text), {
      partitioner: (_topic, _key, value, count) => count - Number(value),
    });
    const streams = await fixture.start(builder);
    await fixture.kafka.admin().createPartitions([{ name: input.name, totalCount: 2 }]);
    await fixture.sim.clock.after(20_000);
    assert.deepEqual(streams.tasks(), ["0_0", "0_1"]);
    await fixture.send([["a", "2"]]);
    assert.deepEqual(
      (await fixture.records("wide")).map(({ partition }) => partition),
      [3],
    );
  }));

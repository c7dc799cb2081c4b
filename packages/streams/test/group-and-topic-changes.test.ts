// Groups and topics that change while an application runs.
import assert from "node:assert/strict";
import { test } from "node:test";
import { topic } from "@naru/client";
import { StreamsBuilder } from "@naru/streams";
import { countTopology, exactlyOnce, input, output, StreamsFixture, text } from "./test-cluster.ts";

for (const processingGuarantee of ["at_least_once", "exactly_once_v2"] as const) {
  test(`${processingGuarantee}: a commit during a rebalance does not restart a retained task`, () =>
    StreamsFixture.run(1, async (fixture) => {
      const builder = new StreamsBuilder();
      builder.stream(input).process((context) => {
        context.schedule(1, "wallClockTime", () => context.commit());
        return { process() {} };
      });
      const options = { processingGuarantee, consumer: { heartbeatIntervalMs: 20 } };
      const one = await fixture.start(builder, options);
      for (let round = 0; round < 5; round += 1)
        await (await fixture.start(builder, options, "two")).close();
      assert.deepEqual(fixture.warnings, []);
      assert.equal(one.metrics()["task-created-total"], 1);
    }));
}

test("a global table consumes a partition that is added to its topic", () =>
  StreamsFixture.run(1, async (fixture) => {
    const builder = new StreamsBuilder();
    const table = builder.globalTable(input);
    await fixture.send([["old", "1"]]);
    const store = (await fixture.start(builder)).store(table);
    await fixture.kafka.admin().createPartitions([{ name: input.name, totalCount: 2 }]);
    await fixture.kafka.producer().send({ topic: input, partition: 1, key: "new", value: "2" });
    await fixture.sim.clock.after(20_000);
    await fixture.kafka.producer().send({ topic: input, partition: 0, key: "old", value: "3" });
    await fixture.sim.clock.after(1_000);
    assert.deepEqual([await store.get("new"), await store.get("old")], ["2", "3"]);
  }));

// Regression test for a problem reported with Streamiz.
test("committed records are deleted from repartition topics, and from no others", () =>
  StreamsFixture.run(1, async (fixture) => {
    await fixture.start(countTopology().builder, {
      ...exactlyOnce,
      repartitionPurgeIntervalMs: 500,
    });
    await fixture.send([["1", "a"]]);
    const left = await Promise.all(
      [input.name, "app-counts-repartition", "app-counts-changelog"].map((name) =>
        fixture.records(name),
      ),
    );
    assert.deepEqual(
      left.map(({ length }) => length),
      [1, 0, 1],
    );
  }));

// Regression test for a problem reported with Spring Cloud Stream's Kafka binder.
test("a source's autoOffsetReset overrides the application's", () =>
  StreamsFixture.run(1, async (fixture) => {
    await fixture.send([["k", "old"]]);
    await fixture.send([["k", "price"]], "prices");
    const builder = new StreamsBuilder();
    const prices = builder.table(topic("prices", text), { autoOffsetReset: "earliest" });
    builder
      .stream(input)
      .leftJoin(prices, (value, price) => `${value} ${price}`)
      .to(output);
    await fixture.start(builder, { autoOffsetReset: "latest" });
    await fixture.send([["k", "new"]]);
    assert.deepEqual(await fixture.results(), ["k=new price"]);
  }));

test('autoOffsetReset "latest" applies only to the first start, even if that is killed early', () =>
  StreamsFixture.run(1, async (fixture) => {
    await fixture.start(countTopology().builder, { autoOffsetReset: "latest" });
    await fixture.sim.clock.after(1_000);
    fixture.kill();
    await fixture.send([["1", "a"]]);
    await fixture.start(countTopology().builder, { autoOffsetReset: "latest" });
    await fixture.sim.clock.after(2_000);
    assert.deepEqual(await fixture.results(), ["a=1"]);
  }));

test("an instance fails when its changelog is deleted", () =>
  StreamsFixture.run(1, async (fixture) => {
    const streams = await fixture.start(countTopology().builder);
    await fixture.kafka.admin().deleteTopic("app-counts-changelog");
    await assert.rejects(Promise.race([streams.ended, fixture.sim.clock.after(60_000)]), {
      code: "MISSING_SOURCE_TOPIC",
      message: /app-counts-changelog was deleted/,
    });
  }));

test("close with an infinite timeout completes without warnings", () =>
  StreamsFixture.run(1, async (fixture) => {
    const streams = await fixture.start(countTopology().builder);
    await Promise.race([streams.close({ timeoutMs: Infinity }), fixture.sim.clock.after(5_000)]);
    assert.equal(streams.state(), "NOT_RUNNING");
    assert.deepEqual(fixture.warnings, []);
  }));

test("start tolerates a source topic that appears shortly after it is called", () =>
  StreamsFixture.run(1, async (fixture) => {
    const builder = new StreamsBuilder();
    builder.stream(topic("late", text)).to(output);
    const creating = fixture.sim.clock
      .after(500)
      .then(() => fixture.kafka.admin().createTopic({ name: "late", numPartitions: 1 }));
    const [streams] = await Promise.all([fixture.start(builder), creating]);
    assert.deepEqual(streams.tasks(), ["0_0"]);
  }));

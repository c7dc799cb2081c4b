import assert from "node:assert/strict";
import { test } from "node:test";
import { topic } from "@naru/client";
import { StreamsBuilder } from "@naru/streams";
import * as fc from "fast-check";
import { SOURCE_LIMIT, thrownValues, values } from "@naru/harness/simulation/arbitrary-failures";
import { failFirstCalls, flakySerde } from "@naru/harness/simulation/flaky-serde";
import { bySize } from "@naru/harness/test-size";
import { input, output, StreamsFixture, text } from "./test-cluster.ts";

const continuing = {
  deserializationExceptionHandler: "continue",
  processingExceptionHandler: "continue",
  productionExceptionHandler: "continue",
  errorsDeadLetterQueueTopicName: "dead",
} as const;

for (const processingGuarantee of ["at_least_once", "exactly_once_v2"] as const) {
  const options = { ...continuing, processingGuarantee, commitIntervalMs: 100 };

  test(`${processingGuarantee}: a rejected output record does not drop valid records in its batch`, () =>
    StreamsFixture.run(1, async (fixture) => {
      await fixture.kafka
        .admin()
        .incrementalAlterConfigs([
          { type: "topic", name: output.name, set: { "cleanup.policy": "compact" } },
        ]);
      const builder = new StreamsBuilder();
      builder
        .stream(input)
        .flatMap(
          (key, value) =>
            (value === "bad" ? [null, key] : [key]).map((each) => [each, "v"] as const),
          text,
        )
        .to(output);
      const keys = Array.from({ length: 200 }, (_, index) => `k${index}`);
      await fixture.send(keys.map((key, index) => [key, index % 70 === 3 ? "bad" : "good"]));
      await fixture.start(builder, { ...options, producer: { batchSize: 500 } });
      await fixture.sim.clock.after(20_000);
      assert.deepEqual(
        await fixture.results(),
        keys.map((key) => `${key}=v`),
      );
      assert.deepEqual(
        (await fixture.records("dead")).map(({ key }) => String(key)),
        ["k3", "k73", "k143"],
      );
    }));

  test(`${processingGuarantee}: any accepted record becomes a dead letter, whatever is thrown`, () =>
    StreamsFixture.run(1, async (fixture) => {
      const cases = await fc.sample(fc.tuple(thrownValues, values), {
        seed: 32,
        numRuns: bySize({ small: 2, medium: 16 }),
      });
      const configs = { "max.message.bytes": String(SOURCE_LIMIT) };
      await fixture.kafka.admin().createTopic({ name: "big", configs });
      const builder = new StreamsBuilder();
      builder.stream(topic("big")).foreach((key) => {
        throw cases[Number(String(key))]![0]();
      });
      await fixture.start(builder, options);
      const producer = fixture.kafka.producer({
        compressionType: "zstd",
        maxRequestSize: 5_000_000,
      });
      for (const [index, [, makeValue]] of cases.entries()) {
        await producer.send({ topic: "big", key: String(index), value: makeValue() });
        await fixture.sim.clock.after(2_000);
      }
      const letters = await fixture.records("dead");
      assert.equal(letters.length, cases.length);
      for (const [index, { value, headers }] of letters.entries()) {
        assert.ok(value?.equals(cases[index]![1]()));
        assert.ok(headers.get("__streams.errors.message"));
      }
    }));

  test(`${processingGuarantee}: a temporary serde failure is retried, and no record is skipped`, () =>
    StreamsFixture.run(1, async (fixture) => {
      const builder = new StreamsBuilder();
      builder
        .stream(topic(input.name, { ...text, value: flakySerde(failFirstCalls("b", 5)) }))
        .to(topic(output.name, { ...text, value: flakySerde(failFirstCalls("c", 3)) }));
      await fixture.start(builder, options);
      await fixture.send(["a", "b", "c"].map((value) => ["k", value]));
      await fixture.sim.clock.after(20_000);
      assert.deepEqual(await fixture.results(), ["k=a", "k=b", "k=c"]);
      assert.deepEqual(await fixture.records("dead"), []);
    }));
}

test("a serde outage fails the instance after taskTimeoutMs, and commits nothing past it", () =>
  StreamsFixture.run(1, async (fixture) => {
    const copying = (isDown: boolean): StreamsBuilder => {
      const builder = new StreamsBuilder();
      builder.stream(topic(input.name, { ...text, value: flakySerde(() => isDown) })).to(output);
      return builder;
    };
    const streams = await fixture.start(copying(true), {
      taskTimeoutMs: 5_000,
      commitIntervalMs: 100,
    });
    await Promise.all([
      assert.rejects(streams.ended, { code: "TASK_TIMED_OUT", message: /503/ }),
      fixture.send([["k", "a"]]),
    ]);
    await fixture.start(copying(false));
    await fixture.sim.clock.after(2_000);
    assert.deepEqual(await fixture.results(), ["k=a"]);
  }));

test("an aggregate keeps its Date and Set through a restore", () =>
  StreamsFixture.run(1, async (fixture) => {
    const builder = new StreamsBuilder();
    // oxlint-disable-next-line eslint/no-restricted-globals -- a value to store, not the clock
    const since = new Date(5);
    const visits = builder
      .stream(input)
      .groupByKey()
      .aggregate(
        () => ({ first: since, pages: new Set<unknown>() }),
        (_key, page, { first, pages }) => ({ first, pages: pages.add(page) }),
        { store: "visits" },
      );
    await fixture.send([["ann", "a"]]);
    const first = await fixture.start(builder);
    await fixture.send([["ann", "b"]]);
    await first.close();
    const second = await fixture.start(builder, {}, "two");
    assert.deepEqual(await second.store(visits).get("ann"), {
      first: since,
      pages: new Set(["a", "b"]),
    });
  }));

const windows = {
  "key-value": undefined,
  window: { sizeMs: 60_000, graceMs: 0 },
  session: { inactivityGapMs: 60_000, graceMs: 0 },
};

function countingBy(kind: string): StreamsBuilder {
  const builder = new StreamsBuilder();
  const grouped = builder.stream(input).groupByKey();
  const by = windows[kind as keyof typeof windows];
  (by === undefined ? grouped : grouped.windowedBy(by as never)).count({ store: "counts" });
  return builder;
}

for (const before of Object.keys(windows)) {
  test(`start fails with STORE_KIND_CHANGED if a ${before} store is reopened as another kind`, () =>
    StreamsFixture.run(1, async (fixture) => {
      const streams = await fixture.start(countingBy(before));
      await fixture.send([["customer-0000012345", "x", 1_767_000_000_000]]);
      await streams.close();
      for (const after of Object.keys(windows).filter((kind) => kind !== before))
        await assert.rejects(fixture.start(countingBy(after), {}, after), {
          code: "STORE_KIND_CHANGED",
          message: /^Store counts/,
        });
      await fixture.start(countingBy(before), {}, "two");
    }));
}

import assert from "node:assert/strict";
import { test } from "node:test";
import { metrics } from "@opentelemetry/api";
import { MeterProvider, MetricReader, type DataPoint } from "@opentelemetry/sdk-metrics";
import { StreamsBuilder } from "@naru/streams";
import { atLeastOnce, countTopology, input, StreamsFixture } from "./test-cluster.ts";

class Reader extends MetricReader {
  protected async onShutdown(): Promise<void> {}
  protected async onForceFlush(): Promise<void> {}
}

const reader = new Reader();
metrics.setGlobalMeterProvider(new MeterProvider({ readers: [reader] }));

async function pointsOf(name: string, instance: number) {
  const { resourceMetrics, errors } = await reader.collect();
  assert.deepEqual(errors, []);
  const all = resourceMetrics.scopeMetrics.flatMap((scope) => scope.metrics);
  const points =
    all.find(({ descriptor }) => descriptor.name === `naru.streams.${name}`)?.dataPoints ?? [];
  return points.filter(({ attributes }) => attributes["naru.streams.instance"] === instance);
}

async function valuesOf(name: string, instance: number): Promise<unknown[]> {
  return (await pointsOf(name, instance)).map(({ value }) => value);
}

test("dropped records, restore progress and lag reach OpenTelemetry", () =>
  StreamsFixture.run(1, async (fixture) => {
    const first = await fixture.start(countTopology().builder, {
      ...atLeastOnce,
      deserializationExceptionHandler: "continue",
    });
    await fixture.send([
      ["1", "a"],
      ["2", "b"],
      ["3", "c", -1],
    ]);
    assert.deepEqual(await valuesOf("dropped.records", 1), [1]);
    await first.close();
    for (const key of ["4", "5", "6"]) await fixture.send([[key, "a"]]);

    // One batch per fetch, so that the lag decreases in steps.
    const starting = fixture.start(countTopology().builder, {
      ...atLeastOnce,
      consumer: { maxPartitionFetchBytes: 1 },
    });
    const [remaining, lags] = [new Set(), new Set()];
    for (let step = 0; !lags.has(2) || !remaining.has(2); step += 1) {
      for (const value of await valuesOf("restore.remaining", 2)) remaining.add(value);
      for (const value of await valuesOf("lag", 2)) lags.add(value);
      assert.ok(step < 30_000, "the lag or the restoration was not reported");
      await fixture.sim.clock.after(0.2);
    }
    await starting;
    await fixture.sim.clock.after(60_000);
    assert.deepEqual(await valuesOf("restore.remaining", 2), [0]);
    assert.deepEqual(await valuesOf("restored.records", 2), [2]);
    assert.deepEqual(new Set(await valuesOf("lag", 2)), new Set([0]));
  }));

test("the log and a metric name the partition that holds back stream time", () =>
  StreamsFixture.run(2, async (fixture) => {
    const builder = new StreamsBuilder();
    const grouped = builder.stream(input).groupBy(() => "all");
    grouped.windowedBy({ sizeMs: 1_000, graceMs: 0 }).count();
    await using _ = await fixture.start(builder);

    const producer = fixture.kafka.producer({
      transactionalId: "open",
      transactionTimeoutMs: 600_000,
    });
    const transaction = await producer.beginTransaction();
    await transaction.send({ topic: input, partition: 1, key: "k", value: "v" });
    for (let second = 0; second < 200; second += 2) {
      await fixture.kafka.producer().send({ topic: input, partition: 0, key: "k", value: "v" });
      await fixture.sim.clock.after(2_000);
    }

    const [{ value, attributes }] = (await pointsOf("horizon.delay", 3)) as [DataPoint<number>];
    assert.ok(value > 190 && value < 210, `${value} s`);
    assert.equal(attributes["messaging.destination.name"], "t");
    assert.equal(attributes["messaging.destination.partition.id"], "1");
    assert.equal(fixture.warnings.length, 1);
    assert.match(
      fixture.warnings[0]!,
      /stream time is waiting for t-1\. It has stayed at offset 0/,
    );

    await transaction.commit();
    await fixture.sim.clock.after(10_000);
    assert.deepEqual(await valuesOf("horizon.delay", 3), [0]);
  }));

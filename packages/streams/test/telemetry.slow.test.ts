import assert from "node:assert/strict";
import { test } from "node:test";
import { metrics } from "@opentelemetry/api";
import { MeterProvider, MetricReader } from "@opentelemetry/sdk-metrics";
import { atLeastOnce, countTopology, StreamsFixture } from "./test-cluster.ts";

class Reader extends MetricReader {
  protected async onShutdown(): Promise<void> {}
  protected async onForceFlush(): Promise<void> {}
}

const reader = new Reader();
metrics.setGlobalMeterProvider(new MeterProvider({ readers: [reader] }));

async function valuesOf(name: string, instance: number): Promise<unknown[]> {
  const { resourceMetrics, errors } = await reader.collect();
  assert.deepEqual(errors, []);
  const all = resourceMetrics.scopeMetrics.flatMap((scope) => scope.metrics);
  const points =
    all.find(({ descriptor }) => descriptor.name === `naru.streams.${name}`)?.dataPoints ?? [];
  return points
    .filter(({ attributes }) => attributes["naru.streams.instance"] === instance)
    .map(({ value }) => value);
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

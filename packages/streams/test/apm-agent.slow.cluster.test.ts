// This file has its own process. Like Elastic's APM agent, it registers only a tracer provider, and
// patches the API to supply its meters.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { test } from "node:test";
import type * as Api from "@opentelemetry/api";
import { MeterProvider, MetricReader } from "@opentelemetry/sdk-metrics";
import { countTopology, StreamsFixture } from "./test-cluster.ts";

// Naru loads the CommonJS build, which is the one that the agent patches.
const require = createRequire(import.meta.url);
const { metrics, ProxyTracerProvider, trace } = require("@opentelemetry/api") as typeof Api;

class Reader extends MetricReader {
  protected async onShutdown(): Promise<void> {}
  protected async onForceFlush(): Promise<void> {}
}

test("an agent that registers no meter provider gets an instance's metrics", (t) =>
  StreamsFixture.run(1, async (fixture) => {
    const reader = new Reader();
    const meters = new MeterProvider({ readers: [reader] });
    trace.setGlobalTracerProvider(new ProxyTracerProvider());
    t.mock.method(metrics, "getMeterProvider", () => meters);

    await fixture.start(countTopology().builder);

    const { scopeMetrics } = (await reader.collect()).resourceMetrics;
    const names = scopeMetrics.flatMap((scope) =>
      scope.metrics.map((each) => each.descriptor.name),
    );
    assert.ok(names.includes("naru.streams.processed.records"), names.join());
  }));

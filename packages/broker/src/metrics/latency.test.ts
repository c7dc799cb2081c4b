import assert from "node:assert/strict";
import { test } from "node:test";
import { LatencyHistogram, latencyFamilies } from "./latency.ts";
import { labels, prometheusText } from "./prometheus-text.ts";

test("quantiles are accurate to 4% from microseconds to minutes", () => {
  for (const stepMs of [0.001, 0.37, 600]) {
    const latency = new LatencyHistogram();
    for (let rank = 1; rank <= 1_000; rank += 1) latency.record(rank * stepMs);
    const found = latency.quantiles();
    for (const [at, rank] of [500, 750, 950, 980, 990, 999].entries())
      assert.ok(Math.abs(found[at]![1]! / (rank * stepMs) - 1) < 0.04, String(found[at]));
  }
});

test("a duration drops out of the quantiles after two windows but stays in the count", () => {
  const latency = new LatencyHistogram();
  const families = latencyFamilies("a_seconds", "A.", [[labels({ name: '"\\\n' }), latency]]);
  const text = (): string => [...prometheusText(families)].join("");
  latency.record(2_500);
  latency.rotate();
  assert.match(text(), /^a_seconds\{name="\\"\\\\\\n",quantile="0.50"\} 2\.5$/m);
  latency.rotate();
  assert.doesNotMatch(text(), /quantile/);
  assert.match(text(), /^a_seconds_count_total\{.*\} 1$/m);
});

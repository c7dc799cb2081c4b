import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { Histogram } from "./histogram.ts";

test("quantiles of merged histograms are within 1% of the exact quantiles", async () => {
  const durations = fc.array(fc.double({ min: 0.001, max: 3_600_000, noNaN: true }), {
    minLength: 1,
  });
  await fc.assert(
    fc.property(durations, fc.nat({ max: 99 }), (all, percent) => {
      const parts = [new Histogram(), new Histogram()];
      for (const [index, ms] of all.entries()) parts[index % 2]!.record(ms);
      const exact = all.toSorted((a, b) => a - b)[Math.floor((percent / 100) * all.length)]!;
      assert.ok(Math.abs(Histogram.merge(parts).quantile(percent / 100) - exact) <= exact * 0.0101);
    }),
  );
});

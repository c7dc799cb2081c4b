import assert from "node:assert/strict";
import { test } from "node:test";
import { FetchCounts } from "./consumer-metrics.ts";

test("fetch counts and latencies are reported under the Java metric names", () => {
  const counts = new FetchCounts();
  const now = { "records-consumed-total": 7, "assigned-partitions": 2, "records-lag-max": 5 };
  assert.equal(counts.metrics(now)["fetch-latency-avg"], 0);
  counts.recordFetch(10);
  counts.recordFetch(30);
  counts.recordBytes(100);
  assert.deepEqual(counts.metrics(now), {
    ...now,
    "bytes-consumed-total": 100,
    "fetch-total": 2,
    "fetch-latency-avg": 20,
    "fetch-latency-max": 30,
  });
});

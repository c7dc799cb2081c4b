import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { SimulatedClock } from "@naru/runtime/simulated";
import { MetadataUpdates } from "./metadata-updates.ts";
import { Metadata } from "./metadata.ts";

test("close leaves no timer running after a metadataChanged callback has requested an update", async () => {
  const clock = new SimulatedClock();
  let requestCount = 0;
  const updates = new MetadataUpdates({
    metadata: new Metadata(),
    clock,
    logger: silentLogger,
    metadataMaxAgeMs: 300_000,
    retryBackoffMs: 0,
    requestMetadata: async () => {
      requestCount += 1;
      throw new Error("no broker is reachable");
    },
  });
  updates.follow({
    followedTopics: [],
    metadataChanged() {
      if (requestCount === 1) void updates.update();
    },
  });
  await updates.update();
  await clock.settle();
  assert.equal(requestCount, 2);
  updates.close();
  await clock.runUntilIdle();
  assert.equal(clock.monotonicMs(), 0);
});

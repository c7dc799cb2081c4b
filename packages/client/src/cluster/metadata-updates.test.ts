import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { SimulatedClock } from "@naru/runtime/simulated";
import { MetadataUpdates } from "./metadata-updates.ts";
import { emptyMetadata } from "./metadata.fixture.ts";

test("close leaves no timer running after a metadataChanged callback has requested an update", async () => {
  const clock = new SimulatedClock();
  let requestCount = 0;
  const updates = new MetadataUpdates({
    metadata: emptyMetadata(),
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

for (const [code, expected] of [
  ["CONNECTION_FAILED", 3],
  ["SASL_AUTHENTICATION_FAILED", 1],
] as const) {
  test(`a refresh that fails with ${code} has ${expected} attempts in 25 s`, async () => {
    const clock = new SimulatedClock();
    let requestCount = 0;
    const updates = new MetadataUpdates({
      metadata: emptyMetadata(),
      clock,
      logger: silentLogger,
      metadataMaxAgeMs: 300_000,
      retryBackoffMs: 100,
      requestMetadata: async () => {
        requestCount += 1;
        throw Object.assign(new Error("failed"), { code });
      },
    });
    updates.follow({ followedTopics: ["t"] });

    await updates.update();
    clock.schedule(25_000, () => updates.close());
    await clock.runUntilIdle();

    assert.equal(requestCount, expected);
  });
}

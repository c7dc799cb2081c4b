import assert from "node:assert/strict";
import { test } from "node:test";
import { apis } from "@naru/protocol";
import { GrowthBudget } from "./growth-budget.ts";

function startBacklog(fastestResponseMs: number, requestTimeoutMs = 30_000) {
  const connection = {
    fastestResponseMs,
    versions: new Map([[apis.ShareFetch.key, {}]]),
    request: async () => ({ finalizedFeatures: [{ name: "share.version", maxVersionLevel: 1 }] }),
  };
  const budget = new GrowthBudget(connection as never, requestTimeoutMs);
  assert.equal(budget.forBacklog(0), 0);
  return budget;
}

test("a request grows to the size that would take a tenth of a short request timeout", () => {
  const budget = startBacklog(40, 2_000);
  budget.recordResponse(16_000, 50);
  assert.equal(budget.forBacklog(50), 64_000);
});

test("a slow response lowers the budget, and a prompt small one does not", () => {
  const budget = startBacklog(40);
  budget.recordResponse(16_000, 50);
  budget.recordResponse(100, 45);
  assert.equal(budget.forBacklog(50), 320_000);
  budget.recordResponse(90_000, 3_000);
  assert.equal(budget.forBacklog(60), 30_000);
});

test("each backlog measures the link again", () => {
  const budget = startBacklog(40);
  budget.recordResponse(16_000, 50);
  assert.deepEqual(
    [900, 1_800, 2_801].map((ms) => budget.forBacklog(ms)),
    [320_000, 320_000, 0],
  );
});

test("with share groups, the first MiB of each backlog to a nearby broker does not grow", async () => {
  const budget = startBacklog(9);
  await Promise.resolve();
  for (const nowMs of [0, 5_000]) {
    budget.forBacklog(nowMs);
    budget.recordResponse(1_000_000, 100);
    assert.equal(budget.forBacklog(nowMs), 0);
    budget.recordResponse(50_000, 100);
    assert.equal(budget.forBacklog(nowMs), 10_000_000);
  }
});

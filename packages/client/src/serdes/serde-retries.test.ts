import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { SimulatedClock } from "@naru/runtime/simulated";
import { intervalsOf } from "../scripted-broker.fixture.ts";
import { SerdeRetries } from "./serde-retries.ts";

test("a serde is retried with exponential backoff until the timeout", async () => {
  const clock = new SimulatedClock();
  const options = { clock, logger: silentLogger, timeoutMs: 4_000, isCancelled: () => false };
  const error = Object.assign(new Error("the registry returned 503"), { retriable: true });
  const attemptsMs = [clock.monotonicMs()];
  const result = new SerdeRetries(options).after(error, () => {
    attemptsMs.push(clock.monotonicMs());
    throw error;
  });
  await assert.rejects(clock.run(result), error);
  assert.deepEqual(intervalsOf(attemptsMs), [50, 100, 200, 400, 800, 1_000, 1_000]);
});

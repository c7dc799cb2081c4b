import assert from "node:assert/strict";
import { test } from "node:test";
import { ProtocolError } from "@naru/protocol";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { withRetries, type RetryPolicy } from "./retry.ts";
import { intervalsOf, withFixedJitter } from "./scripted-broker.fixture.ts";

const policy: RetryPolicy = { backoffMs: 100, backoffMaxMs: 1_000, timeoutMs: 20_000 };
const busy = new ProtocolError("COORDINATOR_LOAD_IN_PROGRESS", "busy");

test("a retriable error is retried with exponential backoff until the call succeeds", async () => {
  // Full jitter: each wait is a random fraction of 100, 200, 400, 800 and then 1,000 ms.
  for (const [jitter, expectedMs] of [
    [0.9, [90, 180, 360, 720, 900, 900]],
    [0.1, [10, 20, 40, 80, 100, 100]],
  ] as const) {
    const sim = simulatedRuntime({ seed: 5 });
    const attemptsMs: number[] = [];
    const options = { clock: sim.clock, random: withFixedJitter(sim.random, jitter), policy };
    const result = withRetries("work", options, () => {
      attemptsMs.push(sim.clock.monotonicMs());
      return attemptsMs.length < 7 ? Promise.reject(busy) : Promise.resolve("done");
    });
    assert.equal(await sim.run(result), "done");
    assert.deepEqual(intervalsOf(attemptsMs), expectedMs);
  }
});

test("a timeout error includes the last error in its message and as its cause", async () => {
  const sim = simulatedRuntime({ seed: 5 });
  const options = { clock: sim.clock, random: sim.random, policy };
  await assert.rejects(
    sim.run(withRetries("the work", options, () => Promise.reject(busy))),
    (error: Error & { code?: string }) =>
      error.code === "TIMED_OUT" &&
      error.cause === busy &&
      /^the work: timed out after 20000 ms and \d+ attempts\. Last error: busy$/.test(
        error.message,
      ),
  );
  assert.ok(sim.clock.monotonicMs() <= 20_000);
});

test("a non-retriable error is not retried, and mayRetry can stop the retries", async () => {
  const sim = simulatedRuntime({ seed: 5 });
  let attempts = 0;
  const attempt = (error: Error) => () => {
    attempts += 1;
    return Promise.reject(error);
  };
  const options = { clock: sim.clock, random: sim.random, policy };
  const fatal = new ProtocolError("TOPIC_AUTHORIZATION_FAILED");
  await assert.rejects(sim.run(withRetries("a", options, attempt(fatal))), fatal);
  assert.equal(attempts, 1);
  const mayRetry = (_: unknown, count: number): boolean => count < 3;
  await assert.rejects(sim.run(withRetries("b", { ...options, mayRetry }, attempt(busy))), busy);
  assert.equal(attempts, 4);
});

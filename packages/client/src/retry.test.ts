import assert from "node:assert/strict";
import { test } from "node:test";
import { ProtocolError } from "@naru/protocol";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { withRetries, type RetryPolicy } from "./retry.ts";

const policy: RetryPolicy = { backoffMs: 100, backoffMaxMs: 1_000, timeoutMs: 20_000 };
const busy = new ProtocolError("COORDINATOR_LOAD_IN_PROGRESS", "busy");

test("a retriable error is retried with exponential backoff until the call succeeds", async () => {
  const sim = simulatedRuntime({ seed: 5 });
  const triesMs: number[] = [];
  const options = { clock: sim.clock, random: sim.random, policy };
  const result = withRetries("work", options, () => {
    triesMs.push(sim.clock.monotonicMs());
    return triesMs.length < 8 ? Promise.reject(busy) : Promise.resolve("done");
  });
  assert.equal(await sim.run(result), "done");
  const waitsMs = triesMs.slice(1).map((atMs, index) => atMs - triesMs[index]!);
  for (const [index, waitMs] of waitsMs.entries()) {
    assert.ok(waitMs <= Math.min(1_000, 100 * 2 ** index), `wait ${index} was ${waitMs} ms`);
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

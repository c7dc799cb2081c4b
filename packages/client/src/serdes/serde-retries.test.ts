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
  const result = new SerdeRetries(options).retryAfterError(error, () => {
    attemptsMs.push(clock.monotonicMs());
    throw error;
  });
  await assert.rejects(clock.run(result), error);
  assert.deepEqual(intervalsOf(attemptsMs), [50, 100, 200, 400, 800, 1_000, 1_000]);
});

for (const [outageMs, expected] of [
  [5_000, []],
  [30_000, ["serde: No registry. Retrying.", "serde: recovered."]],
  [90_000, ["serde: No registry. Retrying."]],
] as const) {
  test(`concurrent calls log ${expected.length} lines for an outage of ${outageMs} ms`, async () => {
    const clock = new SimulatedClock();
    const lines: string[] = [];
    const logger = { ...silentLogger, warn: (line: string) => void lines.push(line) };
    const options = { clock, logger, timeoutMs: 60_000, isCancelled: () => false };
    const error = Object.assign(new Error("No registry."), { retriable: true });

    const calls = [1, 2, 3].map(() =>
      new SerdeRetries(options).retryAfterError(error, () => {
        if (clock.monotonicMs() < outageMs) throw error;
      }),
    );
    await clock.run(Promise.allSettled(calls).then(() => clock.after(60_000)));

    assert.deepEqual(lines, expected);
  });
}

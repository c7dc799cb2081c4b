import assert from "node:assert/strict";
import { test } from "node:test";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { RateLimiter } from "./rate-limiter.ts";

test("a high rate is reached with coarse timers, and is never exceeded", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const { clock } = sim;
  const limiter = new RateLimiter({ calls: 5_000, perMs: 1_000 }, clock);
  const startsMs: number[] = [];

  await sim.run(async () => {
    const ignore = (): void => {};
    while (startsMs.length < 20_000) {
      while (limiter.allows(ignore)) {
        startsMs.push(clock.monotonicMs());
        limiter.count(clock.monotonicMs());
      }
      limiter.cancel(ignore);
      await clock.after(1 + 4 * sim.random.next());
    }
  });

  const periodsMs = startsMs.slice(5_000).map((timeMs, at) => timeMs - startsMs[at]!);
  assert.ok(periodsMs.every((periodMs) => periodMs >= 1_000 && periodMs < 1_040));
  assert.ok(startsMs[1]! > startsMs[0]!, "no burst at the start");
});

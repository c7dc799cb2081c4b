import assert from "node:assert/strict";
import { test } from "node:test";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { delayBefore, delaysOf, isRandomized, withJitter } from "./backoff.ts";

test("delays grow exponentially up to maxDelay", () => {
  const backoff = { delay: 100, multiplier: 2, maxDelay: 500 };
  assert.deepEqual(
    [2, 3, 4, 5, 6].map((attempt) => delayBefore(attempt, backoff)),
    [100, 200, 400, 500, 500],
  );
  assert.deepEqual(delaysOf(backoff, 5), [100, 200, 400, 500, 500]);
  assert.deepEqual(delaysOf({ delay: 7, multiplier: 1.5 }, 4), [7, 10, 15, 22], "as Spring rounds");
});

test("random and jitter spread delays over their whole range", () => {
  const { random } = simulatedRuntime({ seed: 1 });
  const range = (backoff: Parameters<typeof withJitter>[1]): number[] => {
    const waits = Array.from({ length: 2_000 }, () => withJitter(1_000, backoff, random));
    return [Math.min(...waits), Math.max(...waits)].map((each) => Math.round(each / 10) * 10);
  };
  assert.deepEqual(range({}), [1_000, 1_000]);
  assert.deepEqual(range({ random: true }), [500, 1_000]);
  assert.deepEqual(range({ jitter: 200 }), [800, 1_200]);
});

test("the delay is a fixed second by default, and a maxDelay of 0 means no limit", () => {
  for (const [backoff, delays] of [
    [{}, [1_000, 1_000, 1_000]],
    [{ delay: 10, multiplier: 0.5 }, [10, 10, 10]],
    [{ delay: 10, multiplier: 3, maxDelay: 0 }, [10, 30, 90]],
    [{ delay: 10, maxDelay: 4 }, [4, 4, 4]],
  ] as const) {
    assert.deepEqual(delaysOf(backoff, 3), delays);
    assert.deepEqual(
      [2, 3, 4].map((attempt) => delayBefore(attempt, backoff)),
      delays,
    );
  }
});

test("jitter never makes a delay negative, and isRandomized is true with jitter", () => {
  const { random } = simulatedRuntime({ seed: 1 });
  const waits = Array.from({ length: 20 }, () => withJitter(1, { jitter: 500 }, random));
  assert.equal(Math.min(...waits), 0);
  assert.deepEqual([{}, { random: true }, { jitter: 1 }].map(isRandomized), [false, true, true]);
});

import assert from "node:assert/strict";
import { mock, test } from "node:test";

import { NodeClock } from "./node-clock.ts";

// Goal: a broker keeps running while a test in its process uses fake timers.
// Method: fake all timers that node:test supports, and `performance.now`. Never advance them.
test("the clock keeps running while the process uses fake timers", async () => {
  const clock = new NodeClock();
  mock.timers.enable({ apis: ["Date", "setImmediate", "setInterval", "setTimeout"] });
  mock.method(performance, "now", () => 0);
  try {
    const beforeMs = clock.monotonicMs();
    await clock.after(5);
    await new Promise<void>((resolve) => clock.atEndOfTurn(resolve));
    assert.ok(clock.monotonicMs() - beforeMs >= 5);
    assert.equal(Date.now(), 0);
    assert.ok(clock.nowMs() > 0);
  } finally {
    mock.restoreAll();
    mock.timers.reset();
  }
});

test("monotonic time is real if `performance.now` was faked before the import", async (context) => {
  context.mock.method(performance, "now", () => 0);
  const { realMonotonicMs } = await import(`${import.meta.resolve("./real-time.ts")}?faked`);
  assert.ok(realMonotonicMs() > 0);
});

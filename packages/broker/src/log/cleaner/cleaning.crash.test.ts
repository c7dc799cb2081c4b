import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize } from "@naru/harness/test-size";

import { crashAt, runWithoutCrash } from "./cleaning-crash.fixture.ts";

// Goal: after a power loss, even in the middle of a pass, every key has its latest value, no
// aborted record is visible, and no synced record is lost.
// Method: a workload of over two thousand records and four passes crashes at each disk call.
test("a crash at any disk call preserves the latest value of every key", async () => {
  const { history, calls } = await runWithoutCrash();
  const callsOfPasses = history.passes.reduce((sum, { from, to }) => sum + to - from, 0);
  assert.ok(history.written.length > 2_000);
  assert.ok(callsOfPasses > 300, `${callsOfPasses} calls`);

  const stride = bySize({ small: 251, medium: 7, large: 1 });
  const outcomes = bySize({
    small: ["first"],
    medium: ["first"],
    large: ["first", "second", "third"],
  });
  for (let call = 1; call <= calls; call += stride) await crashAt(call, outcomes);
});

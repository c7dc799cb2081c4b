import assert from "node:assert/strict";
import { test } from "node:test";

import { crashAt, runWithoutCrash } from "./cleaning-crash.fixture.ts";

// Goal: after a power loss, even in the middle of a pass, every key has its latest value, no
// aborted record is visible, and no synced record is lost.
// Method: a workload of over two thousand records and four passes crashes at a sample of the
// passes' disk calls. `cleaning.crash.slow.test.ts` covers every call, with more outcomes.
test("a crash during a compaction pass preserves the latest value of every key", async () => {
  const { history } = await runWithoutCrash();
  assert.ok(history.written.length > 2_000);
  const calls = history.passes.flatMap(({ from, to }) =>
    Array.from({ length: to - from }, (_, at) => from + at),
  );
  assert.ok(calls.length > 300, `${calls.length} calls`);
  const step = Math.ceil(calls.length / 30);
  for (let at = 1; at < calls.length; at += step) await crashAt(calls[at]!, ["first"]);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { heapLines, type HeapResult } from "./heap-lines.ts";

function result(options: string, pauseMs: number, memoryBytes: number): HeapResult {
  return {
    heap: { variable: "NODE_OPTIONS", options },
    runs: [{ pausesMs: [pauseMs], elapsedMs: 60_000, memoryBytes }],
  };
}

test("recommends the smallest heap that performs well, and warns about a long pause", () => {
  const results = [
    { ...result("dies", 0, 1), failure: "out of memory" },
    result("tiny", 4_000, 2),
    result("huge", 20, 9),
    result("enough", 30, 3),
  ];
  const text = heapLines(results, { key: "session.timeout.ms", timeoutMs: 10_000 }).join("\n");
  assert.match(
    text,
    /With dies: out of memory\nWarning: with tiny a pause took 4 s.*\n.*\n  NODE_OPTIONS="enough"$/,
  );
});

test("the recommended options are escaped for the shell", () => {
  const session = { key: "session.timeout.ms", timeoutMs: 10_000 };
  const lines = heapLines([result('--title="a $b"', 1, 1)], session);
  assert.equal(lines.at(-1), String.raw`  NODE_OPTIONS="--title=\"a \$b\""`);
});

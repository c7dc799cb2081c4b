import assert from "node:assert/strict";
import { test } from "node:test";
import { StackTraces } from "./stack-traces.ts";

function errorAt(message: string, frames: readonly string[], cause?: unknown): Error {
  const stack = [`Error: ${message}`, ...frames.map((frame) => `    at ${frame}`)].join("\n");
  return Object.assign(new Error(message, { cause }), { stack });
}

const LIBRARY = Array.from({ length: 6 }, (_, line) => `q (/app/node_modules/orm/x.js:${line}:1)`);

test("a trace is returned once, whatever its message and the frames without its files", () => {
  const traces = new StackTraces();
  const timers = ["listOnTimeout (node:internal/timers:1:1)", "async Promise.all (index 7)"];

  assert.equal(
    traces.once(errorAt("order 1", ["save (/app/a.js:1:1)"])),
    "\nStack trace (logged once): Error: order 1\n    at save (/app/a.js:1:1)",
  );
  assert.equal(traces.once(errorAt("order 2", ["save (/app/a.js:1:1)", ...timers])), "");
});

test("errors of one library differ by their caller, and wrapped errors by their cause", () => {
  const traces = new StackTraces();
  const errors = [1, 2].flatMap((line) => [
    errorAt("failed", [...LIBRARY, `async save (/app/a.js:${line}:1)`]),
    errorAt("failed", ["wrap (/app/b.js:1:1)"], errorAt("bug", [`f (/app/c.js:${line}:1)`])),
  ]);

  assert.deepEqual(
    [...errors, ...errors].map((error) => traces.once(error) !== ""),
    [true, true, true, true, false, false, false, false],
  );
});

test("a trace has short messages, and a value without frames has no trace", () => {
  const traces = new StackTraces();

  assert.ok(traces.once(errorAt("x".repeat(5_000), ["f (/app/a.js:1:1)"])).length < 300);
  for (const thrown of ["text", undefined, { message: "m" }, errorAt("m", [])])
    assert.equal(traces.once(thrown), "");
});

test("at most 1,000 traces are returned", () => {
  const traces = new StackTraces();
  const errors = Array.from({ length: 1_001 }, (_, line) => errorAt("m", [`f (a.js:${line}:1)`]));

  assert.equal(errors.filter((error) => traces.once(error) !== "").length, 1_000);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { untilStopped } from "./until-stopped.ts";

/** Yields one item and then never resolves. */
async function* oneThenSilence(): AsyncGenerator<string> {
  yield "typed";
  await new Promise(() => {});
}

test("untilStopped yields the items already read, and ends on a stop signal while the input is idle", async () => {
  const stop = new AbortController();
  const seen: string[] = [];
  for await (const item of untilStopped(oneThenSilence(), stop.signal)) {
    seen.push(item);
    queueMicrotask(() => stop.abort());
  }
  assert.deepEqual(seen, ["typed"]);
});

test("without a stop signal, items and input errors are passed through", async () => {
  const { signal } = new AbortController();
  const failing = async function* (): AsyncGenerator<number> {
    yield 1;
    throw new Error("the pipe broke");
  };
  const seen: number[] = [];
  await assert.rejects(async () => {
    for await (const item of untilStopped(failing(), signal)) seen.push(item);
  }, /the pipe broke/);
  assert.deepEqual(seen, [1]);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { liveBytes } from "@naru/harness/live-memory";
import { untilStopped } from "./until-stopped.ts";

test("consumed input is not retained, and a stop signal interrupts a pending read", async () => {
  const stop = new AbortController();
  const before = liveBytes();
  let heldBytes = NaN;
  async function* input() {
    for (let count = 0; count < 100; count++) yield Buffer.alloc(1e6);
    heldBytes = liveBytes() - before;
    stop.abort();
    await new Promise(() => {});
  }
  let readBytes = 0;
  for await (const chunk of untilStopped(input(), stop.signal)) readBytes += chunk.length;
  assert.equal(readBytes, 100e6);
  assert.ok(heldBytes < 10e6, `${heldBytes} bytes`);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { ResponseBuffers } from "./response-buffers.ts";

test("a buffer is reused once, for a similar size, after its last holder has released it", () => {
  const buffers = new ResponseBuffers();
  const response = buffers.allocate(200_000);
  const isReusedFor = (bytes: number): boolean =>
    buffers.allocate(bytes).buffer === response.buffer;
  const releaseFirst = buffers.hold(response.subarray(0, 10))!;
  const releaseSecond = buffers.hold(response.subarray(10))!;

  releaseFirst();
  assert.equal(isReusedFor(200_000), false);

  releaseSecond();
  assert.deepEqual([150_000, 250_000, 201_000, 201_000].map(isReusedFor), [
    false,
    false,
    true,
    false,
  ]);
});

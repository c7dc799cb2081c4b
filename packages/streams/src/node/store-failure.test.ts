import assert from "node:assert/strict";
import { test } from "node:test";
import { storeFailedError } from "./store-failure.ts";

test("the advice for a failed store depends on the exhausted resource", () => {
  const messageFor = (text: string) => storeFailedError("rows", new Error(text)).message;

  assert.match(messageFor("IO error: No space left on device"), /Free disk space/);
  assert.match(messageFor("IO error: While open a file: Too many open files"), /ulimit -n/);
});

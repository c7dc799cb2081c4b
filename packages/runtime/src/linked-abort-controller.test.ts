import assert from "node:assert/strict";
import { test } from "node:test";
import { LinkedAbortController } from "./linked-abort-controller.ts";

test("a source aborts the controllers that are still linked, and those that are linked later", () => {
  const source = new AbortController();
  const link = () =>
    new LinkedAbortController(undefined, null, new AbortController().signal, source.signal);
  const [linked, unlinked, aborted] = [link(), link(), link()];

  unlinked.unlink();
  aborted.abort("own");
  source.abort("source");

  assert.deepEqual(
    [linked, unlinked, aborted, link()].map(({ signal }) => signal.reason),
    ["source", undefined, "own", "source"],
  );
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { root } from "../../../../../tools/releases/checkout.ts";
import { exampleLoad } from "../loads/example-load.fixture.ts";
import { LoadProcess } from "./load-process.ts";

test("a child process returns the figures of a load", async () => {
  using runner = new LoadProcess(root);

  assert.partialDeepStrictEqual(await runner.run(exampleLoad, 1), { handlerCalls: 100 });
});

test("each run that exceeds the time limit ends with a failure", async () => {
  using runner = new LoadProcess(root, 1);

  for (const seed of [1, 2]) {
    assert.match(JSON.stringify(await runner.run(exampleLoad, seed)), /limit of real time/);
  }
});

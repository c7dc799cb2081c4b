import { test } from "node:test";

import { crashAt, runWithoutCrash } from "./cleaning-crash.fixture.ts";

// The same test as `cleaning.crash.test.ts`, with a crash at every disk call.
test("a crash at any disk call preserves the latest value of every key", async () => {
  const { calls } = await runWithoutCrash();
  for (let call = 1; call <= calls; call += 1) await crashAt(call, ["first", "second", "third"]);
});

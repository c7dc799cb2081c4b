import assert from "node:assert/strict";
import { test } from "node:test";
import { asyncContext } from "./async-context.ts";

test("concurrent tasks each see the context in which they started", async () => {
  const context = asyncContext<string>("test");
  const seen = async (): Promise<string | undefined> => {
    await Promise.resolve();
    return context.get();
  };
  const all = [context.run("a", seen), context.run("b", seen), seen()];
  assert.deepEqual(await Promise.all(all), ["a", "b", undefined]);
});

test("contexts with the same name share their value", () => {
  const [one, other] = [asyncContext<string>("shared"), asyncContext<string>("shared")];
  assert.equal(
    one.run("a", () => other.get()),
    "a",
  );
});

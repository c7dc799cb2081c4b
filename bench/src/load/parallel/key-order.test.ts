import assert from "node:assert/strict";
import { test } from "node:test";
import { KeyOrder } from "./key-order.ts";

test("different keys may overlap, but a key's records may not overlap, repeat or be skipped", () => {
  const order = new KeyOrder();
  order.markStarted("a", 0);
  order.markStarted("b", 0);
  assert.throws(() => order.markStarted("a", 1), /overlap/);

  order.markFinished("a");
  assert.throws(() => order.markStarted("a", 0), /received record 0, expected 1/);
  assert.throws(() => order.markStarted("a", 2), /received record 2, expected 1/);
  order.markStarted("a", 1);
});

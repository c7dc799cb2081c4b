import assert from "node:assert/strict";
import { test } from "node:test";
import { KeyOrder } from "./key-order.ts";

test("different keys may overlap, but a key's records may not overlap, repeat or be skipped", () => {
  const order = new KeyOrder();
  order.started("a", 0);
  order.started("b", 0);
  assert.throws(() => order.started("a", 1), /overlap/);

  order.finished("a");
  assert.throws(() => order.started("a", 0), /received record 0, expected 1/);
  assert.throws(() => order.started("a", 2), /received record 2, expected 1/);
  order.started("a", 1);
});

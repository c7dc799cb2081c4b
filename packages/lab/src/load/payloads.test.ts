import assert from "node:assert/strict";
import { test } from "node:test";
import { jsonOrders } from "./payloads.ts";

test("generates distinct JSON orders of exactly 1 KB", () => {
  const orders = jsonOrders();
  assert.deepEqual(new Set(orders.map(({ length }) => length)), new Set([1_024]));
  assert.equal(
    new Set(orders.map((order) => JSON.parse(String(order)).orderId)).size,
    orders.length,
  );
});

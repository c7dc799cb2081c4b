// The expected orders come from the output of Kafka's tools.
import assert from "node:assert/strict";
import { test } from "node:test";
import { stringKeyOrder } from "./java-map-order.ts";

test("topics are ordered as in Java's HashMap, including after a resize", () => {
  assert.deepEqual(stringKeyOrder(["orders", "payments", "alpha"]), [
    "payments",
    "alpha",
    "orders",
  ]);
  const topics = "kjs-eos a alpha b beta.x c d e f g h i invoices j k l m n orders payments";
  const order = stringKeyOrder([...topics.split(" "), "shipments", "vc-group-c"]);
  assert.deepEqual(
    order.join(" "),
    "a b c d e f g payments h i j k l m shipments n invoices vc-group-c kjs-eos alpha beta.x orders",
  );
});

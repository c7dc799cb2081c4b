import assert from "node:assert/strict";
import { test } from "node:test";
import { TopologyTestDriver } from "naru/streams/testing";
import { day, orders, payments, shipments, shop } from "./shop.ts";

test("an order is shipped only if it is paid within a day", () => {
  using driver = new TopologyTestDriver(shop);
  driver.inputTopic(orders).pipeInput("42", { item: "book", total: 12 }, 0);
  driver.inputTopic(orders).pipeInput("43", { item: "pen", total: 2 }, 0);
  driver.inputTopic(payments).pipeInput("42", { amount: 12 }, day);
  driver.inputTopic(payments).pipeInput("43", { amount: 2 }, day + 1);
  assert.deepEqual(driver.outputTopic(shipments).readKeyValuesToList(), [
    ["42", { item: "book", total: 12, paid: 12 }],
  ]);
});

import { test } from "node:test";
import { runUnderNetworkFaults } from "./network-faults.ts";

test("clients of a broker in trouble lose no record, double none, and keep the order", async () => {
  for (const seed of [1, 3]) await runUnderNetworkFaults(seed);
});

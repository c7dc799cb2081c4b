import { test } from "node:test";
import { simulatedLife } from "./simulated-life.ts";

test("clients of a broker in trouble lose no record, double none, and keep the order", async () => {
  for (const seed of [1, 3]) await simulatedLife(seed);
});

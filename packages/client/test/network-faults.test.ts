import { test } from "node:test";
import { runUnderNetworkFaults } from "./network-faults.ts";

test("under network and broker faults, no record is lost, duplicated or reordered", async () => {
  for (const seed of [1, 3]) await runUnderNetworkFaults(seed);
});

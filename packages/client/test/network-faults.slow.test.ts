import { describe, test } from "node:test";
import { seedsOfTest } from "@naru/harness/seed";
import { runUnderNetworkFaults } from "./network-faults.ts";

const seeds = seedsOfTest({ first: 100, count: 30 });

describe("under network and broker faults, no record is lost, duplicated or reordered", () => {
  for (const seed of seeds) {
    test(`seed ${seed}`, () => runUnderNetworkFaults(seed));
  }
});

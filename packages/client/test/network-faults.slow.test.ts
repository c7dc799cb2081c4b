import { describe, test } from "node:test";
import { seedsOfTest } from "@naru/harness/seed";
import { runUnderNetworkFaults } from "./network-faults.ts";

const seeds = seedsOfTest({ first: 100, count: 30 });

describe("clients of a broker in trouble lose no record, double none, and keep the order", () => {
  for (const seed of seeds) {
    test(`seed ${seed}`, () => runUnderNetworkFaults(seed));
  }
});

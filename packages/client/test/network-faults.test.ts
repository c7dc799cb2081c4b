import { describe, test } from "node:test";
import { seedsOfTest } from "@naru/harness/seed";
import { bySize } from "@naru/harness/test-size";
import { runUnderNetworkFaults } from "./network-faults.ts";

const seeds = seedsOfTest({ first: 1, count: bySize({ small: 1, medium: 4, large: 32 }) });

describe("under network and broker faults, no record is lost, duplicated or reordered", () => {
  for (const seed of seeds) {
    test(`seed ${seed}`, () => runUnderNetworkFaults(seed));
  }
});

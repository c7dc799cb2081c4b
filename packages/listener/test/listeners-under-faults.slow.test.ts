import { describe, test } from "node:test";
import { seedsOfTest } from "@naru/harness/seed";
import { verifyGuarantees } from "./listeners-under-faults.ts";

const seeds = seedsOfTest({ first: 1_000, count: 50 });

describe("listeners keep their delivery guarantees under faults", () => {
  for (const seed of seeds) {
    test(`seed ${seed}`, async () => {
      await verifyGuarantees(seed);
    });
  }
});

import { test } from "node:test";
import { seedsOfTest } from "@naru/harness/seed";
import { copyUnderFaults, writeUnderFaults } from "./transaction-faults.ts";

const seeds = seedsOfTest({ first: 1, count: 25 });

for (const level of [1, 2] as const) {
  for (const run of [writeUnderFaults, copyUnderFaults]) {
    test(`${run.name} is exactly-once, with transaction.version ${level} and ${seeds.length} seeds`, async () => {
      for (const seed of seeds) {
        await run(seed, level).catch((error: unknown) => {
          throw new Error(`seed ${seed}`, { cause: error });
        });
      }
    });
  }
}

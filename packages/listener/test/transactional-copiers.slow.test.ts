import { test } from "node:test";
import { seedsOfTest } from "@naru/harness/seed";
import { copyByListeners } from "./transactional-copiers.ts";

const seeds = seedsOfTest({ first: 1, count: 20 });

for (const level of [1, 2] as const) {
  for (const batch of [false, true]) {
    const how = `transaction.version ${level}, ${batch ? "in batches" : "one by one"}`;
    test(`listeners copy exactly once, with ${how} and ${seeds.length} seeds`, async () => {
      for (const seed of seeds) {
        await copyByListeners(seed, { level, batch }).catch((error: unknown) => {
          throw new Error(`seed ${seed}`, { cause: error });
        });
      }
    });
  }
}

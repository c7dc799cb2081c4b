import assert from "node:assert/strict";
import { test } from "node:test";
import { simulate } from "./transaction-simulation.fixture.ts";

const FIRST_SEED = 1_000;
const SEEDS = 208;

test(
  "transactions of several producers stay atomic across many power losses",
  { timeout: 600_000 },
  async () => {
    let unknown = 0;
    for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed += 1) {
      const outcome = await simulate(seed).catch((error: unknown) => {
        throw new Error(`seed ${seed}`, { cause: error });
      });
      unknown += outcome.unknown;
    }
    assert.ok(unknown > SEEDS / 10, `${unknown} commits with an unknown outcome`);
  },
);

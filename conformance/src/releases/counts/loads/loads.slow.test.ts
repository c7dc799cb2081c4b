import assert from "node:assert/strict";
import { test } from "node:test";
import { root } from "../../../../../tools/releases/checkout.ts";
import { baselinesOf } from "../baselines.ts";
import { loadPackages } from "../packages.ts";
import { compareFigures } from "./compare-figures.ts";
import type { Outcome } from "./figures.ts";
import { loadPrograms } from "./programs.ts";
import { runLoad } from "./run-load.ts";

const naru = await loadPackages(root);

for (const program of loadPrograms) {
  const { name } = program;

  test(`${name} keeps the rules, and its figures are within the limits`, async () => {
    const current = await runLoad(program, naru, 1);
    const problems = compareFigures(program, current, [...baselinesOf<Outcome>(name).values()]);

    const hint = `For details, run \`npm run counts -- ${name}\`.`;
    assert.deepEqual(problems, [], [...problems, hint].join("\n"));
  });
}

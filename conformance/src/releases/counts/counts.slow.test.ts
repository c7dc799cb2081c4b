import assert from "node:assert/strict";
import { test } from "node:test";
import { root } from "../../../../tools/releases/checkout.ts";
import { baselinesOf } from "./baselines.ts";
import { compare } from "./compare.ts";
import { measure } from "./measure.ts";
import { loadPackages } from "./packages.ts";
import { programs } from "./programs/index.ts";

const naru = await loadPackages(root);

for (const program of programs) {
  const { name, allowances } = program;

  test(`${name} is correct, and its counts are within the limits`, async () => {
    const current = await measure(program, naru);
    const problems = compare(current, [...baselinesOf(name).values()], allowances);

    const hint = `For details, run \`npm run counts -- ${name} --requests\`.`;
    assert.deepEqual(problems, [], [...problems, hint].join("\n"));
  });
}

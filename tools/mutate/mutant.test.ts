import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { test } from "node:test";
import { areas } from "./areas.ts";
import { type Mutant, shuffle } from "./mutant.ts";

const mutants = Array.from({ length: 20 }, (_, id) => ({ id: `${id}` }) as Mutant);

test("the order of shuffled mutants depends on the seed, and not on which other mutants exist", () => {
  const order = shuffle(mutants, 1);
  assert.notDeepEqual(shuffle(mutants, 2), order);
  const remaining = mutants.slice(5).toReversed();
  assert.deepEqual(
    shuffle(remaining, 1),
    order.filter((mutant) => remaining.includes(mutant)),
  );
});

test("every file pattern of a mutation area matches existing files", () => {
  const cwd = path.join(import.meta.dirname, "../..");
  for (const pattern of Object.values(areas).flat()) {
    const countMin = pattern.split(",").length;
    assert.ok(fs.globSync(pattern, { cwd }).length >= countMin, pattern);
  }
});

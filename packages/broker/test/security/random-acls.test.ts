// CVE-2024-27309
import assert from "node:assert/strict";
import { test } from "node:test";
import { Dice } from "../differential/dice.ts";
import { aclSteps } from "./random-acls.ts";

test("the authorizer decides as a plain filter does, after additions and removals", () => {
  for (let seed = 0; seed < 5; seed += 1) {
    for (const { words, ours, filtered = ours } of aclSteps(new Dice(seed)))
      assert.equal(ours, filtered, `seed ${seed}: ${words.join(" ")}`);
  }
});

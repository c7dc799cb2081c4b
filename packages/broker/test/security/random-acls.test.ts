// CVE-2024-27309
import assert from "node:assert/strict";
import { test } from "node:test";
import { SeededRandom } from "@naru/harness/seeded-random";
import { aclSteps } from "./random-acls.ts";

test("the authorizer agrees with a linear scan of the ACLs after random additions and removals", () => {
  for (let seed = 0; seed < 5; seed += 1) {
    for (const { fields, actual, expected = actual } of aclSteps(new SeededRandom(seed)))
      assert.equal(actual, expected, `seed ${seed}: ${fields.join(" ")}`);
  }
});

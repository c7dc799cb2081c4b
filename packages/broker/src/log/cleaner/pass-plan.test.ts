import assert from "node:assert/strict";
import { test } from "node:test";

import { postponementOf } from "./pass-plan.ts";

const space = {
  copyBytesMax: 100,
  uncompactedBytesMax: 4,
  reclaimableBytesMin: (share: number) => 20 * share,
};
const counts = { recordsBefore: 0, recordsAfter: 0, keylessCount: 0, hasTransactions: false };

for (const [name, sizes, options, expected] of [
  ["frees as much as it writes", "10>5", {}, undefined],
  ["frees much of the free space", "100>80", {}, undefined],
  ["frees little", "100>90", {}, "frees-little"],
  ["will soon not fit", "105>95", {}, undefined],
  ["will soon not fit, but frees almost nothing", "96>95", {}, "frees-little"],
  ["frees enough for one of two logs", "100>90", { sizeFraction: 0.5 }, undefined],
  ["is required", "100>90", { isRequired: true }, undefined],
  ["is required but too large", "200>100", { isRequired: true }, "does-not-fit"],
  ["skips a large segment", "500>500 10>5", {}, undefined],
  ["frees the space for its next copy", "50>40 200>105", {}, undefined],
  ["frees much before a large copy", "50>10 900>500", {}, undefined],
  ["frees little before a large copy", "50>49 900>500", {}, "does-not-fit"],
] as const) {
  test(`a pass that ${name} ${expected === undefined ? "runs" : "is postponed"}`, () => {
    const groups = sizes.split(" ").map((group) => {
      const [bytesBefore = 0, bytesAfter = 0] = group.split(">").map(Number);
      return { ...counts, bytesBefore, bytesAfter, isChanged: bytesBefore !== bytesAfter };
    });

    const postponement = postponementOf(groups, space, {
      isRequired: false,
      sizeFraction: 1,
      ...options,
    });
    assert.equal(postponement?.reason, expected);
  });
}

import assert from "node:assert/strict";
import { test } from "node:test";
import type { PeerReport } from "./bootstrap-rules.ts";
import { identityVerdict } from "./identity-rules.ts";

/** A letter is a cluster ID, "?" an unknown other cluster, "0" an empty node, "-" an absent one. */
function reportOf(letter: string): PeerReport {
  const address = "n:9093";
  if (letter === "0") return { address, state: "empty", nodeId: 1 };
  if (letter === "-") return { address, state: "unreachable", problem: "" };
  return {
    address,
    state: "formatted",
    clusterId: letter === "?" ? undefined : letter,
    leaderId: -1,
  };
}

for (const [kind, lists] of Object.entries({
  majority: ["aaa", "aab", "ba-aa", "a?a"],
  unopposed: ["a00", "a--", "a0-", "aa---"],
  disputed: ["ab-", "ab0", "abc", "a?-", "a??", "aabb", "abb--"],
  outvoted: ["abb", "aabbb", "a?bbb"],
})) {
  test(`the verdict for cluster a is "${kind}" among ${lists.join(", ")}`, () => {
    for (const list of lists)
      assert.equal(identityVerdict("a", Array.from(list, reportOf), list.length).kind, kind, list);
  });
}

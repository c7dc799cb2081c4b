import assert from "node:assert/strict";
import { test } from "node:test";
import { checkLock } from "./lock.ts";
import { treeOf } from "./tree.ts";

function lock(packages: Record<string, object>): ReturnType<typeof treeOf> {
  return treeOf({ "package-lock.json": JSON.stringify({ packages }) });
}

test("reports an optional platform package that is missing from the lock file", () => {
  const tree = lock({
    "": {},
    "node_modules/lint": { optionalDependencies: { "lint-linux": "1", "lint-mac": "1" } },
    "node_modules/lint/node_modules/lint-linux": {},
  });
  assert.deepEqual(
    checkLock(tree).map((finding) => finding.message.split(":")[0]),
    ["node_modules/lint needs lint-mac, which the lock lacks"],
  );
});

test("reports a resolved URL, but not the resolved path of a workspace", () => {
  const tree = lock({
    "node_modules/a": { resolved: "https://example.org/a.tgz" },
    "node_modules/b": { resolved: "packages/b", link: true },
  });
  assert.deepEqual(
    checkLock(tree).map((finding) => finding.message.split(".")[0]),
    ["node_modules/a has a download address"],
  );
});

test("reports a missing lock file", () => {
  assert.match(checkLock(treeOf({}))[0]?.message ?? "", /is missing/);
});

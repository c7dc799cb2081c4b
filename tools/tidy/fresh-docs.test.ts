import assert from "node:assert/strict";
import { test } from "node:test";
import { checkFreshDocs } from "./fresh-docs.ts";
import { treeOf } from "./tree.ts";

const page = { path: "docs/reference/errors.md", text: "# Errors\n\n| a |\n" };

test("reports a stale generated page at the first line that differs", () => {
  const tree = treeOf({ [page.path]: "# Errors\n\n| b |\n" });
  assert.equal(checkFreshDocs(tree, [page])[0]?.line, 3);
});

test("reports a missing generated page", () => {
  assert.match(checkFreshDocs(treeOf({}), [page])[0]?.message ?? "", /is missing/);
});

test("accepts a generated page that is up to date", () => {
  assert.deepEqual(checkFreshDocs(treeOf({ [page.path]: page.text }), [page]), []);
});

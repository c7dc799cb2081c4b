import assert from "node:assert/strict";
import { test } from "node:test";
import { checkLinks } from "./links.ts";
import { treeOf } from "./tree.ts";

test("reports a link to a missing file, resolved relative to its page", () => {
  const tree = treeOf({
    "docs/a.md": "[b](b.md), [top](../README.md#start), [lost](lost.md)\n",
    "docs/b.md": "[web](https://example.org/x.md), [folder](../docs)\n",
    "README.md": "# Start\n",
  });
  assert.deepEqual(
    checkLinks(tree).map((finding) => finding.message.split(",")[0]),
    ["points to docs/lost.md"],
  );
});

test("reports a link to a missing heading, on the same page or another", () => {
  const tree = treeOf({
    "a.md": "## Cost of `acks=all`\n[1](#cost-of-acksall) [2](#gone) [3](b.md#tls) [4](b.md#old)\n",
    "b.md": "# TLS\n",
  });
  assert.deepEqual(
    checkLinks(tree).map((finding) => finding.message.split(",")[0]),
    ["points to a.md#gone", "points to b.md#old"],
  );
});

test("reports a repository path in a code span that does not exist", () => {
  const tree = treeOf({ "docs/a.md": "first\n`packages/x/src/gone.ts` and `gone.ts`\n" });
  assert.deepEqual(
    checkLinks(tree).map((finding) => `${finding.line}: ${finding.message.split(",")[0]}`),
    ["2: points to packages/x/src/gone.ts"],
  );
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { RELEASE_LIST } from "../releases/release-list.ts";
import { treeOf } from "../tidy/tree.ts";
import { registrationEdits } from "./registration-edits.ts";

const VERSIONS = "docs/internals/formats/versions.md";
const first = { version: "1.0.0", commit: "aaaa" };
const second = { version: "1.1.0", commit: "bbbb" };

function register(release = second, nextVersion = "1.2.0", files = {}): Record<string, string> {
  const tree = treeOf({
    "package.json": `{ "name": "naru", "version": "1.1.0" }`,
    "CHANGELOG.md": "## 1.1.0\n",
    [RELEASE_LIST]: JSON.stringify([first]),
    [VERSIONS]: "| 1.1.0 | | 2 |\n\nnaru-1.1.0.tgz",
    ...files,
  });

  const edits = registrationEdits(tree, release, nextVersion);
  return Object.fromEntries(edits.map(({ path, text }) => [path, text]));
}

test("a registration lists the release and starts the next version", () => {
  const files = register();

  assert.deepEqual(JSON.parse(files[RELEASE_LIST]!), [first, second]);
  assert.equal(JSON.parse(files["package.json"]!).version, "1.2.0");
  assert.equal(files["CHANGELOG.md"], "## 1.2.0\n\n## 1.1.0\n");
  assert.equal(files[VERSIONS], "| 1.1.0 | `bbbb` | 2 |\n| 1.2.0 | | None |\n\nnaru-1.2.0.tgz");
});

test("an unreleased section becomes the next version's section", () => {
  const files = register(second, "1.2.0", { "CHANGELOG.md": "## Unreleased\n\n## 1.1.0\n" });

  assert.equal(files["CHANGELOG.md"], "## 1.2.0\n\n## 1.1.0\n");
});

test("a registered release, a version that is not higher and a missing row are rejected", () => {
  assert.throws(() => register(first), /already registered/);
  assert.throws(() => register(second, "1.1.0"), /must be higher/);
  assert.throws(() => register(second, "1.0.1"), /lower than/);
  assert.throws(() => register(second, "1.2.0", { [VERSIONS]: "" }), /has no line/);
});

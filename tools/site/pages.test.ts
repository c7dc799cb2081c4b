import assert from "node:assert/strict";
import { test } from "node:test";
import { treeOf } from "../tidy/tree.ts";
import { sidebarOf, sitePages } from "./pages.ts";

function convert(text: string, sourceUrl?: string): string {
  const tree = treeOf({ "docs/a.md": text, "docs/b.md": "", "bench/README.md": "", LICENSE: "" });
  return sitePages(tree, sourceUrl)[0]!.text;
}

test("links to pages and to directories with a README point into the site", () => {
  assert.equal(
    convert("[`b[0]`](b.md#top), [bench](../bench/), [method](../bench/README.md#method)"),
    "[`b[0]`](/docs/b.md#top), [bench](/bench/index.md), [method](/bench/index.md#method)",
  );
});

test("a link to another file points into the repository, or becomes text without one", () => {
  const link = "[license](../LICENSE)";
  assert.equal(
    convert(link, "https://example.com/v1"),
    "[license](https://example.com/v1/LICENSE)",
  );
  assert.equal(convert(link), "license");
});

test("code, images, anchors and external links are unchanged", () => {
  const text = "`a[0](x)` ![c](c.png) [d](#d) [e](https://example.com)\n```js\nf[0](x);\n```\n";
  assert.equal(convert(text), text);
});

test("API reports and test data are not pages", () => {
  const tree = treeOf({ "p/api/index.api.md": "", "p/testdata/a.md": "", "p/README.md": "" });
  assert.deepEqual(sitePages(tree, undefined), [{ path: "p/index.md", text: "" }]);
});

test("the sidebar has the rows of the index page", () => {
  const index =
    "| Subject | Pages |\n|---|---|\n| **Client** | [Producer](a.md), [`acks`](a.md) |\n";
  const pages = sitePages(treeOf({ "docs/README.md": index, "docs/a.md": "" }), undefined);
  const items = ["Producer", "Acks"].map((text) => ({ text, link: "/docs/a.md" }));
  assert.deepEqual(sidebarOf(pages), [{ text: "Client", collapsed: false, items }]);
});

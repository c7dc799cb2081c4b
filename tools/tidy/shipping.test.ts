import assert from "node:assert/strict";
import { test } from "node:test";
import { checkPublishMetadata } from "./shipping.ts";
import { treeOf } from "./tree.ts";

const complete = {
  description: "Streams.",
  license: "Apache-2.0",
  files: ["dist"],
  scripts: { prepack: "node ../../tools/prepack.mjs" },
};

test("reports a public package without a prepack script or a README", () => {
  const tree = treeOf({
    "packages/streams/package.json": JSON.stringify({ ...complete, scripts: {} }),
    "packages/client/package.json": JSON.stringify(complete),
    "packages/client/README.md": "# client",
    "packages/inner/package.json": JSON.stringify({ private: true }),
  });
  assert.deepEqual(
    checkPublishMetadata(tree).map(({ file, message }) => `${file} ${message.split(".")[0]}`),
    [
      "packages/streams/package.json has no 'scripts",
      "packages/streams/package.json has no README",
    ],
  );
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { checkOptionalPeers, checkReadmeImports } from "./installing.ts";
import { treeOf } from "./tree.ts";

test("reports an optional peer with a version range", () => {
  const manifest = {
    peerDependencies: { any: "*", ranged: "^1", required: "^1" },
    peerDependenciesMeta: { any: { optional: true }, ranged: { optional: true } },
  };

  const findings = checkOptionalPeers(treeOf({ "package.json": JSON.stringify(manifest) }));
  assert.equal(findings.length, 1);
  assert.match(findings[0]!.message, /peer ranged/);
});

test("reports a README that imports a Naru package that is not installed with it", () => {
  const manifest = { name: "@naru/lab", dependencies: { "@naru/client": "1.0.0" } };
  const imports = ["naru/lab", "@naru/broker", "@naru/lab/tools", "@naru/client", "vitest"];
  const tree = treeOf({
    "packages/lab/package.json": JSON.stringify(manifest),
    "packages/lab/README.md": imports.map((name) => `import { a } from "${name}";`).join("\n"),
  });

  const lines = checkReadmeImports(tree).map(({ line }) => line);
  assert.deepEqual(lines, [1, 2]);
});

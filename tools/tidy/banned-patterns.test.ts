import assert from "node:assert/strict";
import { test } from "node:test";
import { treeOf } from "./tree.ts";
import { checkBannedPatterns } from "./banned-patterns.ts";

// Split, so that the check does not flag this test file.
const mark = ["TO", "DO"].join("");
const only = ["on", "ly"].join("");
const skip = ["sk", "ip"].join("");
const hide = ["@ts", "ignore"].join("-");
const except = ["oxlint", "disable", "next", "line"].join("-");
const copy = ["Buffer", "concat(parts)"].join(".");

const realm = ["error inst", "anceof Error"].join("");

const conflict = `${"<".repeat(7)} HEAD`;

const faults: readonly (readonly [name: string, file: string, line: string])[] = [
  ["a to-do comment without an issue number", "packages/client/src/a.ts", `// ${mark}: later`],
  ["a fix-me comment, even with an issue number", "tools/a.mjs", `// ${["FIX", "ME"].join("")} #3`],
  ["an import of a test file", "a.test.ts", [`import { b } from "./b`, `test.ts";`].join(".")],
  ["a focused test", "packages/client/src/a.test.ts", `test.${only}("x")`],
  ["an unconditional skip option", "a.test.ts", `test("x", { ${skip}: "not yet" }, () => {});`],
  ["an unconditional skip reason in a variable", "a.test.ts", `const ${skip} = "not yet";`],
  ["a call that skips a test", "tools/a.test.ts", `test.${skip}("x", () => {});`],
  ["a suppressed type error", "packages/client/src/a.ts", `// ${hide}`],
  ["a lint exception without a reason", "a.ts", `// ${except} max-lines`],
  ["a buffer copy on the record hot path", "packages/broker/src/log/a.ts", copy],
  ["an instanceof check that fails across realms", "packages/broker/src/a.ts", realm],
  ["a merge conflict marker", "docs/a.md", conflict],
  ["a machine-specific absolute path", "docs/a.md", `run ${["/ho", "me/me/bin"].join("")}`],
  ["a package registry host name", ".npmrc", `url=https://${["regis", "try.npmjs.org"].join("")}`],
];

for (const [name, file, line] of faults) {
  test(`reports ${name}`, () => {
    const findings = checkBannedPatterns(treeOf({ [file]: `first\n${line}\n` }));
    assert.deepEqual(
      findings.map((finding) => finding.line),
      [2],
    );
  });
}

test("accepts a to-do comment with an issue number, and a lint exception with a reason", () => {
  const text = `// ${mark}(#12): later\n// ${except} complexity -- flat switch\n`;
  assert.deepEqual(checkBannedPatterns(treeOf({ "packages/client/src/a.ts": text })), []);
});

test("accepts a test that is skipped conditionally", () => {
  const text = `test("x", { ${skip}: !fs.existsSync("/proc") && "no /proc" }, () => {});\n`;
  assert.deepEqual(checkBannedPatterns(treeOf({ "a.test.ts": text })), []);
});

test("reports a generic file name, but not a name that only starts with a generic word", () => {
  const tree = treeOf({
    "packages/client/src/utils.ts": "",
    "packages/client/src/string-helpers.test.ts": "",
    "packages/client/src/base-offset.ts": "",
  });
  assert.deepEqual(
    checkBannedPatterns(tree).map((finding) => finding.file),
    ["packages/client/src/utils.ts", "packages/client/src/string-helpers.test.ts"],
  );
});

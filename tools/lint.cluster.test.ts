// Goal: the lint rules that enforce the architecture report violations.
// Method: a small tree with deliberate violations is linted with the project's configuration.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { after, before, test } from "node:test";

const root = path.dirname(import.meta.dirname);
const fixtures: Readonly<Record<string, string>> = {
  "packages/broker/src/log/layer.ts": 'import { x } from "../server/x.ts";\nexport const y = x;\n',
  "packages/broker/src/apis/sibling.ts": 'export { connect } from "@naru/client";\n',
  "packages/broker/src/log/files.ts": 'export { readFileSync } from "node:fs";\n',
  "packages/client/src/clock.ts": "export const now = (): number => Date.now();\n",
  "packages/runtime/src/node/timer.ts": "export const later = setTimeout;\n",
  "packages/client/src/chance.ts": "export const dice = (): number => Math.random();\n",
  "packages/client/src/real.test.ts": 'export { connect } from "node:net";\n',
  "packages/client/src/cycle-a.ts":
    'import { b } from "./cycle-b.ts";\nexport const a = () => b;\n',
  "packages/client/src/cycle-b.ts":
    'import { a } from "./cycle-a.ts";\nexport const b = () => a;\n',
  "packages/client/src/type-cycle-a.ts":
    'import type { B } from "./type-cycle-b.ts";\nexport type A = B | string;\n',
  "packages/client/src/type-cycle-b.ts":
    'import type { A } from "./type-cycle-a.ts";\nexport type B = A[];\n',
  "packages/client/src/floating.ts":
    "async function f(): Promise<void> {}\nexport function g(): void {\n  f();\n}\n",
  "packages/client/src/long.ts": "export const n = 1;\n".concat("// line\n".repeat(500)),
  "packages/client/src/types.ts": "export function untyped(n: number) {\n  return n;\n}\n",
  // These files are valid, and must produce no findings.
  "packages/runtime/src/node/real-time.ts":
    'import * as fs from "node:fs";\n\n' +
    "export const now = (): number => Date.now() + fs.constants.R_OK;\n",
  "packages/client/src/allowed.test.ts":
    'import assert from "node:assert/strict";\nimport { test } from "node:test";\n\n' +
    'test("floats by design", () => {\n  assert.ok(true);\n});\n',
};

let directory = "";
let findings: { filename: string; code: string }[] = [];

before(() => {
  directory = fs.mkdtempSync(path.join(os.tmpdir(), "naru-lint-"));
  for (const name of ["oxlint.config.ts", "package.json"]) {
    fs.copyFileSync(path.join(root, name), path.join(directory, name));
  }
  for (const name of ["tools", "node_modules"]) {
    fs.symlinkSync(path.join(root, name), path.join(directory, name), "junction");
  }
  fs.writeFileSync(path.join(directory, "tsconfig.json"), '{"compilerOptions":{"strict":true}}');
  for (const [name, text] of Object.entries(fixtures)) {
    fs.mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
    fs.writeFileSync(path.join(directory, name), text);
  }
  const oxlint = path.join(root, "node_modules/oxlint/bin/oxlint");
  const args = [oxlint, "--config", "oxlint.config.ts", "--format", "json", "packages"];
  const run = spawnSync(process.execPath, args, {
    cwd: directory,
    encoding: "utf8",
    timeout: 60_000,
  });
  const report: { diagnostics: typeof findings } = JSON.parse(run.stdout);
  findings = report.diagnostics;
});

after(() => {
  fs.rmSync(directory, { recursive: true, force: true });
});

const expected: readonly (readonly [file: string, rule: string])[] = [
  ["packages/broker/src/log/layer.ts", "no-restricted-imports"],
  ["packages/broker/src/apis/sibling.ts", "no-restricted-imports"],
  ["packages/broker/src/log/files.ts", "no-restricted-imports"],
  ["packages/client/src/clock.ts", "no-restricted-globals"],
  ["packages/runtime/src/node/timer.ts", "no-restricted-globals"],
  ["packages/client/src/chance.ts", "no-restricted-properties"],
  ["packages/client/src/real.test.ts", "no-restricted-imports"],
  ["packages/client/src/cycle-a.ts", "no-cycle"],
  ["packages/client/src/type-cycle-a.ts", "no-cycle"],
  ["packages/client/src/floating.ts", "no-floating-promises"],
  ["packages/client/src/long.ts", "max-lines"],
  ["packages/client/src/types.ts", "explicit-module-boundary-types"],
];

for (const [file, rule] of expected) {
  test(`${rule} reports the violation in ${file}`, () => {
    const found = findings.filter((finding) => finding.filename.endsWith(file));
    assert.ok(
      found.some((finding) => finding.code.includes(rule)),
      `${file}: found ${JSON.stringify(found)}, expected ${rule}.`,
    );
  });
}

test("allowed imports and globals produce no findings", () => {
  const found = findings.filter(({ filename }) => /allowed|real-time/.test(filename));
  assert.deepEqual(found, []);
});
